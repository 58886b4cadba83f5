//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The transport carries messages from node to node, over the network and past its faults.
type transport struct {
	storm storm

	checks    *check.Set
	clocks    *clock.Clocks
	current   *current
	ledger    *Ledger
	liars     *Liars
	messages  *messages
	network   *network.Network
	options   *Options
	passages  *passages
	processes *Processes
	recovery  *recovery
	scheduler *goroutines.Scheduler
	tally     *Tally
	timeline  *timeline
	trail     *Trail
	triggers  *Triggers
	verdict   *Verdict
}

func (tr *transport) reset() { tr.storm = storm{limit: maxWaiting} }

// Send sends a copy of a message.
func (p *Process) Send(to int, message any) {
	w := p.machine.w
	from := p.ID()
	switch {
	case to < 0 || to >= w.current.spec.Identities():
		p.Refuse("Send to node %d (the nodes are numbered from 0 to %d)", to, w.current.spec.Identities()-1)
	case message == nil:
		p.Refuse("Send of a nil message (send a value)")
	case p.survives(course.Send, message):
		receivers := w.current.spec.WithTwins(course.Only(to))
		if receivers.Has(from) { // a twin does not know of the other
			receivers = course.Only(from)
		}
		for to := range receivers.Each {
			w.transport.send(from, to, message)
			w.transport.orderDelivery(from, to)
		}
	}
}

func (tr *transport) send(from, to int, message any) {
	tr.ledger.noteSend(from, to, message)
	tr.timeline.history.taken.after = tr.timeline.history.cause
	tr.timeline.history.taken.lies = nil
	if tr.current.spec.Faulty.Has(from) {
		if tr.isSilentTwin(from) || isOpenToLies(message) && tr.processes.machines[from].floods(to) {
			return
		}
		if from != to && isOpenToLies(message) {
			tr.liars.post(from, to, message)
			return
		}
	} else if tr.recovery.countsTraffic && !tr.current.spec.IsTwin(to) {
		tr.countSend(from, message)
	}
	tr.transmit(from, to, message)
}

// transmit puts a copy of a message on its link, unless a fault takes it.
func (tr *transport) transmit(from, to int, message any) {
	n := tr.network
	if n.IsBlocked(from, to) {
		tr.lose(from, to, message)
		return
	}
	if tr.applyFilters(from, to, message) {
		return
	}
	n.NoteSender(from)
	copied := tr.messages.copyMessage(message)
	tr.processes.machines[from].lastSent = copied
	tr.enqueue(&n.Links, from, to, copied)
}

// lose drops a message that was taken from its link, or was about to enter it.
func (tr *transport) lose(from, to int, message any) {
	tr.timeline.traceMessage(wire.MessageLost, "", from, to, message)
	if p, ok := message.(*sockets.Packet); ok {
		p.Lose()
	}
}

// deliver delivers the first message of each link from the senders to the receivers, or all their messages. It reports
// whether any message has left its link.
func (tr *transport) deliver(senders, receivers course.Set, all bool) (acted bool) {
	n := tr.network
	if n.Links.InFlight() == 0 {
		return false
	}
	n.CollectDue(senders, receivers, all)
	if tr.current.pace.Preempt > 0 && tr.scheduler != nil {
		acted = tr.deliverTogether(receivers)
	}
	for _, b := range n.Due {
		for ; b.Messages > 0 && !tr.triggers.mustStop() && tr.deliverFirst(b.From, b.To); b.Messages-- {
			acted = true
		}
		if m := &tr.processes.machines[b.To]; b.Messages > 0 && m.serves() && m.isBusy() {
			m.backlogMessages(b.From, b.Messages)
			acted = true
		}
	}
	return acted
}

// deliverFirst delivers the first message of a link, and reports whether the message has left the link. A message to a
// node that is down is lost, if the harness allows losses. Otherwise it waits until the node can take it.
func (tr *transport) deliverFirst(from, to int) bool {
	m := &tr.processes.machines[to]
	switch {
	case m.isBusy() || m.mightOvertake(from):
		return false
	case m.receives():
		t := task{kind: receiving, from: from, message: tr.takeArriving(from, to)}
		if lies := tr.timeline.history.taken.lies; lies != nil && tr.current.guide != nil && !m.isFaulty {
			m.receiveLie(t, lies)
		} else {
			m.run(t)
		}
	case tr.refuseFirst(from, to):
	case m.process == nil && tr.current.allows(nemesis.Losses):
		tr.loseFirst(from, to)
	default:
		return false
	}
	return true
}

func (tr *transport) loseFirst(from, to int) {
	message := tr.dequeue(&tr.network.Links, from, to)
	tr.ledger.noteMessage(message)
	tr.lose(from, to, message)
}

// disturb loses, duplicates or moves messages, and reports whether there were any.
func (tr *transport) disturb(s course.Step) (acted bool) {
	n := tr.network
	for from := range s.Nodes.Each {
		for to := range (s.To &^ course.Only(from)).Each {
			if s.Verb == nemesis.Reorder && n.Links.Waiting(from, to) < 2 {
				continue
			}
			for range n.Count(from, to, s.All) {
				tr.disturbFirst(s.Verb, from, to)
				acted = true
			}
		}
	}
	return acted
}

