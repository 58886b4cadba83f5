//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A guide needs to know the kinds of message, in order to draw filters. Finding a kind takes reflection, so a guided
// run samples only one in kindSample messages.
const kindSample = 7

// addFilter adds the filter of a step, and applies it to the messages that already wait on its links. It reports
// whether the filter has taken any of them.
func (tr *transport) addFilter(s course.Step) (acted bool) {
	n := tr.network
	f := network.FilterOf(&s, tr.tally.currentStep())
	for from := range s.Nodes.Each {
		for to := range f.Receivers[from].Each {
			// Take each waiting message once, and queue it again unless it has the kind.
			for range n.Links.Waiting(from, to) {
				message := tr.dequeue(&n.Links, from, to)
				if tr.takes(&f, message) {
					tr.trail.noteDisturbed(f.Step, f.Verb, from, to, message)
					tr.withhold(f.Verb, from, to, message)
					acted = true
				} else {
					tr.enqueue(&n.Links, from, to, message)
				}
			}
		}
	}
	n.Filters = append(n.Filters, f)
	return acted
}

// takes reports whether a filter applies to a message on one of its links.
func (tr *transport) takes(f *network.Filter, message any) bool {
	hasKind := f.Kind == network.AnyKind || tr.messages.kinds.of(message) == f.Kind
	return hasKind && (!tr.options.isSelective(f.Step) || tr.messages.isSelected(message))
}

// withhold loses or postpones a message that was taken from its link, or was about to enter it.
func (tr *transport) withhold(verb nemesis.Verb, from, to int, message any) {
	if verb == nemesis.Lose {
		tr.lose(from, to, message)
		return
	}
	tr.timeline.traceMessage(wire.MessageDisturbed, "postponed", from, to, message)
	tr.enqueue(&tr.network.Postponed, from, to, message)
}

// applyFilters offers a new message to the filters, and reports whether a filter has taken it.
func (tr *transport) applyFilters(from, to int, message any) bool {
	n := tr.network
	if number := n.Number(); tr.current.guide != nil && number%kindSample == 0 {
		tr.messages.kinds.of(message) // remembers the kind for World.Kinds
	}
	for i := range n.Filters {
		f := &n.Filters[i]
		if !f.Receivers[from].Has(to) || !tr.takes(f, message) {
			continue
		}
		tr.trail.noteDisturbed(f.Step, f.Verb, from, to, message)
		tr.tally.noteLateEffect(f.Step, f.Verb, course.Crash{})
		tr.withhold(f.Verb, from, to, tr.messages.copyMessage(message))
		return true
	}
	return false
}

// deliverAhead delivers the messages that wait ahead of the first message of the kind s.Meets. So the step "lose a to
// b, met MsgApp" still loses a MsgApp if a newer version of the library sends a heartbeat first.
func (tr *transport) deliverAhead(s *course.Step) {
	for from := range s.Nodes.Each {
		reachable := s.To &^ tr.network.Stalled(from)
		for to := range reachable.Each {
			ahead := slices.Index(tr.waitingKinds(from, to), s.Meets) // -1 if no such message waits
			for range ahead {
				if tr.triggers.mustStop() || !tr.deliverFirst(from, to) {
					break
				}
			}
		}
	}
}

// waitingKinds returns the kind of each message on a link. It takes every message and queues it again, which leaves
// their order unchanged.
func (tr *transport) waitingKinds(from, to int) (kinds []string) {
	links := &tr.network.Links
	for range links.Waiting(from, to) {
		message := tr.dequeue(links, from, to)
		kinds = append(kinds, tr.messages.kinds.of(message))
		tr.enqueue(links, from, to, message)
	}
	return kinds
}
