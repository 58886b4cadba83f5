//go:build go1.27

// Package fifo has the queue of the messages on a simulated link.
package fifo

// A Queue is a first-in, first-out list that reuses its memory.
type Queue struct {
	items []any
	head  int
}

// Len returns the number of items.
func (q *Queue) Len() int { return len(q.items) - q.head }

// All returns the items, the oldest first. The result shares the memory of the queue.
func (q *Queue) All() []any { return q.items[q.head:] }

// Push appends an item.
func (q *Queue) Push(item any) {
	if q.head > 0 && len(q.items) == cap(q.items) {
		n := copy(q.items, q.items[q.head:])
		clear(q.items[n:]) // or else these would keep their messages alive after the run
		q.items, q.head = q.items[:n], 0
	}
	q.items = append(q.items, item)
}

// Pop removes the oldest item. There has to be one.
func (q *Queue) Pop() any {
	item := q.items[q.head]
	q.items[q.head] = nil
	if q.head++; q.head == len(q.items) {
		q.Clear()
	}
	return item
}

// Clear removes all items.
func (q *Queue) Clear() {
	clear(q.items[q.head:])
	q.items, q.head = q.items[:0], 0
}
