//go:build go1.27

package nodes

import (
	"fmt"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// An Env is what a node sees of the world, from its start to its crash.
type Env[M any] struct {
	ID    int // from 0 to Nodes-1; the twin of a faulty node has the same
	Nodes int

	process *environment.Process
	t       *nodeT // nil until T is called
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
	return Timer{process: e.process, id: e.process.After(d, 0, f), f: pointerOf(f)}
}

// Every calls f each time that d has passed on the node's clock, until the node crashes.
func (e *Env[M]) Every(d time.Duration, f func()) Timer {
	if !isPeriod(e.process, d) {
		return Timer{}
	}
	return Timer{process: e.process, id: e.process.After(d, d, f), f: pointerOf(f), repeats: true}
}

func isPeriod(p *environment.Process, d time.Duration) bool {
	if d < time.Millisecond {
		p.Refuse("Every with a period of %v (write at least time.Millisecond)", d)
	}
	return d >= time.Millisecond
}

// A Timer is the result of [Env.After] or [Env.Every].
type Timer struct {
	process *environment.Process
	id      uint64
	f       unsafe.Pointer // a func(), which as such would keep timers from being compared
	repeats bool
}

func pointerOf(f func()) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&f)) }

// Reset sets the timer to d from now, also if it has fired or was stopped. For a timer of [Env.Every], d is the new
// period. On the zero Timer it does nothing.
func (t Timer) Reset(d time.Duration) {
	if t.process == nil || t.repeats && !isPeriod(t.process, d) {
		return
	}
	var period time.Duration
	if t.repeats {
		period = d
	}
	t.process.Stop(t.id)
	t.process.SetTimer(t.id, d, period, *(*func())(unsafe.Pointer(&t.f)))
}

// Stop prevents further calls of the timer's function. On the zero Timer it does nothing.
func (t Timer) Stop() {
	if t.process != nil {
		t.process.Stop(t.id)
	}
}

// Decide reports that a slot of the replicated log has its final value. The run fails if any node has ever decided
// another value for the slot. Values are compared by their content and type. Slots may have gaps, and come in any order.
func (e *Env[M]) Decide(slot uint64, value any) { e.process.Statements.Decide(slot, value) }

// Restored reports that the node has loaded a snapshot, which stands for all slots up to this one.
func (e *Env[M]) Restored(slot uint64) { e.process.Statements.Restored(slot) }

// Agree reports a value that a key must have on all nodes and at all times:
//
//	env.Agree("the leader of term", term, leader)
func (e *Env[M]) Agree(name string, key, value any) { e.process.Statements.Agree(name, key, value) }

// Answer reports that a client gets the answer to a request. Slot is the place of a write in the log, or the latest
// slot that a read has seen. The run fails if an answer with a later slot was given before the request was made.
// A protocol that promises no such order passes 0 each time, and then needs another check, such as [Cluster.Answers].
// Any node may answer, and the first response counts.
func (e *Env[M]) Answer(request, slot uint64) { e.process.Statements.Answer(request, slot) }

// Wrote answers a request that has stored its ID under one key. Protocols without a single log use Wrote and
// [Env.Read] in place of [Env.Answer]. A write without an answer may take effect at any later time, or never.
func (e *Env[M]) Wrote(request uint64, key string) { e.process.Statements.Wrote(request, key) }

// Read answers a request with the value of one key: the ID of a write, or 0 if there was none. The run fails if the
// reads and writes of the key are not linearizable. A search in which no run has both is inconclusive.
func (e *Env[M]) Read(request uint64, key string, value uint64) {
	e.process.Statements.Read(request, key, value)
}

// Reject reports that a client gets an error, such as "not the leader". The request may still take effect.
func (e *Env[M]) Reject(request uint64) { e.process.Statements.Reject(request) }

// Proposed reports a value that nodes may decide; see [Cluster.OnlyProposed].
func (e *Env[M]) Proposed(value any) { e.process.Statements.Proposed(value) }

// Violated ends the run with the failure of a check that the harness makes itself. It returns if -known accepts that:
//
//	env.Violated("no event comes twice", "%s gets %v again", env.Name(), event)
func (e *Env[M]) Violated(check, format string, args ...any) {
	e.process.Violated(check, fmt.Sprintf(format, args...))
}

// Mild reports whether the run so far has had only a few brief faults, or none; see [Mild].
func (e *Env[M]) Mild() bool { return e.process.IsMild() }

// GaveUp reports that the library has given up for good, as when a handshake fails or a session ends. In a mild run
// that is a failure. After more faults it is like [Env.Excuse].
func (e *Env[M]) GaveUp(err error) { e.process.GaveUp(err) }

// Excuse says that the nodes no longer work together, for example because an operation has aborted their session.
// From then on they may give up, and of the checks of the recovery only [Cluster.Returns] and [Cluster.Stops] remain.
// The account counts such runs by their reason, so that should be a constant.
func (e *Env[M]) Excuse(reason string) { e.process.Excuse(reason) }
