//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file has the checks of decisions that a harness has to ask for.

// A span is the slots that a process has passed since its start or its latest snapshot, from begin up to end.
type span struct{ begin, end uint64 }

// checkOrder fails the run if a node decides a slot that is not its next one. A log may have gaps, but then all nodes
// have to leave them out. IsNew says that no node has decided the slot before.
func (w *World) checkOrder(node int, slot uint64, isNew bool) {
	l := &w.log
	own := &l.spans[node]
	name := course.Name(node)
	switch {
	case own.end == 0 && w.machines[node].crashes > 0: // it may have stored how far it had come
		own.begin = slot
	case slot < own.begin && own.begin == own.end:
		w.fail(checkInOrder, "again", "%s decides slot %d after it has restored the slots up to %d", name, slot, own.end-1)
	case slot+1 == own.end && own.end > 0:
		w.fail(checkInOrder, "again", "%s decides slot %d twice", name, slot)
	case slot < own.end:
		w.fail(checkInOrder, "again", "%s decides slot %d after slot %d", name, slot, own.end-1)
	case slot > own.end:
		if i := slices.IndexFunc(l.decisions, func(d decision) bool { return own.end <= d.slot && d.slot < slot }); i >= 0 {
			skipped := &l.decisions[i]
			w.fail(checkInOrder, "skipped", "%s decides slot %d, and skips slot %d, which %s has decided", name, slot, skipped.slot, course.Name(skipped.node))
		}
	}
	if isNew {
		if other := slices.IndexFunc(l.spans[:], func(s span) bool { return s.begin <= slot && slot < s.end }); other >= 0 {
			w.fail(checkInOrder, "skipped", "%s decides slot %d, which %s has skipped", name, slot, course.Name(other))
		}
	}
	own.end = slot + 1
}

// Proposed notes that a value may be decided.
func (p *Process) Proposed(value any) {
	if w := p.machine.w; p.mayAct() {
		w.proposed[deep.TypedHash(value)] = true
	}
}

func (w *World) checkProposed(s statement, slot uint64) {
	isExempt := func(value any) bool { return deep.TypedHash(value) == s.hash }
	if !w.proposed[s.hash] && !slices.ContainsFunc(w.spec.Unproposed, isExempt) {
		w.fail(checkProposed, "", "in slot %d, %s decides %v (of type %T), which is neither the ID of a request nor was passed to env.Proposed",
			slot, course.Name(s.node), s, s.value)
	}
}
