//go:build go1.27

package rules

import (
	"math"
	"testing"
)

func TestEnough(t *testing.T) {
	for p, want := range map[float64]int{0: math.MaxInt, 0.1: 44, 0.5: 7, 1: 1} {
		if got := Enough(p, TestMiss); got != want {
			t.Errorf("a failure with the chance %v needs %d runs, want %d", p, got, want)
		}
	}
}
