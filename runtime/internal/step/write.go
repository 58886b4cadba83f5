//go:build go1.26

package step

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// Write returns the plan of some events. Adjacent waits become the cue of the next step.
func (v *Vocabulary) Write(events []sim.Event, setup *Setup) *Plan {
	p := &Plan{Events: events}
	var cue Part
	for i, e := range events {
		switch s := v.Decode(e, setup); {
		case s.Verb == Nothing || s.isLoop():
		case s.Verb == Wait:
			if cue.Waits+s.Time > scenario.MaxDuration {
				p.addStep(&cue, onlyWait)
			}
			if cue.Waits == 0 {
				cue.From = i
			}
			cue.To = i + 1
			cue.Waits += s.Time
		default:
			action := s.action(setup)
			p.addStep(&cue, action)
			p.Parts = append(p.Parts, Part{Step: len(p.Steps) - 1, From: i, To: i + 1, Action: action})
		}
	}
	if cue.Waits > 0 {
		p.addStep(&cue, onlyWait)
	}
	return p
}

var onlyWait = scenario.Action{Verb: scenario.Wait, For: scenario.Open}

// addStep adds a step with a cue, and empties the cue.
func (p *Plan) addStep(cue *Part, action scenario.Action) {
	if cue.Waits > 0 {
		cue.Step = len(p.Steps)
		p.Parts = append(p.Parts, *cue)
	}
	p.Steps = append(p.Steps, scenario.Step{At: cue.Waits, Relative: true, AtOnce: cue.Waits == 0, Action: action})
	*cue = Part{}
}

// action returns the step as a scenario has it. It names every argument, so that a new first value changes nothing.
func (s Step) action(setup *Setup) scenario.Action {
	a := scenario.Action{
		Verb:       verbs[s.Verb],
		Target:     s.Nodes.Target(s.To, setup.Nodes),
		Other:      s.To.Target(s.Nodes, setup.Nodes),
		By:         s.Time,
		Everything: s.All,
		For:        scenario.Open,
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

// Target returns the set as a scenario of n nodes writes it. The other end is 0 unless the set is one end of links.
func (s Set) Target(otherEnd Set, n int) scenario.Target {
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
