//go:build go1.27

package check

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// returns waits until the calls of operations and of c.Start have returned. A crash ends a call.
type returns struct{ *context }

func newReturns(c *context) any { return returns{c} }

func (c returns) stall(p *Poll) *Stall {
	if p.SomeAway {
		return nil
	}
	for i, r := range c.history.Requests {
		isOpen := !r.HasReturned && !r.Callee.HasEnded() && !r.Callee.IsFaulty()
		if isOpen && slices.Contains(c.Returning, r.Op) && !c.writesToFailedReader(r.Node) && !p.HasPassed(Returns, r.Op) {
			return &Stall{Check: Returns, Index: r.Op, State: c.Ops[r.Op].Name, Why: func() string {
				return c.history.RequestName(uint64(i+1)) + " has not returned on " + course.Name(r.Node)
			}}
		}
	}
	if c.isWaived() { // c.Start may wait for a peer that has given up
		return nil
	}
	p.HadSubject = p.HadSubject || len(c.history.Requests) > 0
	const start = -1 // in place of an operation
	for id := range c.honest(p.Present).Each {
		if !c.IsUp(id) && !p.HasPassed(Returns, start) {
			return &Stall{Check: Returns, Index: start, State: "c.Start", Why: func() string { return c.Absence(id) }}
		}
	}
	return nil
}

// writesToFailedReader reports whether a node is in a Write whose reader has stopped at an error. Unless the reader
// closes the stream or the writer has an error too, nothing tells the library to end that call.
func (c returns) writesToFailedReader(node int) bool {
	return slices.ContainsFunc(c.history.flows, func(f *flow) bool {
		return f.from == node && f.writing != nil && f.readFailed && !f.back.readFailed && !f.back.isLeft
	})
}
