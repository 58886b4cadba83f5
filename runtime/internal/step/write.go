//go:build go1.26

package step

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// Write returns the scenario of a course that has run with a setup. Adjacent waits become one cue.
func (c *Course) Write(setup *Setup) (*scenario.Scenario, *Plan) {
	p := new(Plan)
	for event, s := range c.Steps {
		switch {
		case s.Verb == Nothing || s.lacksLink():
		case s.IsCue():
			p.addCue(event, s, setup)
		default:
			p.addAction(event, s, setup)
		}
	}
	return &scenario.Scenario{OfNodes: true, Seed: c.Seed, Set: setup.Choices(), Without: c.Away.target(0, setup.Nodes), Steps: p.Steps}, p
}

// bareCue returns the last step if it has no action yet, or else nil.
func (p *Plan) bareCue() *scenario.Step {
	if n := len(p.Steps); n > 0 && p.Steps[n-1].Verb == scenario.Wait {
		return &p.Steps[n-1]
	}
	return nil
}

func (p *Plan) addCue(event int, s Step, setup *Setup) {
	if last := p.bareCue(); last != nil && last.When == nil && s.Verb == Wait && last.At+s.Time <= scenario.MaxDuration {
		last.At += s.Time
		p.Parts[len(p.Parts)-1].Waits = last.At
		return
	}
	written := scenario.Step{Action: scenario.Action{Verb: scenario.Wait, For: scenario.Open}}
	if s.Verb == When {
		written.When = s.trigger(setup)
	} else {
		written.At = s.Time
		written.Relative = true
	}
	p.Parts = append(p.Parts, Part{Step: len(p.Steps), Event: event, IsCue: true, Waits: written.At})
	p.Steps = append(p.Steps, written)
}

func (p *Plan) addAction(event int, s Step, setup *Setup) {
	crashesAfterTask := s.Verb == Kill && s.NodesAre == It && !s.AtVisit // in a trigger's step it would come sooner
	if last := p.bareCue(); last == nil || last.When != nil && crashesAfterTask {
		p.Steps = append(p.Steps, scenario.Step{Relative: true, AtOnce: true})
	}
	p.Steps[len(p.Steps)-1].Action = s.Action(setup)
	p.Parts = append(p.Parts, Part{Step: len(p.Steps) - 1, Event: event})
}

func (s Step) trigger(setup *Setup) *scenario.Trigger {
	t := s.Trigger
	written := &scenario.Trigger{State: scenario.State{Name: t.Name, Value: t.Value}, Becomes: t.Becomes && t.Value != "", Nth: t.Nth}
	if s.NodesAre != Named || s.Nodes != AllOf(setup.Nodes) {
		written.On = s.NodesAre.target(s.Nodes, 0, setup.Nodes)
	}
	return written
}

// Action returns the step as a scenario has it. It names every argument, so that a new first value changes nothing.
func (s Step) Action(setup *Setup) scenario.Action {
	a := scenario.Action{
		Verb:       verbs[s.Verb],
		Target:     s.NodesAre.target(s.Nodes, s.To, setup.Nodes),
		Other:      s.ToAre.target(s.To, s.Nodes, setup.Nodes),
		By:         s.Time,
		Everything: s.All && s.Kind == "",
		Every:      s.Kind,
		Met:        s.Meets,
		For:        scenario.Open,
	}
	if s.Ends {
		a.For = s.For
	}
	switch s.Verb {
	case Kill:
		s.Crash.write(&a)
	case Do:
		op := setup.Ops[s.Op]
		a.Name = op.Name
		for i, arg := range op.Args {
			a.Args = append(a.Args, scenario.Choice{Name: arg.Name, Value: arg.Text(op.Value(s.Args, i))})
		}
	}
	return a
}

func (c Crash) write(a *scenario.Action) {
	a.Before = scenario.Call{Name: c.Before.String(), Nth: c.Nth}
	if c.Loses != LosesNothing {
		a.Verb = scenario.PowerCut
	}
	if c.Loses == LosesTail {
		a.Losing = losingTail
	}
	if c.Restart {
		a.For = 0
	}
}

// target is like [Set.target] for nodes that may have a role.
func (r Role) target(named, otherEnd Set, n int) scenario.Target {
	switch r {
	case It:
		return scenario.Target{Kind: scenario.It}
	case Peers:
		return scenario.Target{Kind: scenario.Peers}
	}
	return named.target(otherEnd, n)
}

// target returns the set as a scenario of n nodes writes it. The other end is 0 unless the set is one end of links.
func (s Set) target(otherEnd Set, n int) scenario.Target {
	switch several := s.Len() > 1; {
	case s == 0:
		return scenario.Target{}
	case several && s == AllOf(n):
		return scenario.Target{Kind: scenario.All}
	case several && otherEnd.Len() == 1 && s == AllOf(n)&^otherEnd:
		return scenario.Target{Kind: scenario.Peers}
	}
	return scenario.Machines(strings.Fields(s.String())...)
}
