//go:build go1.27

package fifo

import "testing"

// TestQueueForgetsMessages takes some messages early, so that the others move to the front of the queue's memory.
func TestQueueForgetsMessages(t *testing.T) {
	q := Queue{items: make([]any, 0, 4)}
	for i := range 4 {
		q.Push(i)
	}
	q.Pop()
	q.Pop()
	q.Push(4)
	q.Clear()
	for _, msg := range q.items[:cap(q.items)] {
		if msg != nil {
			t.Errorf("an empty queue keeps message %v alive", msg)
		}
	}
}
