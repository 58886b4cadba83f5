package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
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
	took    time.Duration     // how long the part has waited
	idle    bool              // the action has had no effect
}

func waitPart(d time.Duration) part {
	return part{At: d, Relative: true, Action: edit.Wait, took: d}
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
	var latest *scenario.Trigger
	var it string // the node on which the latest trigger has come
	for i, step := range steps {
		isMissed := false
		var took time.Duration
		if step.When != nil && played != nil {
			it = played.Came[i]
			isMissed = it == ""
		}
		comesTooLate := played != nil && played.Lasted > 0 && played.Acted[i] > played.Lasted
		if comesTooLate { // the run has failed during this wait; the margin is for other seeds
			used := step.At - (played.Acted[i] - played.Lasted)
			step.At = min(step.At, (2*used + played.NodesTimeout).Truncate(time.Millisecond))
		}
		switch {
		case isMissed:
			parts = append(parts, waitPart(repro.TimeOfCue(played, i)))
			step.When = nil
		case step.When != nil:
			latest = step.When
			if played != nil {
				took = repro.TimeOfCue(played, i)
			}
		case step.At > 0:
			parts = append(parts, waitPart(step.At))
		}
		if step.When == nil { // its wait is now a part of its own
			edit.SetWait(&step, 0)
		}
		// After a trigger that has not come, an action on "it" has had no node to act on.
		lacksNode := played != nil && it == "" && edit.UsesIt(step.Action)
		if !step.IsWait() && !lacksNode && !comesTooLate {
			parts = append(parts, part{Step: step, trigger: latest, it: it, took: took, idle: idle[i] && !isMissed})
		}
	}
	return parts
}

// interruptsIt reports whether an action would begin in the middle of a node's task if its step had a trigger.
func interruptsIt(a scenario.Action) bool {
	return a.Target.Kind == scenario.It && interrupts(a.Verb)
}

func interrupts(v scenario.Verb) bool {
	return v == scenario.Kill || v == scenario.PowerCut || v == scenario.Stall || v == scenario.Fail || v == scenario.Delay
}

// withParts returns s with steps that are made of parts. If a trigger was removed, the parts that depended on it name
// their node. A cue without an action is merged with the next part, if that means the same.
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
		followsWait := last >= 0 && c.Steps[last].IsWait()
		if followsWait && p.When == nil {
			edit.SetWait(&p.Step, c.Steps[last].At+p.At)
			c.Steps = c.Steps[:last]
		}
		followsBareTrigger := last >= 0 && !followsWait && c.Steps[last].Verb == scenario.Wait
		if followsBareTrigger && p.When == nil && !p.Step.IsWait() && !interruptsIt(p.Action) {
			c.Steps[last].Action = p.Action
			continue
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
	if p.hasTrigger() && interrupts(p.Verb) { // with "it", the fault would begin in the middle of the node's task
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

func (p part) withoutAction() part {
	p.Action = edit.Wait
	return p
}

// split returns parts in which each trigger is apart from its action, where [withParts] joins the two again.
func split(parts []part) (pieces []part) {
	for _, p := range parts {
		if p.hasTrigger() && p.Verb != scenario.Wait && !interruptsIt(p.Action) {
			pieces = append(pieces, p.withoutAction())
			p.When = nil
			p.took = 0
			edit.SetWait(&p.Step, 0)
		}
		pieces = append(pieces, p)
	}
	return pieces
}
