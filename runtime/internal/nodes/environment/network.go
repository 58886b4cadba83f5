//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A network has a link from each node to each node. No fault touches the link of a node to itself.
type network struct {
	links     sim.Network   // the queue of messages on each link
	postponed sim.Network   // the messages that were put aside, until their link is released
	clock     time.Duration // the time that has passed in waits

	// Each of these arrays is a set of links. For example, held[from].Has(to) says that a link is held.
	busy    [course.MaxNodes]course.Set // the link may have messages
	held    [course.MaxNodes]course.Set // the link delivers nothing
	blocked [course.MaxNodes]course.Set // it also loses new messages

	cutAt [course.MaxNodes][course.MaxNodes]time.Duration // since when each link is held

	filters       []filter
	sent          int       // counts the messages of all runs
	recentSenders [16]uint8 // a ring buffer with the senders of the latest messages

	storm storm

	due    []batch // a buffer that deliver reuses
	shared []sharedMessage
}

// A batch says how many messages to deliver from one link.
type batch struct{ from, to, messages int }

func (n *network) reset(nodes int) {
	n.links.Reset(nodes)
	n.links.SetCapacity(mostInStorm + 1) // enqueue ends a run much earlier
	n.postponed.Reset(nodes)
	n.postponed.SetCapacity(mostInStorm + 1)
	n.storm = storm{limit: maxWaiting}
	n.clock = 0
	clear(n.recentSenders[:])
	n.filters = n.filters[:0]
	clear(n.held[:])
	clear(n.blocked[:])
	n.shared = n.shared[:0]
}

func (w *World) link(from, to int) int { return from*len(w.machines) + to }

// Send sends a copy of a message.
func (p *Process) Send(to int, message any) {
	w := p.machine.w
	from := p.ID()
	switch {
	case to < 0 || to >= w.spec.Identities():
		p.Refuse("Send to node %d (the nodes are numbered from 0 to %d)", to, w.spec.Identities()-1)
	case message == nil:
		p.Refuse("Send of a nil message (send a value)")
	case p.survives(course.Send, message):
		receivers := w.spec.WithTwins(course.Only(to))
		if receivers.Has(from) { // a twin does not know of the other
			receivers = course.Only(from)
		}
		for to := range receivers.Each {
			w.send(from, to, message)
			w.orderDelivery(from, to)
		}
	}
}

func (w *World) send(from, to int, message any) {
	w.noteSend(from, to, message)
	w.history.taken.after = w.history.cause
	w.history.taken.lies = nil
	if w.spec.Faulty.Has(from) {
		if w.isSilentTwin(from) || isOpenToLies(message) && w.machines[from].floods(to) {
			return
		}
		if from != to && isOpenToLies(message) {
			w.post(from, to, message)
			return
		}
	} else if w.recovery.traffic != nil && !w.spec.IsTwin(to) {
		w.countSend(from, message)
	}
	w.transmit(from, to, message)
}

// transmit puts a copy of a message on its link, unless a fault takes it.
func (w *World) transmit(from, to int, message any) {
	n := &w.network
	if n.blocked[from].Has(to) {
		w.lose(from, to, message)
		return
	}
	if w.applyFilters(from, to, message) {
		return
	}
	n.recentSenders[n.sent%len(n.recentSenders)] = uint8(from)
	copied := w.copyMessage(message)
	w.machines[from].lastSent = copied
	w.enqueue(&n.links, from, to, copied)
}

// lose drops a message that was taken from its link, or was about to enter it.
func (w *World) lose(from, to int, message any) {
	w.traceMessage(wire.MessageLost, "", from, to, message)
	if p, ok := message.(*sockets.Packet); ok {
		p.Lose()
	}
}

// deliver delivers the first message of each link from the senders to the receivers, or all their messages. It reports
// whether any message has left its link.
func (w *World) deliver(senders, receivers course.Set, all bool) (acted bool) {
	n := &w.network
	if n.links.InFlight() == 0 {
		return false
	}
	// Count the messages before delivering any, so that their replies wait for the next delivery.
	n.due = n.due[:0]
	for from := range senders.Each {
		reachable := receivers &^ n.held[from]
		for to := range (reachable & n.busy[from]).Each {
			count := n.count(from, to, all)
			if count > 0 {
				n.due = append(n.due, batch{from, to, count})
			} else {
				n.busy[from] &^= course.Only(to)
			}
		}
	}
	if w.pace.Preempt > 0 && w.Scheduler != nil {
		acted = w.deliverTogether(receivers)
	}
	for _, b := range n.due {
		for ; b.messages > 0 && !w.mustStop() && w.deliverFirst(b.from, b.to); b.messages-- {
			acted = true
		}
		if m := &w.machines[b.to]; b.messages > 0 && m.serves() && m.isBusy() {
			m.backlogMessages(b.from, b.messages)
			acted = true
		}
	}
	return acted
}

