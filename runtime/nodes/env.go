//go:build go1.26

package nodes

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// An Env is what a node sees of the world, from its start to its crash.
type Env[M any] struct {
	ID    int // from 0 to Nodes-1
	Nodes int

	process *environment.Process
}

// Send sends a deep copy of m. A message of a node to itself takes time too, but suffers no fault of the network.
func (e *Env[M]) Send(to int, m M) { e.process.Send(to, m) }

// Broadcast sends m to all other nodes. The sender can crash between two of them.
func (e *Env[M]) Broadcast(m M) {
	var message any = m
	for to := range e.Nodes {
		if to != e.ID {
			e.process.Send(to, message)
		}
	}
}

// Now returns the time on the node's clock. In the builds of the ijongo command, so does time.Now.
func (e *Env[M]) Now() time.Time { return e.process.Now() }

// After calls f once d has passed on the node's clock, unless the node crashes first.
func (e *Env[M]) After(d time.Duration, f func()) Timer {
	return Timer{e.process, e.process.After(d, 0, f)}
}

// Every calls f each time that d has passed on the node's clock, until the node crashes.
func (e *Env[M]) Every(d time.Duration, f func()) Timer {
	if d < time.Millisecond {
		e.process.Refuse("Every with a period of %v (write at least time.Millisecond)", d)
		return Timer{}
	}
	return Timer{e.process, e.process.After(d, d, f)}
}

// A Timer is the result of [Env.After] or [Env.Every].
type Timer struct {
	process *environment.Process
	id      uint64
}

// Stop prevents further calls of the timer's function. On the zero Timer it does nothing.
func (t Timer) Stop() {
	if t.process != nil {
		t.process.Stop(t.id)
	}
}

// Decide reports that a slot of the replicated log has its final value. The run fails if any node has ever decided
// another value for the slot. Values are compared by their content. Slots may have gaps, and come in any order.
func (e *Env[M]) Decide(slot uint64, value any) { e.process.Decide(slot, value) }

// Restored reports that the node has loaded a snapshot, which stands for all slots up to this one.
func (e *Env[M]) Restored(slot uint64) { e.process.Restored(slot) }

// Agree reports a value that a key must have on all nodes and at all times:
//
//	env.Agree("the leader of term", term, leader)
func (e *Env[M]) Agree(name string, key, value any) { e.process.Agree(name, key, value) }

// Answer reports that a client gets the answer to a request. Slot is the place of a write in the log, or the latest
// slot that a read has seen. The run fails if an answer with a later slot was given before the request was made.
// A protocol that promises no such order passes 0 each time. Any node may answer, and the first response counts.
func (e *Env[M]) Answer(request, slot uint64) { e.process.Answer(request, slot) }

// Wrote answers a request that has stored its ID under one key. Protocols without a single log use Wrote and
// [Env.Read] in place of [Env.Answer]. A write without an answer may take effect at any later time, or never.
func (e *Env[M]) Wrote(request uint64, key string) { e.process.Wrote(request, key) }

// Read answers a request with the value of one key: the ID of a write, or 0 if there was none. The run fails if the
// reads and writes of the key are not linearizable.
func (e *Env[M]) Read(request uint64, key string, value uint64) { e.process.Read(request, key, value) }

// Reject reports that a client gets an error, such as "not the leader". The request may still take effect.
func (e *Env[M]) Reject(request uint64) { e.process.Reject(request) }
