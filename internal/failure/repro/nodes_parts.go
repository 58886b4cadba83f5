package repro

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A part is the unit that shrinking removes from a scenario of nodes. A timed step is two parts, a wait and an action,
// so that the action can be removed while later steps keep their times. A step with a trigger is a single part, so
// that its action never comes to depend on a time instead.
//
// In a step, "it" means the node on which the latest trigger has come.
type part struct {
	scenario.Step
	trigger *scenario.Trigger // the latest trigger, in this part or before it
	it      string            // the node on which that trigger has come, or "" if that is not known
	idle    bool              // the action has had no effect
}

func waitPart(d time.Duration) part {
	return part{Step: scenario.Step{At: d, Relative: true, Action: scenario.Action{Verb: scenario.Wait, For: scenario.Open}}}
}

// partsOf returns the parts of a scenario, as far as its run got. A trigger that did not come has only let time pass,
// and becomes a wait. Played is nil if the run has ended its process.
func partsOf(s *scenario.Scenario, played *wire.Played) (parts []part) {
	steps := s.WithRelativeCues().Steps
	idle := map[int]bool{}
	if played != nil {
		steps = steps[:len(played.Acted)]
		for _, i := range played.Idle {
			idle[i.Step] = true
		}
	}
	var p part // p.trigger and p.it carry over to the next step
	for i, step := range steps {
		p.Step = step
		p.idle = idle[i]
		switch {
		case step.When == nil:
			if step.At > 0 {
				parts = append(parts, waitPart(step.At))
			}
			setWait(&p.Step, 0)
		case played == nil:
			p.trigger = step.When
		case played.Came[i] == "": // the trigger has not come
			parts = append(parts, waitPart(timeOfCue(played, i)))
			p.it = ""
			p.idle = false
			p.When = nil
			setWait(&p.Step, 0)
		default:
			p.trigger = step.When
			p.it = played.Came[i]
		}
		lacksIt := played != nil && p.it == "" && usesIt(step.Action)
		if !isWait(p.Step) && !lacksIt {
			parts = append(parts, p)
		}
	}
	return parts
}

// usesIt reports whether the nodes of an action depend on the latest trigger.
func usesIt(a scenario.Action) bool {
	has := func(k scenario.TargetKind) bool { return a.Target.Kind == k || a.Other.Kind == k }
	return has(scenario.It) || (has(scenario.Peers) && !has(scenario.Named))
}

// timeOfCue returns how long step i has waited in a run, rounded up to a millisecond.
func timeOfCue(played *wire.Played, i int) time.Duration {
	d := played.Acted[i]
	if i > 0 {
		d -= played.Acted[i-1]
	}
	return (d + time.Millisecond - 1).Truncate(time.Millisecond)
}

// withParts returns s with steps that are made of parts. If a trigger was removed, the parts that depended on it name
// their node. A wait is merged into the next part, unless that part has a trigger.
func withParts(s *scenario.Scenario, parts []part) *scenario.Scenario {
	c := *s
	c.Steps = make([]scenario.Step, 0, len(parts))
	var latest *scenario.Trigger
	for _, p := range parts {
		if p.When != nil {
			latest = p.When
		}
		if p.trigger != latest {
			p = p.withName()
		}
		last := len(c.Steps) - 1
		followsWait := last >= 0 && isWait(c.Steps[last])
		if followsWait && p.When == nil {
			setWait(&p.Step, c.Steps[last].At+p.At)
			c.Steps = c.Steps[:last]
		}
		c.Steps = append(c.Steps, p.Step)
	}
	return &c
}

// withName returns the part with the name of its trigger's node in place of "it".
func (p part) withName() part {
	for _, t := range []*scenario.Target{&p.Target, &p.Other} {
		if t.Kind == scenario.It && p.it != "" {
			*t = scenario.Machines(p.it)
		}
	}
	return p
}

// withIt is the inverse of withName. The run stays the same, but with another seed the part acts on the right node.
func (p part) withIt() part {
	if p.hasTrigger() && isCrash(p.Step) { // a crash of "it" would interrupt the node's task
		return p
	}
	for _, t := range []*scenario.Target{&p.Target, &p.Other} {
		if slices.Equal(t.Names, []string{p.it}) {
			*t = scenario.Target{Kind: scenario.It}
		}
	}
	return p
}

func (p part) hasTrigger() bool { return p.When != nil }
