//go:build go1.26

package world

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A filter loses or postpones each message of one kind that is sent on some links.
type filter struct {
	verb      step.Verb
	kind      string
	receivers [step.MaxNodes]step.Set // by sender
	event     int                     // of its step
}

// kindSample is how seldom a guided run looks at the kind of a message only to learn of it.
const kindSample = 7

// addFilter also takes the messages that wait, and reports whether there were any.
func (w *World) addFilter(s step.Step) (acted bool) {
	n := &w.network
	f := filter{verb: s.Verb, kind: s.Kind, event: w.Tally.Events - 1}
	for from := range s.Nodes.Each {
		f.receivers[from] = s.To &^ step.Only(from)
		for to := range f.receivers[from].Each {
			for range n.links.Waiting(from, to) {
				if message := n.links.Take(w.link(from, to)); w.kinds.of(message) == f.kind {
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

// withhold loses or postpones a message that is on no link.
func (w *World) withhold(verb step.Verb, from, to int, message any) {
	if verb == step.Lose {
		w.traceMessage("lost ", from, to, message)
		return
	}
	w.traceMessage("postponed ", from, to, message)
	w.enqueue(&w.network.postponed, from, to, message)
}

// filtered reports whether a filter has taken a message that is being sent.
func (w *World) filtered(from, to int, message any) bool {
	n := &w.network
	if n.sent++; w.guide != nil && n.sent%kindSample == 0 {
		w.kinds.of(message)
	}
	for i := range n.filters {
		f := &n.filters[i]
		if !f.receivers[from].Has(to) || w.kinds.of(message) != f.kind {
			continue
		}
		w.Tally.struck(f.event, f.verb)
		w.withhold(f.verb, from, to, w.copyMessage(message))
		return true
	}
	return false
}

// removeFilters ends the filters of some links, for one kind or with "" for all. It reports whether there were any.
func (n *network) removeFilters(senders, receivers step.Set, kind string) (changed bool) {
	for i := range n.filters {
		f := &n.filters[i]
		if kind != "" && f.kind != kind {
			continue
		}
		for from := range senders.Each {
			changed = changed || f.receivers[from]&receivers != 0
			f.receivers[from] &^= receivers
		}
	}
	n.filters = slices.DeleteFunc(n.filters, func(f filter) bool { return f.receivers == [step.MaxNodes]step.Set{} })
	return changed
}

// clearWay delivers the messages that are ahead of the one that a step has met before. So a new greeting or heartbeat
// does not take its place.
func (w *World) clearWay(s *step.Step) {
	for from := range s.Nodes.Each {
		for to := range (s.To &^ w.network.held[from]).Each {
			for range slices.Index(w.waitingKinds(from, to), s.Meets) {
				if w.stops() || !w.deliverFirst(from, to) {
					break
				}
			}
		}
	}
}

func (w *World) waitingKinds(from, to int) (kinds []string) {
	links := &w.network.links
	for range links.Waiting(from, to) {
		message := links.Take(w.link(from, to))
		kinds = append(kinds, w.kinds.of(message))
		w.enqueue(links, from, to, message)
	}
	return kinds
}
