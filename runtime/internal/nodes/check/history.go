//go:build go1.27

package check

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A History has what several checks and the recovery need to remember of the events so far. A check sees it with the
// current event in it.
type History struct {
	Log      Log
	Requests []Request // indexed by ID-1

	newest answer // the answer with the highest slot so far
	flows  []*flow
	setup  *course.Setup
}

// A Request is one call of an operation.
type Request struct {
	Op, Node    int
	Callee      Process // that has got the request
	HasReturned bool    // the function of the operation has
	Response    Kind    // Answered, Rejected, or 0 if there has been none

	before answer // the newest answer when the request was made
}

// An answer says as of which slot of the replicated log a request was answered.
type answer struct{ request, slot uint64 }

func (h *History) reset(s *course.Setup) {
	h.Log.reset()
	h.Requests = slices.Delete(h.Requests, 0, len(h.Requests))
	h.newest, h.flows, h.setup = answer{}, nil, s
}

func (h *History) add(e *Event) {
	switch e.Kind {
	case Decided:
		e.statement = statementOf(e)
		e.isFirst = h.Log.decide(e.statement, e.Slot, e.At)
	case Restored:
		h.Log.restore(e.Node, e.Slot, e.At)
	case Crashed:
		h.Log.forget(e.Node)
	case Requested:
		h.Requests = append(h.Requests, Request{Op: e.Op, Node: e.Node, Callee: e.By, before: h.newest})
	case Returned:
		h.Requests[e.Request-1].HasReturned = true
	case Answered, Wrote, Read:
		h.Requests[e.Request-1].Response = Answered
		if e.Kind == Answered && e.Slot > h.newest.slot {
			h.newest = answer{e.Request, e.Slot}
		}
	case Rejected:
		h.Requests[e.Request-1].Response = Rejected
	}
}

// RequestName returns a name such as "read #3".
func (h *History) RequestName(id uint64) string {
	return fmt.Sprintf("%s #%d", h.setup.Ops[h.Requests[id-1].Op].Name, id)
}

// A Log has what the nodes have decided. As with a slice, the end of a log is its highest slot plus one, and 0 if the
// log is empty.
type Log struct {
	End  uint64                  // the highest end that any node has reached
	Ends [course.MaxNodes]uint64 // of the current process of each node

	decisions []decision
	bySlot    map[uint64]int                 // an index into decisions
	restored  [course.MaxNodes]uint64        // the end of the snapshot of each process
	grewAt    [course.MaxNodes]time.Duration // when its end has last grown
}

// A decision is the first statement about a slot.
type decision struct {
	statement
	slot    uint64
	knownBy course.Set // the nodes that have decided the slot since their latest start
}

// Len returns the number of slots that some node has decided.
func (l *Log) Len() int { return len(l.decisions) }

func (l *Log) reset() {
	if l.bySlot == nil {
		l.bySlot = map[uint64]int{}
	}
	clear(l.bySlot)
	*l = Log{decisions: slices.Delete(l.decisions, 0, len(l.decisions)), bySlot: l.bySlot}
}

// decide notes a statement about a slot, and reports whether it is the first.
func (l *Log) decide(s statement, slot uint64, now time.Duration) (isFirst bool) {
	i, isKnown := l.bySlot[slot]
	if !isKnown {
		i = len(l.decisions)
		l.bySlot[slot] = i
		l.decisions = append(l.decisions, decision{statement: s, slot: slot})
	}
	l.decisions[i].knownBy |= course.Only(s.node)
	l.reach(s.node, slot, now)
	return !isKnown
}

func (l *Log) restore(node int, slot uint64, now time.Duration) {
	l.restored[node] = max(l.restored[node], slot+1)
	l.reach(node, slot, now)
}

// reach notes that the log of a node extends at least to a slot.
func (l *Log) reach(node int, slot uint64, now time.Duration) {
	if slot+1 > l.Ends[node] {
		l.Ends[node] = slot + 1
		l.grewAt[node] = now
	}
	l.End = max(l.End, slot+1)
}

// forget notes that a node has lost its memory.
func (l *Log) forget(node int) {
	l.Ends[node] = 0
	l.restored[node] = 0
	for i := range l.decisions {
		l.decisions[i].knownBy &^= course.Only(node)
	}
}