// count returns how many messages a step takes from a link.
func (n *network) count(from, to int, all bool) int {
	if all {
		return n.links.Waiting(from, to)
	}
	return min(n.links.Waiting(from, to), 1)
}

// deliverFirst delivers the first message of a link, and reports whether the message has left the link. A message to a
// node that is down is lost, if the harness allows losses. Otherwise it waits until the node can take it.
func (w *World) deliverFirst(from, to int) bool {
	m := &w.machines[to]
	switch {
	case m.isBusy() || m.mightOvertake(from):
		return false
	case m.receives():
		t := task{kind: receiving, from: from, message: w.takeArriving(from, to)}
		if lies := w.history.taken.lies; lies != nil && w.guide != nil && !m.isFaulty {
			m.receiveLie(t, lies)
		} else {
			m.run(t)
		}
	case w.refuseFirst(from, to):
	case m.process == nil && w.allows(course.Losses):
		w.loseFirst(from, to)
	default:
		return false
	}
	return true
}

func (w *World) loseFirst(from, to int) {
	message := w.dequeue(&w.network.links, from, to)
	w.noteMessage(message)
	w.lose(from, to, message)
}

// disturb loses, duplicates or moves messages, and reports whether there were any.
func (w *World) disturb(s course.Step) (acted bool) {
	n := &w.network
	for from := range s.Nodes.Each {
		for to := range (s.To &^ course.Only(from)).Each {
			if s.Verb == course.Reorder && n.links.Waiting(from, to) < 2 {
				continue
			}
			for range n.count(from, to, s.All) {
				w.disturbFirst(s.Verb, from, to)
				acted = true
			}
		}
	}
	return acted
}

func (w *World) disturbFirst(verb course.Verb, from, to int) {
	n := &w.network
	message := w.dequeue(&n.links, from, to)
	w.noteMessage(message)
	w.noteDisturbed(w.currentStep(), verb, from, to, message)
	switch verb {
	case course.Lose, course.Postpone:
		w.withhold(verb, from, to, message)
	case course.Reorder:
		w.traceMessage(wire.MessageDisturbed, "reordered", from, to, message)
		w.enqueue(&n.links, from, to, message)
	case course.Duplicate: // the copy follows the original at once, which keeps the order of the link
		w.traceMessage(wire.MessageDisturbed, "duplicated", from, to, message)
		later := n.links.Waiting(from, to)
		w.enqueue(&n.links, from, to, message)
		w.enqueue(&n.links, from, to, w.copyMessage(message))
		for range later { // move the other messages behind the two
			w.enqueue(&n.links, from, to, w.dequeue(&n.links, from, to))
		}
	}
}

// cut holds or blocks the links of a step, and reports whether any link has changed. If the harness allows no losses,
// it holds the links that it would otherwise block.
func (w *World) cut(s course.Step) bool {
	loses := s.Verb != course.Hold && w.allows(course.Losses)
	if w.isSelective(w.currentStep()) {
		return w.cutSelectively(s, loses)
	}
	changed := w.network.cut(s.Nodes, s.To, loses)
	if s.Verb == course.Partition {
		changedReverse := w.network.cut(s.To, s.Nodes, loses)
		changed = changed || changedReverse
	}
	return changed
}

// cut holds the links in one direction. If loses is set, it also blocks them, so that they lose new messages.
func (n *network) cut(senders, receivers course.Set, loses bool) (changed bool) {
	for from := range senders.Each {
		others := receivers &^ course.Only(from)
		newlyHeld := others &^ n.held[from]
		changed = changed || newlyHeld != 0
		n.held[from] |= others
		for to := range newlyHeld.Each {
			n.cutAt[from][to] = n.clock
		}
		if loses {
			newlyBlocked := others &^ n.blocked[from]
			changed = changed || newlyBlocked != 0
			n.blocked[from] |= others
		}
	}
	return changed
}

// release ends the faults of the links from the senders to the receivers, and queues their postponed messages again.
// Unless kind is anyKind, the only faults that end are the filters for that kind. It reports whether anything has
// changed.
func (w *World) release(senders, receivers course.Set, kind string) bool {
	n := &w.network
	changed := n.removeFilters(senders, receivers, kind)
	for from := range senders.Each {
		if kind == anyKind {
			for to := range (n.held[from] & receivers).Each {
				w.noteLasted(n.cutAt[from][to])
				changed = true
			}
			n.held[from] &^= receivers
			n.blocked[from] &^= receivers
		}
		for to := range receivers.Each {
			for range n.postponed.Waiting(from, to) {
				w.enqueue(&n.links, from, to, w.dequeue(&n.postponed, from, to))
				changed = true
			}
		}
	}
	w.noteHeal()
	return changed
}
