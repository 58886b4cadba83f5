//go:build go1.27

package network

import (
	"github.com/ijongo/ijongo/runtime/internal/common/fifo"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// Capacity bounds the messages of one queue. The world ends a run before a queue has so many.
const Capacity = 60_001

// Queues has a queue of messages from each node to each node.
type Queues struct {
	nodes    int
	queues   []fifo.Queue
	busy     [course.MaxNodes]course.Set // by sender, the receivers for which messages wait
	inFlight int
}

func (q *Queues) reset(nodes int) {
	for i := range q.queues {
		q.queues[i].Clear()
	}
	for len(q.queues) < nodes*nodes {
		q.queues = append(q.queues, fifo.Queue{})
	}
	*q = Queues{nodes: nodes, queues: q.queues}
}

func (q *Queues) queue(from, to int) *fifo.Queue { return &q.queues[from*q.nodes+to] }

// Push appends a message to a queue, unless that is full.
func (q *Queues) Push(from, to int, message any) {
	if queue := q.queue(from, to); queue.Len() < Capacity {
		queue.Push(message)
		q.busy[from] |= course.Only(to)
		q.inFlight++
	}
}

// Pop removes the first message of a queue. It returns nil if there is none.
func (q *Queues) Pop(from, to int) any {
	queue := q.queue(from, to)
	switch queue.Len() {
	case 0:
		return nil
	case 1:
		q.busy[from] &^= course.Only(to)
	}
	q.inFlight--
	return queue.Pop()
}

// First returns the first message of a queue, which stays there, or nil.
func (q *Queues) First(from, to int) any {
	if all := q.queue(from, to).All(); len(all) > 0 {
		return all[0]
	}
	return nil
}

// Waiting returns the number of messages in a queue.
func (q *Queues) Waiting(from, to int) int { return q.queue(from, to).Len() }

// InFlight returns the number of messages in all queues.
func (q *Queues) InFlight() int { return q.inFlight }

// Longest returns the most messages that wait in any queue.
func (q *Queues) Longest() (most int) {
	for i := range q.queues {
		most = max(most, q.queues[i].Len())
	}
	return most
}
