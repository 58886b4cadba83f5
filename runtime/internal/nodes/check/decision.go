//go:build go1.27

package check

import "github.com/ijongo/ijongo/runtime/internal/nodes/course"

// sameDecision checks that no two nodes ever decide different values for a slot.
type sameDecision struct{ *context }

func newSameDecision(c *context) any { return sameDecision{c} }

func (c sameDecision) observe(e Event) {
	if e.isFirst {
		c.evidence.Decisions++
		c.evidence.NoteMade(SameDecision, "")
		return
	}
	log := &c.history.Log
	if own, first := e.statement, &log.decisions[log.bySlot[e.Slot]].statement; first.hash != own.hash {
		c.fail(Failure{Check: SameDecision, Own: own.record, Rival: first.record}, "in slot %d, %s decides %v, but %s has decided %v%s",
			e.Slot, course.Name(own.node), own, course.Name(first.node), *first, own.against(*first))
	}
}
