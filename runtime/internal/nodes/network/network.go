//go:build go1.27

package network

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A Network has a link from each node to each node. No fault touches the link of a node to itself.
type Network struct {
	Links     Queues   // the messages on their way
	Postponed Queues   // the messages that were put aside, until their link is released
	Filters   []Filter // the oldest first
	Due       []Batch  // the result of the latest call of CollectDue

	// These are sets of links. For example, stalled[from].Has(to) says that a link is stalled.
	stalled [course.MaxNodes]course.Set // the link delivers nothing
	blocked [course.MaxNodes]course.Set // it also loses new messages

	stalledAt [course.MaxNodes][course.MaxNodes]time.Duration

	sent          int       // counts the messages of all runs
	recentSenders [16]uint8 // a ring buffer with the senders of the latest messages
}

// Reset empties and heals the network for a new run.
func (n *Network) Reset(nodes int) {
	n.Links.reset(nodes)
	n.Postponed.reset(nodes)
	n.Filters = n.Filters[:0]
	clear(n.stalled[:])
	clear(n.blocked[:])
	clear(n.recentSenders[:])
}

// InFlight returns the number of messages that wait, also those that are postponed.
func (n *Network) InFlight() int { return n.Links.InFlight() + n.Postponed.InFlight() }

// Waiting returns the number of messages on a link.
func (n *Network) Waiting(from, to int) int { return n.Links.Waiting(from, to) }

// Stalled returns the nodes to which the links of a sender deliver nothing.
func (n *Network) Stalled(from int) course.Set { return n.stalled[from] }

// IsBlocked reports whether a link loses new messages.
func (n *Network) IsBlocked(from, to int) bool { return n.blocked[from].Has(to) }

// HasFault reports whether a fault is in force on any link.
func (n *Network) HasFault() bool {
	return len(n.Filters) > 0 || n.Postponed.InFlight() > 0 || n.stalled != [course.MaxNodes]course.Set{}
}

// Cut stalls the links in one direction, and reports whether any has changed. If loses is set, it also blocks them.
func (n *Network) Cut(senders, receivers course.Set, loses bool, now time.Duration) (changed bool) {
	for from := range senders.Each {
		others := receivers &^ course.Only(from)
		for to := range (others &^ n.stalled[from]).Each {
			n.stalledAt[from][to] = now
			changed = true
		}
		n.stalled[from] |= others
		if loses {
			changed = changed || others&^n.blocked[from] != 0
			n.blocked[from] |= others
		}
	}
	return changed
}

// Reconnect undoes Cut. It reports whether any of the links was stalled, and for how long the first of them has been.
func (n *Network) Reconnect(senders, receivers course.Set, now time.Duration) (longest time.Duration, changed bool) {
	for from := range senders.Each {
		for to := range (n.stalled[from] & receivers).Each {
			longest, changed = max(longest, now-n.stalledAt[from][to]), true
		}
		n.stalled[from] &^= receivers
		n.blocked[from] &^= receivers
	}
	return longest, changed
}

// A Batch says how many messages to deliver from one link.
type Batch struct{ From, To, Messages int }

// CollectDue sets n.Due to the first message, or to all messages, of each link that is not stalled. Counting them before
// any is delivered makes their replies wait for the next delivery.
func (n *Network) CollectDue(senders, receivers course.Set, all bool) {
	n.Due = n.Due[:0]
	for from := range senders.Each {
		for to := range (receivers & n.Links.busy[from] &^ n.stalled[from]).Each {
			n.Due = append(n.Due, Batch{from, to, n.Count(from, to, all)})
		}
	}
}

// Count returns how many messages a step takes from a link: the first, or all.
func (n *Network) Count(from, to int, all bool) int {
	if all {
		return n.Waiting(from, to)
	}
	return min(n.Waiting(from, to), 1)
}

// Number returns the number of a new message among those of all runs.
func (n *Network) Number() int {
	n.sent++
	return n.sent
}

// NoteSender remembers who has sent the message that was numbered last.
func (n *Network) NoteSender(from int) { n.recentSenders[n.sent%len(n.recentSenders)] = uint8(from) }

// Busiest returns the node that has sent most of the latest messages.
func (n *Network) Busiest() int {
	var sent [course.MaxNodes]int
	for _, node := range n.recentSenders {
		sent[node]++
	}
	return slices.Index(sent[:], slices.Max(sent[:]))
}
