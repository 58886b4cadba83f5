//go:build go1.27

package course

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Write returns the scenario of a course that has run with a setup. A course has separate steps for a cue, such as
// "after 1s:", and for its action, such as "kill a". The scenario joins them in one step, and adds up adjacent waits.
func (c *Course) Write(setup *Setup) (*scenario.Scenario, *Plan) {
	p := new(Plan)
	for event, s := range c.Steps {
		if s.Verb == nemesis.Nothing || s.lacksLink() {
			continue
		}
		if s.IsCue() {
			p.addCue(event, s, setup)
		} else {
			p.addAction(event, s, setup)
		}
	}
	away := c.Away.target(noOtherEnd, setup.Nodes)
	return &scenario.Scenario{
		Engine: scenario.ForNodes, Seed: c.Seed, Work: c.Pace.Work, Preempt: c.Pace.Preempt, Everywhere: c.Pace.Everywhere,
		Set: setup.Choices(), Without: away, Steps: p.Steps,
	}, p
}

// cueWithoutAction returns the last step if it has no action yet, or else nil.
func (p *Plan) cueWithoutAction() *scenario.Step {
	if n := len(p.Steps); n > 0 && p.Steps[n-1].Verb == scenario.Wait {
		return &p.Steps[n-1]
	}
	return nil
}

// addCue begins a step of the scenario with a wait or a trigger. Event is the index of s in the course.
func (p *Plan) addCue(event int, s Step, setup *Setup) {
	last := p.cueWithoutAction()
	followsWait := last != nil && last.When == nil
	if followsWait && s.Verb == nemesis.Wait && last.At+s.Time <= scenario.MaxDuration {
		last.At += s.Time
		p.Parts[len(p.Parts)-1].Waits = last.At
		return
	}
	written := scenario.Step{Verb: scenario.Wait, For: scenario.Open}
	if s.Verb == nemesis.When {
		written.When = s.trigger(setup)
	} else {
		written.At = s.Time
		written.Relative = true
	}
	p.Parts = append(p.Parts, Part{Step: len(p.Steps), Event: event, IsCue: true, Waits: written.At})
	p.Steps = append(p.Steps, written)
}

// addAction gives the latest cue its action, or else adds a step without a cue.
func (p *Plan) addAction(event int, s Step, setup *Setup) {
	last := p.cueWithoutAction()
	followsTrigger := last != nil && last.When != nil
	// "when ...: kill it" means a crash at the visit, so a later crash of that node needs a line of its own.
	actsAfterTask := s.Verb.Is(nemesis.Interrupts) && s.NodesAre == It && !s.AtVisit
	if last == nil || (followsTrigger && actsAfterTask) {
		p.Steps = append(p.Steps, scenario.Step{Relative: true, AtOnce: true})
	}
	p.Steps[len(p.Steps)-1].Action = s.Action(setup)
	p.Parts = append(p.Parts, Part{Step: len(p.Steps) - 1, Event: event})
}

// State returns what the trigger waits for, as a scenario has it.
func (t Trigger) State() scenario.State {
	if t.InCode {
		return scenario.State{Kind: scenario.Code, Name: t.Name}
	}
	return scenario.State{Name: t.Name, Value: t.Value}
}

func (s Step) trigger(setup *Setup) *scenario.Trigger {
	t := s.Trigger
	written := &scenario.Trigger{State: t.State(), Nth: t.Nth}
	written.Becomes = t.Becomes && t.Value != "" // the word "becomes" needs a value
	isOnAnyNode := s.NodesAre == Named && s.Nodes == AllOf(setup.Nodes)
	if !isOnAnyNode {
		written.On = s.NodesAre.target(s.Nodes, noOtherEnd, setup.Nodes)
	}
	return written
}

// Action returns the step as the action of a scenario. It names every argument of an operation, so that the scenario
// keeps its meaning if the harness changes an argument's default.
func (s Step) Action(setup *Setup) scenario.Action {
	a := scenario.Action{
		Verb:       scenario.VerbOf(s.Verb),
		Target:     s.NodesAre.target(s.Nodes, s.To, setup.Nodes),
		Other:      s.ToAre.target(s.To, s.Nodes, setup.Nodes),
		Name:       s.Callback,
		By:         s.Time + s.By, // no verb has both
		Everything: s.All && s.Kind == "",
		Every:      s.Kind,
		Met:        s.Meets,
		For:        scenario.Open, // no duration
	}
	if s.Ends {
		a.For = s.For
	}
	if s.Lie != nil {
		a.Lie = *s.Lie
	}
	switch s.Verb {
	case nemesis.Kill:
		s.Crash.write(&a)
	case nemesis.Do:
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
	if c.Loses != LosesAll || c.File != "" {
		a.Losing = lossWords[c.Loses]
		a.LosingOf = c.File
	}
	if c.Restart {
		a.For = 0 // "kill a for 0s"
	}
}

// noOtherEnd is the argument of target for nodes that are not one end of a link.
const noOtherEnd Set = 0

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

// target returns the set as a scenario of n nodes writes it: as "all", as "peers" or by names. For a step on links,
// otherEnd has the nodes at their other end. For other steps it is noOtherEnd.
func (s Set) target(otherEnd Set, n int) scenario.Target {
	several := s.Len() > 1 // a single node keeps its name
	arePeersOfOneNode := otherEnd.Len() == 1 && s == AllOf(n)&^otherEnd
	switch {
	case s == 0:
		return scenario.Target{}
	case several && s == AllOf(n):
		return scenario.Target{Kind: scenario.All}
	case several && arePeersOfOneNode:
		return scenario.Target{Kind: scenario.Peers}
	}
	return scenario.Machines(strings.Fields(s.String())...)
}
