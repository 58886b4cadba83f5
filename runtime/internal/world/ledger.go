//go:build go1.26

package world

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Ledger says what the steps of a run have achieved. Only [World.Follow] keeps it, so a search does not pay for it.
type Ledger struct {
	Steps []Achievement // for each step of the course
	Names []string      // of the kinds of message that were sent, and of the files that were written or synced

	on      bool
	acts    int // how often nodes have sent, written, synced or set a timer
	sent    []sending
	visited []bool                                     // by state
	cutBy   [step.MaxNodes][step.MaxNodes]*Achievement // the latest step that has cut each link
}

// An Achievement is what one step has achieved.
type Achievement struct {
	Effects  scenario.Effects
	Met      []string // the kinds of its messages, or the kind or file of the call that its crash has prevented
	Rejected bool     // a node has rejected its request

	at       time.Duration
	from, to step.Set
}

type sending struct {
	at       time.Duration
	from, to int
	kind     string
}

// maxSendings bounds the memory of a ledger.
const maxSendings = 1 << 14

func (l *Ledger) reset() {
	if l.on {
		*l = Ledger{Steps: l.Steps[:0], Names: l.Names[:0], sent: l.sent[:0], visited: l.visited[:0]}
	}
}

func (l *Ledger) open(steps int) {
	l.on = true
	l.Steps = append(l.Steps, make([]Achievement, steps)...)
}

// FirstSend returns when the first message was sent, or 0.
func (l *Ledger) FirstSend() time.Duration {
	if len(l.sent) == 0 {
		return 0
	}
	return l.sent[0].at
}

// Misses returns by how much a step has missed the previous and the next message of a kind on its links. The kind ""
// is any.
func (l *Ledger) Misses(event int, kind string) (by []time.Duration) {
	a := &l.Steps[event]
	for _, s := range l.sent {
		switch {
		case !a.from.Has(s.from) || !a.to.Has(s.to) || kind != "" && s.kind != kind:
		case s.at < a.at:
			by = append(by[:0], s.at-a.at)
		case s.at > a.at:
			return append(by, s.at-a.at)
		}
	}
	return by
}

// SendsAfter returns the next few times at which messages were sent, after each of some ascending times.
func (l *Ledger) SendsAfter(times []time.Duration) (sends []time.Duration) {
	const few = 4
	left := 0
	for i, s := range l.sent {
		for ; len(times) > 0 && times[0] < s.at; times = times[1:] {
			left = few
		}
		if left > 0 && (i == 0 || l.sent[i-1].at < s.at) {
			sends = append(sends, s.at)
			left--
		}
	}
	return sends
}

// Visited reports whether some node has visited a state, in a run that has triggers.
func (l *Ledger) Visited(s *states.State) bool { return s.Index < len(l.visited) && l.visited[s.Index] }

func (l *Ledger) noteVisit(s *states.State) {
	if !l.on {
		return
	}
	for len(l.visited) <= s.Index {
		l.visited = append(l.visited, false)
	}
	l.visited[s.Index] = true
}

// achievement returns that of the current step. It is nil without a ledger, during a cue, and after the last step.
func (w *World) achievement() *Achievement {
	if !w.Ledger.on || w.watch.waits || w.watch.ended {
		return nil
	}
	return &w.Ledger.Steps[w.Tally.Events-1]
}

// noteStep comes before a step acts.
func (w *World) noteStep(s *step.Step) {
	a := w.achievement()
	if a == nil {
		return
	}
	a.at = w.network.clock
	a.from = s.Nodes
	a.to = s.To
	if s.Needs(w.spec.Nodes) != 0 && w.Tally.Conclusive() {
		a.Effects |= scenario.FollowedWork
	}
	if s.Needs(w.spec.Nodes) == step.Partitions {
		w.noteCut(a, s.Nodes, s.To)
	}
	if s.Verb == step.Partition {
		w.noteCut(a, s.To, s.Nodes)
	}
}

func (w *World) noteCut(a *Achievement, senders, receivers step.Set) {
	for from := range senders.Each {
		for to := range (receivers &^ step.Only(from)).Each {
			w.Ledger.cutBy[from][to] = a
			if w.network.links.Waiting(from, to) > 0 {
				a.Effects |= scenario.WasFelt
			}
		}
	}
}

// noteMessage notes that the current step acts on a message.
func (w *World) noteMessage(message any) {
	if a := w.achievement(); a != nil {
		a.Met = appendNew(a.Met, w.kinds.of(message))
	}
}

// noteCall notes that a node is about to send a message, or to write or sync a *File. It returns the name of that
// object, or "" without a ledger.
func (w *World) noteCall(object any) (name string) {
	l := &w.Ledger
	if !l.on {
		return ""
	}
	if f, isFile := object.(*File); isFile {
		name = f.name
	} else {
		name = w.kinds.of(object)
	}
	if name != "" && len(l.Names) < maxKinds {
		l.Names = appendNew(l.Names, name)
	}
	l.acts++
	return name
}

func (w *World) noteSend(from, to int, message any) {
	l := &w.Ledger
	if !l.on {
		return
	}
	if len(l.sent) < maxSendings {
		l.sent = append(l.sent, sending{w.network.clock, from, to, w.kinds.of(message)})
	}
	if a := l.cutBy[from][to]; a != nil && w.network.held[from].Has(to) {
		a.Effects |= scenario.WasFelt
	}
}

// activity grows whenever a node does something that the world can see.
func (w *World) activity() int { return w.Ledger.acts + w.Tally.Decisions }

// noteRequests comes at the end of a run, because a response may come at any time. A node need not respond at all, so
// it also counts as ready if a request has made it do something.
func (w *World) noteRequests() {
	for _, r := range w.clients.requests {
		switch a := r.step; {
		case a == nil:
		case r.outcome == answered:
			a.Effects |= scenario.WasReady | scenario.Succeeded
		case r.outcome == rejected:
			a.Rejected = true
		case r.hasActed:
			a.Effects |= scenario.WasReady
		}
	}
}
