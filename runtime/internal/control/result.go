//go:build go1.26

package control

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/script"
)

// A Result is what has come of the call of a step. It has no pointers.
type Result struct {
	Took time.Duration // if it has succeeded
	operation.Status
	message [script.MaxText - 1]byte
}

// Succeed notes that the call has returned nil.
func (r *Result) Succeed(took time.Duration) { *r = Result{Took: took, Status: operation.Succeeded} }

// Fail notes that it has returned an error.
func (r *Result) Fail(message string) {
	*r = Result{Status: operation.Failed}
	copy(r.message[:], message)
}

// Message returns the beginning of the error's text.
func (r *Result) Message() string { return script.TextOf(r.message[:]) }

// Failed returns the steps whose call has returned an error.
func (s *status) Failed() (steps []int) {
	for i := range s.Results {
		if s.Results[i].Status == operation.Failed {
			steps = append(steps, i)
		}
	}
	return steps
}
