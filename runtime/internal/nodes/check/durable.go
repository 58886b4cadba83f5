//go:build go1.27

package check

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// durable waits until each member has every earlier decision, also after a crash.
type durable struct{ *context }

func newDurable(c *context) any { return durable{c} }

func (c durable) stall(p *Poll) *Stall {
	if c.isWaived() || p.SomeAway || p.HasPassed(Durable, 0) {
		return nil
	}
	// If all nodes have forgotten in a crash that a slot is decided, Paxos needs a new proposal to find that out again.
	sparesForgotten := p.Demands == c.First
	for id := range p.Members.Each {
		if d := c.missing(id, p.OldDecisions, sparesForgotten); d != nil {
			return &Stall{Check: Durable, NeedsAll: true, Why: func() string {
				return fmt.Sprintf("%s has decided %v in slot %d, but %s has neither decided nor restored that slot since its start",
					course.Name(d.node), d.statement, d.slot, course.Name(id))
			}}
		}
	}
	return nil
}

// missing returns one of the first n decisions that a node has neither decided nor restored, or nil. With
// sparesForgotten it leaves out those that no other node has either.
func (c durable) missing(node, n int, sparesForgotten bool) *decision {
	l := &c.history.Log
	for i := range n {
		d := &l.decisions[i]
		if d.knownBy.Has(node) || d.slot < l.restored[node] {
			continue
		}
		if !sparesForgotten || d.knownBy != 0 || d.slot < slices.Max(l.restored[:]) {
			return d
		}
	}
	return nil
}
