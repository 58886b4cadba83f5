//go:build go1.27

package course

import (
	"cmp"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Vocabulary has the names of all settings and operations that a harness can declare. Their order defines the byte
// inputs: each setting has one byte of the header, and each operation has one kind of event.
type Vocabulary struct {
	Settings []string
	Ops      []string
}

// firstOpKind is the kind of event that calls Vocabulary.Ops[0]. The other operations follow it in order. A lower kind
// is an index into kinds, the table of the events that every harness has.
const firstOpKind = len(kinds)

// Layout returns that of the harness's inputs, without the number of nodes.
func (v *Vocabulary) Layout() probe.Layout {
	f := probe.Layout{Header: seedBytes + v.headerSize(), Record: eventBytes}
	for _, k := range kinds {
		f.Kinds = append(f.Kinds, probe.Kind{Name: k.name, Weight: k.weight, Fields: k.shape.fields()})
	}
	// The operations share opsWeight, so that they do not crowd out other events. One share stays unused: a single
	// operation gets half of opsWeight, and two operations get a third each.
	shares := len(v.Ops) + 1
	weight := max(opsWeight/shares, leastOpWeight)
	for _, name := range v.Ops {
		f.Kinds = append(f.Kinds, probe.Kind{Name: "do " + name, Weight: weight, Fields: oneNode.fields()})
	}
	return f
}

// VerbOf returns the verb of a kind of event.
func VerbOf(kind int) nemesis.Verb {
	if kind >= firstOpKind {
		return nemesis.Do
	}
	return kinds[kind].verb
}

// Decode returns the step of an event. Its verb is Nothing if the harness does not allow the step, or if the event
// selects no link on which the step could act.
//
// The event's bytes A and B select the nodes or links. Byte C is the verb's parameter: how long the step lasts, whether
// it takes all messages, or how a node crashes. A crash needs no second node, so it uses B as a parameter too.
func (v *Vocabulary) Decode(e Event, setup *Setup) Step {
	if e.Kind >= firstOpKind {
		return v.decodeCall(e, setup)
	}
	nodeCount := setup.Nodes
	k := &kinds[e.Kind]
	s := Step{Verb: k.verb}
	s.Nodes, s.To = k.shape.selects(e.A, e.B, nodeCount)
	switch k.verb {
	case nemesis.Wait, nemesis.Advance:
		s.Time = duration(e.C, setup.Timeout)
	case nemesis.Deliver, nemesis.Lose:
		s.All = e.C%2 == 1
	case nemesis.Kill:
		s.Crash = crash(e.B, e.C)
	}
	fault := s.Needs(nodeCount) // a single fault, or 0 if the step is always allowed
	hasNoLink := k.shape.hasLinks() && (s.Nodes == 0 || s.To == 0)
	cutsItself := fault == nemesis.Partitions && s.Nodes == s.To
	isTurnedOff := fault != 0 && setup.Faults&fault == 0
	if isTurnedOff || hasNoLink || cutsItself {
		return Step{}
	}
	return s
}

// decodeCall returns the call of an operation. Byte A selects the node, and B and C select the arguments.
func (v *Vocabulary) decodeCall(e Event, setup *Setup) Step {
	op := setup.OpNamed(v.Ops[e.Kind-firstOpKind])
	if op < 0 {
		return Step{}
	}
	args := (int(e.B) | int(e.C)<<8) % setup.Ops[op].Combinations()
	callees := cmp.Or(setup.Ops[op].On, AllOf(setup.Nodes))
	return Step{Verb: nemesis.Do, Nodes: callees.Nth(int(e.A)), Op: op, Args: args}
}
