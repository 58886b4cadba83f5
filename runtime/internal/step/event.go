//go:build go1.26

package step

import (
	"fmt"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A Vocabulary has the names that a harness declares with any of its settings. It gives each a place in the bytes.
type Vocabulary struct {
	Settings []string
	Ops      []string
}

// Format returns the layout of the harness's inputs.
func (v *Vocabulary) Format() *sim.Format {
	f := &sim.Format{Config: settingsAt + len(v.Settings)}
	for _, k := range kinds {
		f.Kinds = append(f.Kinds, ijon.Kind{Name: k.name, Weight: k.weight, Fields: k.shape.fields()})
	}
	for _, name := range v.Ops {
		weight := max(opsWeight/(len(v.Ops)+1), leastOpWeight)
		f.Kinds = append(f.Kinds, ijon.Kind{Name: "do " + name, Weight: weight, Fields: oneNode.fields()})
	}
	return f
}

// VerbOf returns the verb of a kind of event.
func VerbOf(kind int) Verb {
	if kind >= len(kinds) {
		return Do
	}
	return kinds[kind].verb
}

// Decode returns the step of an event.
func (v *Vocabulary) Decode(e sim.Event, setup *Setup) Step {
	if e.Kind >= len(kinds) {
		return v.decodeCall(e, setup)
	}
	k := &kinds[e.Kind]
	s := Step{Verb: k.verb}
	s.Nodes, s.To = k.shape.selects(e.A, e.B, setup.Nodes)
	switch k.verb {
	case Wait, Advance:
		s.Time = duration(e.C, setup.Timeout)
	case Deliver, Lose:
		s.All = e.C%2 == 1
	case Kill:
		s.Crash = crash(e.B, e.C)
	}
	needs := s.Needs(setup.Nodes)
	hasNoLink := k.shape.hasLinks() && (s.Nodes == 0 || s.To == 0)
	cutsItself := needs == Partitions && s.Nodes == s.To
	if needs&^setup.Faults != 0 || hasNoLink || cutsItself {
		return Step{}
	}
	return s
}

func (v *Vocabulary) decodeCall(e sim.Event, setup *Setup) Step {
	op := setup.OpNamed(v.Ops[e.Kind-len(kinds)])
	if op < 0 {
		return Step{}
	}
	args := (int(e.B) | int(e.C)<<8) % setup.Ops[op].Combinations()
	return Step{Verb: Do, Nodes: Only(int(e.A) % setup.Nodes), Op: op, Args: args}
}

// Encode appends the events of a step that the setup allows. A result of Decode takes one event. Another step is
// split into shorter times, single nodes or single links.
func (v *Vocabulary) Encode(events []sim.Event, s Step, setup *Setup) []sim.Event {
	if s.Verb == Nothing {
		return events
	}
	if s.Verb == Do && s.Nodes.Len() == 1 {
		kind := len(kinds) + slices.Index(v.Ops, setup.Ops[s.Op].Name)
		return append(events, sim.Event{Kind: kind, A: byte(s.Nodes.First()), B: byte(s.Args), C: byte(s.Args >> 8)})
	}
	for i, k := range kinds {
		a, b := k.shape.bytes(s.Nodes, s.To)
		if nodes, to := k.shape.selects(a, b, setup.Nodes); k.verb == s.Verb && nodes == s.Nodes && to == s.To {
			return withAmount(events, sim.Event{Kind: i, A: a, B: b}, s, setup)
		}
	}
	part := s
	switch {
	case s.Nodes.Len() > 1:
		for node := range s.Nodes.Each {
			part.Nodes = Only(node)
			events = v.Encode(events, part, setup)
		}
	case s.To.Len() > 1:
		for node := range s.To.Each {
			part.To = Only(node)
			events = v.Encode(events, part, setup)
		}
	}
	return events
}

// withAmount completes an event that selects the nodes of a step, and appends it as often as the step needs.
func withAmount(events []sim.Event, e sim.Event, s Step, setup *Setup) []sim.Event {
	switch {
	case s.Verb == Wait || s.Verb == Advance:
		left := s.Time
		for c := 255; c >= 0; c-- {
			e.C = byte(c)
			for d := duration(e.C, setup.Timeout); d <= left; left -= d {
				events = append(events, e)
			}
		}
		return events
	case s.Verb == Kill:
		e.B, e.C = crashBytes(s.Crash)
	case s.All:
		e.C = 1
	}
	return append(events, e)
}

func crashBytes(want Crash) (b, c byte) {
	for b := range byte(8 * MaxNth) {
		for c := range byte(16) {
			if crash(b, c) == want {
				return b, c
			}
		}
	}
	panic(fmt.Sprintf("step: no event has the crash %+v", want))
}