func (tr *transport) disturbFirst(verb nemesis.Verb, from, to int) {
	n := tr.network
	message := tr.dequeue(&n.Links, from, to)
	tr.ledger.noteMessage(message)
	tr.trail.noteDisturbed(tr.tally.currentStep(), verb, from, to, message)
	switch verb {
	case nemesis.Lose, nemesis.Postpone:
		tr.withhold(verb, from, to, message)
	case nemesis.Reorder:
		tr.timeline.traceMessage(wire.MessageDisturbed, "reordered", from, to, message)
		tr.enqueue(&n.Links, from, to, message)
	case nemesis.Duplicate: // the copy follows the original at once, which keeps the order of the link
		tr.timeline.traceMessage(wire.MessageDisturbed, "duplicated", from, to, message)
		later := n.Links.Waiting(from, to)
		tr.enqueue(&n.Links, from, to, message)
		tr.enqueue(&n.Links, from, to, tr.messages.copyMessage(message))
		for range later { // move the other messages behind the two
			tr.enqueue(&n.Links, from, to, tr.dequeue(&n.Links, from, to))
		}
	}
}

// cut stalls or blocks the links of a step, and reports whether any link has changed. If the harness allows no losses,
// it stalls the links that it would otherwise block.
func (tr *transport) cut(s course.Step) bool {
	loses := s.Verb != nemesis.Hold && tr.current.allows(nemesis.Losses)
	if tr.options.isSelective(tr.tally.currentStep()) {
		return tr.cutSelectively(s, loses)
	}
	changed := tr.network.Cut(s.Nodes, s.To, loses, tr.clocks.Now())
	if s.Verb == nemesis.Partition {
		changedReverse := tr.network.Cut(s.To, s.Nodes, loses, tr.clocks.Now())
		changed = changed || changedReverse
	}
	return changed
}

// release ends the faults of the links from the senders to the receivers, and queues their postponed messages again.
// Unless kind is anyKind, the only faults that end are the filters for that kind. It reports whether anything has
// changed.
func (tr *transport) release(senders, receivers course.Set, kind string) bool {
	n := tr.network
	changed := n.RemoveFilters(senders, receivers, kind)
	if kind == network.AnyKind {
		lasted, wasCut := n.Reconnect(senders, receivers, tr.clocks.Now())
		tr.tally.LongestFault = max(tr.tally.LongestFault, lasted)
		changed = changed || wasCut
	}
	for from := range senders.Each {
		for to := range receivers.Each {
			for range n.Postponed.Waiting(from, to) {
				tr.enqueue(&n.Links, from, to, tr.dequeue(&n.Postponed, from, to))
				changed = true
			}
		}
	}
	tr.passages.noteHeal()
	return changed
}

// cutSelectively replaces a cut by filters, past which the other messages go on.
func (tr *transport) cutSelectively(s course.Step, loses bool) bool {
	filter := course.Step{Verb: nemesis.Postpone, Nodes: s.Nodes, To: s.To}
	if loses {
		filter.Verb = nemesis.Lose
	}
	tr.addFilter(filter)
	if s.Verb == nemesis.Partition {
		filter.Nodes, filter.To = s.To, s.Nodes
		tr.addFilter(filter)
	}
	return true
}

// isSilentTwin reports whether a node is a twin, and c.Quiet or the check for storms is counting messages. Honest nodes
// would otherwise answer one peer twice.
func (tr *transport) isSilentTwin(node int) bool {
	return tr.current.spec.IsTwin(node) && (tr.recovery.countsTraffic || tr.storm.limit == mostInStorm)
}

// enqueue puts the message that was just sent or taken on a link.
func (tr *transport) enqueue(links *network.Queues, from, to int, message any) {
	if probe.Tracing() || tr.trail.on || tr.timeline.history.taken.lies != nil {
		message = &envelope{tr.timeline.history.taken, message}
	}
	links.Push(from, to, message)
	if links.Waiting(from, to) > tr.storm.limit {
		tr.noteOverflow()
	}
}

// dequeue takes the first message of a link.
func (tr *transport) dequeue(links *network.Queues, from, to int) any {
	message := links.Pop(from, to)
	if e, ok := message.(*envelope); ok {
		tr.timeline.history.taken = e.origin
		return e.message
	}
	tr.timeline.history.taken.lies = nil
	return message
}

func (tr *transport) countSend(from int, message any) {
	if p, ok := message.(*sockets.Packet); ok && !p.HasData() {
		return
	}
	e := check.Event{Kind: check.Sent, Node: from}
	if tr.recovery.namesTraffic {
		e.Name = tr.messages.nameOf(message)
	}
	tr.checks.Observe(e)
}

// orderDelivery makes later calls of Receive happen after a send, if the message stays in the process or may share
// memory with the original. Other messages order nothing, as between real processes.
func (tr *transport) orderDelivery(from, to int) {
	if from == to || len(tr.messages.shared) > 0 {
		goroutines.Release(&tr.processes.machines[to])
	}
}

// noteBroken tells the checks that what one node has written to another may be lost.
func (tr *transport) noteBroken(from, to int) {
	tr.checks.Observe(check.Event{Kind: check.Broken, Node: from, Peers: course.Only(to)})
}
