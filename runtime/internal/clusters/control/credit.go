//go:build go1.27

package control

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// RequestOf returns the request for which the call of a step works. The request 0 is background work.
func RequestOf(step int) int { return 1 + step }

// StepOf is the inverse of [RequestOf]. It returns -1 for background work.
func StepOf(request int) int { return request - 1 }

// Each step has to have a request.
var _ [abi.Requests - 1 - scenario.MaxSteps]byte

// Effects returns what servers have done so far for the call of a step. They may do more after the
// call has returned.
func (b *Block) Effects(step int) abi.Effects { return b.Credit.Effects[RequestOf(step)] }

// AppendTimers appends the timers that servers have set for requests, and that are pending at a
// time since the run began. They are in no particular order.
func (b *Block) AppendTimers(list []abi.Timer, now time.Duration) []abi.Timer {
	for _, t := range &b.Credit.Timers {
		if t.Due > int64(now) {
			list = append(list, t)
		}
	}
	return list
}
