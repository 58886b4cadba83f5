//go:build go1.27

package workload

import (
	"cmp"
	"fmt"
	"slices"
)

// An overtaking is a value of a queue, and one that was enqueued after it and delivered before its
// first delivery began. That is in order only if another dequeue had the value meanwhile.
type overtaking struct{ value, by *entry }

func (o overtaking) String() string { return o.by.value + " is delivered before " + o.value.value }

func (o overtaking) conflict(more ...*op) error {
	return conflictOf(o.String(), append(more, o.value.write, o.by.write, o.by.first, o.value.first)...)
}

// allows reports whether a dequeue has begun early enough to explain it.
func (o overtaking) allows(dequeue *op) bool { return !o.by.first.precedes(dequeue) }

// checkOrder is called at the first delivery of a value.
func (q *queue) checkOrder(e *entry) {
	o := overtaking{value: e}
	for _, later := range q.entries {
		overtakes := later.first != nil && e.write.precedes(later.write) && later.first.precedes(e.first)
		if overtakes && (o.by == nil || later.first.ack < o.by.first.ack) {
			o.by = later
		}
	}
	if o.by != nil {
		q.overtakings = append(q.overtakings, o)
		q.violated(checkRealTime, q.unexplained())
	}
}

// explain forgets that a value was overtaken if a dequeue turns out to have had it.
func (q *queue) explain(e *entry, dequeue *op) {
	for i, o := range q.overtakings {
		if o.value == e && o.allows(dequeue) {
			q.overtakings = slices.Delete(q.overtakings, i, i+1)
			return
		}
	}
}

// unexplained reports, and forgets, an overtaking for which no holder is left. Each explains one.
func (q *queue) unexplained() error {
	all := q.overtakings
	slices.SortStableFunc(all, func(a, b overtaking) int { return cmp.Compare(a.by.first.ack, b.by.first.ack) })
	var used []*op
	for i, o := range all {
		if i == len(q.holders) || !o.allows(q.holders[i].op) {
			q.overtakings = slices.Delete(all, i, i+1)
			return o.conflict(used...)
		}
		used = append(used, q.holders[i].op)
	}
	return nil
}

// settleOrder is the verdict when no further dequeue will return.
func (q *queue) settleOrder() error {
	if q.violated(checkRealTime, q.unexplained()); len(q.overtakings) > 0 {
		q.cannotDecide(fmt.Sprintf("%v, but an indeterminate dequeue may have delayed that (%s)", q.overtakings[0], fewerIndeterminate))
	}
	return nil
}
