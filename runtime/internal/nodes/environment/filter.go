//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A filter loses or postpones each message of one kind that is sent on some links.
type filter struct {
	verb      course.Verb
	kind      string
	receivers [course.MaxNodes]course.Set // by sender
	event     int                         // the index of the step that has added the filter
}

// anyKind stands for all kinds of message.
const anyKind = ""

// A guide needs to know the kinds of message, in order to draw filters. Finding a kind takes reflection, so a guided
// run samples only one in kindSample messages.
const kindSample = 7

// addFilter adds the filter of a step, and applies it to the messages that already wait on its links. It reports
// whether the filter has taken any of them.
func (w *World) addFilter(s course.Step) (acted bool) {
	n := &w.network
	f := filter{verb: s.Verb, kind: s.Kind, event: w.currentStep()}
	for from := range s.Nodes.Each {
		f.receivers[from] = s.To &^ course.Only(from)
		for to := range f.receivers[from].Each {
			// Take each waiting message once, and queue it again unless it has the kind.
			for range n.links.Waiting(from, to) {
				message := w.dequeue(&n.links, from, to)
				if w.takes(&f, message) {
					w.noteDisturbed(f.event, f.verb, from, to, message)
					w.withhold(f.verb, from, to, message)
					acted = true
				} else {
					w.enqueue(&n.links, from, to, message)
				}
			}
		}
	}
	n.filters = append(n.filters, f)
	return acted
}

// takes reports whether a filter applies to a message on one of its links.
func (w *World) takes(f *filter, message any) bool {
	hasKind := f.kind == anyKind || w.kinds.of(message) == f.kind
	return hasKind && (!w.isSelective(f.event) || w.isSelected(message))
}

// withhold loses or postpones a message that was taken from its link, or was about to enter it.
func (w *World) withhold(verb course.Verb, from, to int, message any) {
	if verb == course.Lose {
		w.lose(from, to, message)
		return
	}
	w.traceMessage(wire.MessageDisturbed, "postponed", from, to, message)
	w.enqueue(&w.network.postponed, from, to, message)
}

// applyFilters offers a new message to the filters, and reports whether a filter has taken it.
func (w *World) applyFilters(from, to int, message any) bool {
	n := &w.network
	n.sent++
	if w.guide != nil && n.sent%kindSample == 0 {
		w.kinds.of(message) // remembers the kind for World.Kinds
	}
	for i := range n.filters {
		f := &n.filters[i]
		if !f.receivers[from].Has(to) || !w.takes(f, message) {
			continue
		}
		w.noteDisturbed(f.event, f.verb, from, to, message)
		w.Tally.noteLateEffect(f.event, f.verb, course.Crash{})
		w.withhold(f.verb, from, to, w.copyMessage(message))
		return true
	}
	return false
}

// removeFilters stops filtering a kind of message on the links from the senders to the receivers. The kind may be
// anyKind. It reports whether any of these links had such a filter.
func (n *network) removeFilters(senders, receivers course.Set, kind string) (changed bool) {
	for i := range n.filters {
		f := &n.filters[i]
		if kind != anyKind && f.kind != kind {
			continue
		}
		for from := range senders.Each {
			changed = changed || f.receivers[from]&receivers != 0
			f.receivers[from] &^= receivers
		}
	}
	hasNoLinks := func(f filter) bool { return f.receivers == [course.MaxNodes]course.Set{} }
	n.filters = slices.DeleteFunc(n.filters, hasNoLinks)
	return changed
}

// deliverAhead delivers the messages that wait ahead of the first message of the kind s.Meets. So the step "lose a to
// b, met MsgApp" still loses a MsgApp if a newer version of the library sends a heartbeat first.
func (w *World) deliverAhead(s *course.Step) {
	for from := range s.Nodes.Each {
		reachable := s.To &^ w.network.held[from]
		for to := range reachable.Each {
			ahead := slices.Index(w.waitingKinds(from, to), s.Meets) // -1 if no such message waits
			for range ahead {
				if w.mustStop() || !w.deliverFirst(from, to) {
					break
				}
			}
		}
	}
}

// waitingKinds returns the kind of each message on a link. It takes every message and queues it again, which leaves
// their order unchanged.
func (w *World) waitingKinds(from, to int) (kinds []string) {
	links := &w.network.links
	for range links.Waiting(from, to) {
		message := w.dequeue(links, from, to)
		kinds = append(kinds, w.kinds.of(message))
		w.enqueue(links, from, to, message)
	}
	return kinds
}
