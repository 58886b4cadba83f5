//go:build go1.27

package check

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// inOrder checks that each node decides its next slot. A log may have gaps, but then all nodes have to leave them out.
type inOrder struct {
	*context
	spans   [course.MaxNodes]span
	crashed course.Set
}

// A span is the slots that a process has passed since its start or its latest snapshot, from begin up to end.
type span struct{ begin, end uint64 }

func newInOrder(c *context) any { return &inOrder{context: c} }

func (c *inOrder) observe(e Event) {
	switch e.Kind {
	case Crashed:
		c.spans[e.Node] = span{}
		c.crashed |= course.Only(e.Node)
	case Restored:
		c.spans[e.Node] = span{e.Slot + 1, e.Slot + 1}
	case Decided:
		c.decide(e.Node, e.Slot, e.isFirst)
	}
}

func (c *inOrder) decide(node int, slot uint64, isFirst bool) {
	own, name := &c.spans[node], course.Name(node)
	again, skipped := Failure{Check: InOrder, State: "again"}, Failure{Check: InOrder, State: "skipped"}
	switch {
	case own.end == 0 && c.crashed.Has(node): // it may have stored how far it had come
		own.begin = slot
	case slot < own.begin && own.begin == own.end:
		c.fail(again, "%s decides slot %d after it has restored the slots up to %d", name, slot, own.end-1)
	case slot+1 == own.end && own.end > 0:
		c.fail(again, "%s decides slot %d twice", name, slot)
	case slot < own.end:
		c.fail(again, "%s decides slot %d after slot %d", name, slot, own.end-1)
	case slot > own.end:
		all := c.history.Log.decisions
		if i := slices.IndexFunc(all, func(d decision) bool { return own.end <= d.slot && d.slot < slot }); i >= 0 {
			c.fail(skipped, "%s decides slot %d, and skips slot %d, which %s has decided", name, slot, all[i].slot, course.Name(all[i].node))
		}
	}
	if isFirst {
		if other := slices.IndexFunc(c.spans[:], func(s span) bool { return s.begin <= slot && slot < s.end }); other >= 0 {
			c.fail(skipped, "%s decides slot %d, which %s has skipped", name, slot, course.Name(other))
		}
	}
	own.end = slot + 1
}
