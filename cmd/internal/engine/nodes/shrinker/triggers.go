package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file edits the triggers of a scenario of nodes. A trigger shows why the run fails, and unlike a time it still
// works after a timeout of the protocol has changed. So no edit replaces a trigger by a time.

// triggerSeeds is how many other seeds are tried with a wider trigger, which may come on another node first.
const triggerSeeds = 10

// guardSeeds is how many other seeds keepsRate tries.
const guardSeeds = 24

// keepsRate reports whether c fails with at least half as many seeds as the most reliable candidate so far. Without
// this test, a trigger could be removed just because one seed happens to fail without it.
//
// The test takes many runs, so a long scenario gets it only if there is a rate to lose.
func (k *shrinker) keepsRate(c *scenario.Scenario) bool {
	isLongAndLucky := len(c.Steps) > shortSteps && k.mostHits < guardSeeds/4
	return isLongAndLucky || k.measure(c)
}

// measure makes the test of keepsRate, and stops as soon as more seeds would tell nothing.
func (k *shrinker) measure(c *scenario.Scenario) (keeps bool) {
	hasTriggers := len(k.Best.States()) > 0
	if k.Best.Played == nil || k.slowSeeds || !hasTriggers {
		return true
	}
	needed := k.mostHits / 2
	hits := 0
	for n := range guardSeeds {
		canRise := k.mostHits < guardSeeds*3/4 && (hits > 0 || n < guardSeeds/3)
		isDecided := hits >= needed && !canRise || hits+guardSeeds-n < needed
		if isDecided {
			break
		}
		o := k.Lab.One(lab.Variant{Scenario: lab.Trial.Of(c, n)})
		if repro.Fatal(o.Ending) {
			k.slowSeeds = true
			return true
		}
		if k.Lab.Same(o) {
			hits++
		}
	}
	k.mostHits = max(k.mostHits, hits)
	return hits >= needed && k.Lab.Err() == nil
}

// widerTriggers returns scenarios in which the trigger of step i accepts any node, or waits for fewer visits.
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

// widenTriggers drops the nodes and the counts that triggers do not need. It runs before steps are removed, because
// a removal may change the node on which a trigger comes.
func (k *shrinker) widenTriggers() {
	k.Lab.Doing = "simplifying triggers"
	for i := 0; i < len(k.Best.Steps); i++ { // an edit can remove steps
		k.tryFirst(widerTriggers(k.Best.Scenario, i))
	}
}

// plainerTriggers returns scenarios in which step i, if it has a trigger, is merged with the next step, has a wider
// trigger, or has no action.
func plainerTriggers(s *scenario.Scenario, i int) (all []*scenario.Scenario) {
	step := s.Steps[i]
	if step.When == nil {
		return nil
	}
	actsInNextStep := step.Verb == scenario.Wait && i+1 < len(s.Steps) && s.Steps[i+1].AtOnce
	if actsInNextStep {
		all = append(all, edit.Steps(edit.Deleted(s, i+1), func(folded *scenario.Step) { folded.Action = s.Steps[i+1].Action }, i))
	}
	for _, c := range widerTriggers(s, i) {
		all = append(all, withSeeds(c, triggerSeeds)...)
	}
	return append(all, changes(s, i, func(s *scenario.Step) { s.Action = edit.Wait })...)
}

// withoutAnchor returns scenarios without step i, in which the trigger of the next step waits for more visits. Nodes
// pass a lock or a channel often, so a trigger before such a place may only serve to restart the count.
func withoutAnchor(s *scenario.Scenario, i int) (all []*scenario.Scenario) {
	const mostFurther = 8
	if i+1 == len(s.Steps) || s.Steps[i].When == nil {
		return nil
	}
	if next := s.Steps[i+1].When; next == nil || next.Kind != scenario.Code {
		return nil
	}
	for further := 1; further <= mostFurther; further++ {
		c := edit.Steps(s, func(next *scenario.Step) { next.When.Nth += further }, i+1)
		all = append(all, edit.Deleted(c, i))
	}
	return all
}

// dropNeedlessTriggers drops a trigger if the scenario also fails when its step acts at once. It then tries the
// remaining triggers on events without their values. It runs last, when few waits are left to replace a trigger.
func (k *shrinker) dropNeedlessTriggers() {
	k.Lab.Doing = "simplifying triggers"
	for i := len(k.parts()) - 1; i >= 0; i-- {
		parts := k.parts()
		if i >= len(parts) || !parts[i].hasTrigger() || endsWithWait(parts[:i]) {
			continue
		}
		parts[i].When = nil
		edit.SetWait(&parts[i].Step, 0)
		k.tryParts(parts)
	}
	for i := 0; i < len(k.Best.Steps); i++ {
		step := k.Best.Steps[i]
		if step.When != nil && step.When.Nth <= 1 && k.isEvent(step.When) {
			k.tryFirst(changes(k.Best.Scenario, i, func(s *scenario.Step) { s.When.Value = "" }))
		}
	}
}

// isEvent reports whether a trigger is meaningful without a value, as "when elected" is. A state, point or cross always
// has a value, so "when role" would say nothing.
func (k *shrinker) isEvent(t *scenario.Trigger) bool {
	return !t.Becomes && slices.ContainsFunc(k.Annotations, func(a probe.Annotation) bool {
		return a.StateName() == t.Name && a.Verb != probe.VerbState
	})
}

// endsWithWait reports whether the last part is a wait. A step that lost its trigger there would depend on that time.
func endsWithWait(before []part) bool { return len(before) > 0 && before[len(before)-1].Step.IsWait() }
