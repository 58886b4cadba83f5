//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file hands messages and requests to a node that may be busy, for example with a sync that takes time.
//
// A node with goroutines gets each message at once, on another goroutine, unless the link keeps its order and the node
// is still handling the previous message. A node without goroutines does one thing at a time, so what comes meanwhile
// waits in its backlog.

// takeArriving removes the first message from a link, and records its arrival.
func (tr *transport) takeArriving(from, to int) any {
	message := tr.dequeue(&tr.network.Links, from, to)
	tr.timeline.traceMessage(wire.MessageArrived, "", from, to, message)
	tr.tally.Messages++
	tr.ledger.noteMessage(message)
	tr.trail.noteArrival(to, message)
	if tr.current.spec.Faulty.Has(to) {
		tr.liars.hear(from, to, message)
	}
	tr.processes.machines[to].hearFrom(from)
	if p, ok := message.(*sockets.Packet); ok && p.Kind() == "RST" { // TCP may drop data then
		tr.noteBroken(from, to)
	}
	if tr.current.spec.IsTwin(to) {
		tr.tally.Liars.ToTwins++
	}
	return message
}

// receive hands a message to the part of the node that it is for: a socket, a call, or the method Receive.
func (p *Process) receive(from int, message any) {
	if packet, ok := message.(*sockets.Packet); ok {
		p.ensureHost().Receive(from, packet)
		return
	}
	goroutines.Acquire(p.machine) // see orderDelivery
	call, isCall := message.(*callMessage)
	isResponse := isCall && call.isResponse
	if p.isStopped && !isResponse { // a node that is stopping takes no new work, but may wait for its own calls
		return
	}
	hasStarted := p.machine.node != nil // c.Start has returned
	sender := p.machine.w.current.spec.Identity(from)
	p.receiving[from]++
	switch {
	case isResponse, isCall && (hasStarted || p.handle != nil): // c.Start may already make and serve calls
		p.receiveCall(sender, call)
	case hasStarted:
		p.machine.w.Liars.watchSender()
		p.machine.w.current.spec.Receive(p.machine.node, sender, message)
	default: // Process.do passes it on when c.Start returns
		p.early = append(p.early, task{from: from, message: message})
	}
	p.receiving[from]--
}

// mightOvertake reports whether the next message from a sender has to wait. It does if the link keeps its order and
// the previous message is still in Receive, where its goroutine may be delayed.
func (m *machine) mightOvertake(from int) bool {
	keepsOrder := from == m.id || !m.w.current.allows(nemesis.Reorderings)
	return len(m.delays) > 0 && keepsOrder && m.process.receiving[from] > 0
}

// deliverTogether lets each node with goroutines receive from all its links in one event, so that the calls of Receive
// can interleave. It reports whether any message has arrived. The others stay in their batches.
func (tr *transport) deliverTogether(receivers course.Set) bool {
	before := tr.tally.Messages
	for id := range receivers.Each {
		m := &tr.processes.machines[id]
		hasBatch := slices.ContainsFunc(tr.network.Due, func(b network.Batch) bool { return b.To == id })
		if hasBatch && m.receives() && !tr.triggers.mustStop() {
			m.run(task{kind: gathering})
		}
	}
	return tr.tally.Messages > before
}

// gather starts a goroutine for each link with a due batch.
func (p *Process) gather() {
	w := p.machine.w
	for i := range w.Network.Due {
		if b := &w.Network.Due[i]; b.To == p.ID() {
			go p.receiveBatch(b, w.turn.event)
		}
	}
}

// receiveBatch receives the due messages of one link in order. If a call of Receive returns only in a later event, the
// loop ends, because the batch is no longer its own.
func (p *Process) receiveBatch(b *network.Batch, event uint64) {
	m := p.machine
	w := m.w
	goroutines.Acquire(p) // as in Process.do
	for w.turn.event == event && b.Messages > 0 && !w.Triggers.mustStop() && !m.mightOvertake(b.From) {
		b.Messages--
		w.Tally.noteTask(m, receiving, b.From)
		p.receive(b.From, w.transport.takeArriving(b.From, b.To))
		goroutines.LeaveLocks()
	}
}

// A backlogged is a request, or messages of one link, that came while a node without goroutines was busy. The messages
// stay on their link, where faults can still act on them.
type backlogged struct {
	at       time.Duration // when it came, by the machine's clock
	request  Request       // if messages is 0
	from     int
	messages int
}

// backlogMessages notes that messages of a link are due.
func (m *machine) backlogMessages(from, messages int) {
	i := slices.IndexFunc(m.backlog, func(b backlogged) bool { return b.messages > 0 && b.from == from })
	if i < 0 {
		m.backlog = append(m.backlog, backlogged{at: m.now(), from: from, messages: messages})
	} else {
		m.backlog[i].messages = max(m.backlog[i].messages, messages)
	}
}

// nextBacklogged returns when the oldest entry of the backlog came.
func (m *machine) nextBacklogged() time.Duration {
	if len(m.backlog) == 0 {
		return clock.Never
	}
	return m.backlog[0].at
}

// serveBacklog lets the node take one request or message of its backlog. Further messages of that link go to the end,
// so that no link can starve the others or the timers.
func (m *machine) serveBacklog() {
	w := m.w
	b := m.backlog[0]
	m.backlog = slices.Delete(m.backlog, 0, 1)
	if isRequest := b.messages == 0; isRequest {
		m.serve(b.request)
		return
	}
	isStalled := w.Network.Stalled(b.from).Has(m.id)
	areGone := w.Network.Links.Waiting(b.from, m.id) == 0
	if isStalled || areGone { // a fault has acted on the link meanwhile
		return
	}
	if b.messages > 1 {
		m.backlogMessages(b.from, b.messages-1)
	}
	w.transport.deliverFirst(b.from, m.id)
}
