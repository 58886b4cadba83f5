package repro

import (
	"slices"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file edits the triggers of a scenario of nodes. They say why the run fails, and still come after a timeout has
// changed. So no edit replaces a trigger by a time.

// triggerSeeds is how many other seeds a wider trigger gets, because another node may come first.
const triggerSeeds = 10

// guardSeeds is how many other seeds keepsRate tries.
const guardSeeds = 24

// keepsRate reports whether a candidate fails with at least half as many other seeds as any result has. Otherwise a
// lucky seed could take the place of a trigger. A long scenario is not measured, since it fails only with its own seed.
func (k *nodeShrinker) keepsRate(c *scenario.Scenario) bool {
	if k.played == nil || k.slowSeeds || len(k.best.Scenario.States()) == 0 || len(c.Steps) > mostEdited {
		return true
	}
	hits := 0
	for n := range guardSeeds {
		o := k.lab.One(lab.Variant{Scenario: lab.Trial.Of(c, n)})
		if Fatal(o.Fault) {
			k.slowSeeds = true
			return true
		}
		if k.lab.Same(o) {
			hits++
		}
	}
	k.mostHits = max(k.mostHits, hits)
	return hits >= k.mostHits/2
}

// widerTriggers returns scenarios in which the trigger of step i says less.
func widerTriggers(s *scenario.Scenario, i int) []*scenario.Scenario {
	if s.Steps[i].When == nil {
		return nil
	}
	return changes(s, i,
		func(s *scenario.Step) { s.When.On = scenario.Target{} },
		func(s *scenario.Step) { s.When.Nth = 1 },
		func(s *scenario.Step) { s.When.Nth = max(s.When.Nth-1, 1) },
	)
}

// widenTriggers drops the nodes and the counts that triggers do not need. That comes before any removal, which may
// change the node that comes.
func (k *nodeShrinker) widenTriggers() {
	k.lab.Doing = "simplifying triggers"
	for i := range k.best.Scenario.Steps {
		k.tryFirst(widerTriggers(k.best.Scenario, i))
	}
}

// plainerTriggers returns scenarios with a plainer trigger in step i.
func plainerTriggers(s *scenario.Scenario, i int) (all []*scenario.Scenario) {
	step := s.Steps[i]
	if step.When == nil {
		return nil
	}
	if step.Verb == scenario.Wait && i+1 < len(s.Steps) && s.Steps[i+1].AtOnce {
		all = append(all, edit.Steps(withoutStep(s, i+1), func(folded *scenario.Step) { folded.Action = s.Steps[i+1].Action }, i))
	}
	for _, c := range widerTriggers(s, i) {
		all = append(all, withSeeds(c, triggerSeeds)...)
	}
	return append(all, changes(s, i, func(s *scenario.Step) { s.Action = waitPart(0).Action })...)
}

// dropNeedlessTriggers drops each trigger whose step fails as well without any cue, and else the value of an event.
// It comes last, when the waits that could stand in for a trigger are gone.
func (k *nodeShrinker) dropNeedlessTriggers() {
	k.lab.Doing = "simplifying triggers"
	for i := len(k.parts()) - 1; i >= 0; i-- {
		parts := k.parts()
		if i >= len(parts) || !parts[i].hasTrigger() || followsTime(parts[:i]) {
			continue
		}
		parts[i].When = nil
		setWait(&parts[i].Step, 0)
		k.tryParts(parts)
	}
	for i, step := range k.best.Scenario.Steps {
		if step.When != nil && step.When.Nth <= 1 && k.isEvent(step.When) {
			k.tryFirst(changes(k.best.Scenario, i, func(s *scenario.Step) { s.When.Value = "" }))
		}
	}
}

// isEvent reports whether the name of a trigger says what has happened. A state, point or cross always has some value,
// so "when role" would say nothing.
func (k *nodeShrinker) isEvent(t *scenario.Trigger) bool {
	return !t.Becomes && slices.ContainsFunc(k.Annotations, func(a ijon.Annotation) bool {
		return a.StateName() == t.Name && a.Verb != ijon.VerbState
	})
}

// followsTime reports whether a step without a cue would follow a time, if it came after some parts.
func followsTime(before []part) bool { return len(before) > 0 && isWait(before[len(before)-1].Step) }
