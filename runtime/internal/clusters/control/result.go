//go:build go1.27

package control

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A Result is what has come of the call of a step. It has no pointers.
type Result struct {
	Took  time.Duration // if it has succeeded
	Turns uint64        // of all machines during that time
	operation.Status
	message [compiled.MaxText - 1]byte
}

// Succeed notes that the call has returned nil.
func (r *Result) Succeed(took time.Duration, turns uint64) {
	*r = Result{Took: took, Turns: turns, Status: operation.Succeeded}
}

// Fail notes that it has returned an error.
func (r *Result) Fail(message string) {
	*r = Result{Status: operation.Failed}
	copy(r.message[:], message)
}

// Message returns the beginning of the error's text.
func (r *Result) Message() string { return compiled.TextOf(r.message[:]) }

// Failed returns the steps whose call has returned an error.
func (s *status) Failed() (steps []int) {
	for i := range s.Results {
		if s.Results[i].Status == operation.Failed {
			steps = append(steps, i)
		}
	}
	return steps
}

// TurnsMade returns a number that grows by one with each turn of any machine. Outside the run, it may be a few
// turns old.
func TurnsMade(head *abi.Head) (sum uint64) {
	for m := range head.State {
		sum += head.State[m].Made
	}
	return sum
}
