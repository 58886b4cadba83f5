package refine

import (
	"slices"
	"testing"
)

func TestBackoff(t *testing.T) {
	var b backoff
	var shrunk []int
	for n := range 130 {
		if b.due() {
			shrunk = append(shrunk, n)
		}
	}
	if want := []int{0, 1, 3, 7, 15, 31, 63, 95, 127}; !slices.Equal(shrunk, want) {
		t.Errorf("runs %v are shrunk, want %v", shrunk, want)
	}
}
