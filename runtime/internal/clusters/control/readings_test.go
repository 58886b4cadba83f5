//go:build go1.27

package control

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

func TestCheckThatEndsTheRunWasMade(t *testing.T) {
	var r Readings
	var c abi.Credit
	c.Answers[1] = 5 // to the clients, before the check
	r.Begin("linearizable", &c, 1)
	if answered, made := r.Of("linearizable"); !made || answered != 0 {
		t.Errorf("made %v, answered by %v; want it made, and no answers", made, answered)
	}
	if _, made := r.Of("later"); made {
		t.Error("a check that has not begun counts as made")
	}
}
