//go:build go1.26

package step

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A Vocabulary has the names of all settings and operations that a harness can declare. Their order defines the byte
// inputs: each setting has one byte of the header, and each operation has one kind of event.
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

// Decode returns the step of an event. Its verb is Nothing if the harness does not allow the step, or if the event
// selects no link on which the step could act.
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
	isTurnedOff := needs&^setup.Faults != 0
	if isTurnedOff || hasNoLink || cutsItself {
		return Step{}
	}
	return s
}

// decodeCall returns the call of an operation. Byte A selects the node, and B and C select the arguments.
func (v *Vocabulary) decodeCall(e sim.Event, setup *Setup) Step {
	op := setup.OpNamed(v.Ops[e.Kind-len(kinds)])
	if op < 0 {
		return Step{}
	}
	args := (int(e.B) | int(e.C)<<8) % setup.Ops[op].Combinations()
	return Step{Verb: Do, Nodes: Only(int(e.A) % setup.Nodes), Op: op, Args: args}
}
