//go:build go1.27

package course

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file converts the action of a scenario to a step. It looks up the names of nodes, operations and arguments.

// Names returns the names of the first n nodes.
func Names(n int) []string { return strings.Fields(AllOf(n).String()) }

func (r *reader) stepOf(a *scenario.Action) Step {
	s := Step{Verb: a.Verb.Nemesis(), All: a.Everything, Kind: a.Every}
	r.setTargets(&s, a)
	switch {
	case s.Verb == nemesis.Kill:
		s.Crash = r.crash(a)
	case a.Verb.TakesMessages() && !a.Everything:
		s.Meets = a.Met
	case s.Verb == nemesis.Do:
		r.setOperation(&s, a)
	case s.Verb == nemesis.Stall || s.Verb == nemesis.Fail:
		s.Callback = a.Name
	case s.Verb == nemesis.Delay || s.Verb == nemesis.SlowDisk:
		s.By = r.amount(a)
	case s.Verb == nemesis.Advance:
		s.Time = r.amount(a)
	case s.Verb.IsLie():
		r.setLie(&s, a)
		return s
	}
	turnedOff := s.Needs(r.setup.Nodes) &^ r.setup.Faults
	if turnedOff != 0 {
		r.failStep("%q needs nodes.%s, which the harness has turned off (delete the step, or put that fault into c.Faults)", a, turnedOff.Name())
	}
	return s
}

func (r *reader) setLie(s *Step, a *scenario.Action) {
	s.Lie = &a.Lie
	kind := s.Needs(r.setup.Nodes)
	switch {
	case !r.setup.HasLiars:
		r.failStep("%q is a lie, and the harness has no liars (delete the step, or write c.Liars = 1)", a)
	case r.setup.Faults&kind == 0:
		r.failStep("%q needs nodes.%s, which the harness has turned off (delete the step, or put that lie into c.Lies)", a, kind.Name())
	case s.Verb == nemesis.Impersonate:
		r.nodes(scenario.Target{Pos: a.Target.Pos, Names: []string{a.Lie.As}})
	}
}

// amount returns the time after "by".
func (r *reader) amount(a *scenario.Action) time.Duration {
	if a.By == 0 {
		r.failStep("no time passes (write, for example: %v %v by %v)", a.Verb, a.Target, r.setup.Timeout)
	}
	return r.duration(a.By)
}

func (r *reader) setTargets(s *Step, a *scenario.Action) {
	s.Nodes, s.NodesAre = r.target(a.Target, a.Other)
	s.To, s.ToAre = r.target(a.Other, a.Target)
	if s.lacksLink() {
		r.fail(a.Other.Pos, "%q has no link between two nodes (name different nodes at its ends)", a)
	}
}

// target returns the nodes of a target, or their role if a trigger selects them during the run. The meaning of "peers"
// depends on the other end of the link. In "partition a from peers" it is all nodes but a. In "partition it from peers"
// it is the role Peers.
func (r *reader) target(t, otherEnd scenario.Target) (Set, Role) {
	switch {
	case t.Kind == scenario.It:
		return 0, It
	case t.Kind != scenario.Peers:
		return r.nodes(t), Named
	case otherEnd.Kind != scenario.Named && r.triggered:
		return 0, Peers
	}
	return AllOf(r.setup.Nodes) &^ r.nodes(otherEnd), Named
}

// nodes returns the nodes of a target other than "it" and "peers".
func (r *reader) nodes(t scenario.Target) (nodes Set) {
	if t.Kind == scenario.All {
		return AllOf(r.setup.Nodes)
	}
	for _, name := range t.Names {
		node := slices.Index(r.names, name)
		if node < 0 {
			r.fail(t.Pos, "no node %q (%s)", name, refusal.Listed("with these settings the harness has", r.names))
			return 0
		}
		nodes |= Only(node)
	}
	return nodes
}

func (r *reader) crash(a *scenario.Action) Crash {
	c := Crash{Restart: a.For == 0, Nth: a.Before.Nth, File: a.LosingOf}
	for _, call := range []Call{Send, Sync, Write} {
		if call.String() == a.Before.Name {
			c.Before = call
		}
	}
	switch {
	case a.Verb == scenario.Kill:
		c.Loses = LosesNothing
	case a.Losing != "":
		c.Loses = Loss(slices.Index(lossWords[:], a.Losing))
	}
	if c.Nth > MaxNth {
		r.failStep("a crash can wait for at most %d calls (move the step closer to the call)", MaxNth)
	}
	return c
}

// setOperation sets s.Op and s.Args. An argument that the step leaves out has its first value.
func (r *reader) setOperation(s *Step, a *scenario.Action) {
	s.Op = r.setup.OpNamed(a.Name)
	switch {
	case s.Op < 0 && slices.Contains(r.Ops, a.Name):
		r.failStep("the harness has the operation %q only with other settings (add the line set that it needs)", a.Name)
		return
	case s.Op < 0:
		r.failStep("no operation %q (%s; c.Op adds one)", a.Name, refusal.Choices(a.Name, "the harness has", r.Ops))
		return
	}
	op := r.setup.Ops[s.Op]
	var names []string
	for _, arg := range op.Args {
		names = append(names, arg.Name)
	}
	values := make([]int, len(op.Args))
	for _, given := range a.Args {
		i := slices.Index(names, given.Name)
		if i < 0 {
			r.fail(given.Pos, "%s has no argument %q (%s)", op.Name, given.Name, refusal.Choices(given.Name, "it has", names))
			return
		}
		values[i] = r.value(op.Args[i], given)
	}
	s.Args = op.Combine(values)
}

// value returns the index of an argument's value.
func (r *reader) value(arg Arg, given scenario.Choice) int {
	names := arg.Names
	if arg.IsNode {
		names = r.names
	}
	if names != nil {
		i := slices.Index(names, given.Value)
		if i < 0 {
			r.fail(given.Pos, "%s has no value %q (%s)", arg.Name, given.Value, refusal.Choices(given.Value, "it has", names))
		}
		return i
	}
	most := arg.Least + arg.Count - 1
	n, err := strconv.Atoi(given.Value)
	if err != nil || n < arg.Least || n > most {
		r.fail(given.Pos, "%s has no value %q (write a number from %d to %d)", arg.Name, given.Value, arg.Least, most)
	}
	return n - arg.Least
}
