package shrinker

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file shrinks the triggers that name a system call by its callers.

// preferSyncs moves each step at a write to the fsync after or before it, if the scenario fails as
// often then. A step stays at a write only if the failure needs data that is not synced.
func (k *shrinker) preferSyncs() {
	for i := 0; i < len(k.Best.Steps) && k.Lab.Err() == nil; i++ {
		if step := k.Best.Steps[i]; !visit.ByCallers(step) || step.When.Name != "write" {
			continue
		}
		l := k.visitsWithout(k.Best, i) // after a crash there would be no fsync
		for _, sync := range l.SyncsAround(i, *k.Best.Steps[i].When) {
			c := k.Best.Clone()
			c.Steps[i].When = l.TriggerFor(l.Visits[sync], l.Armed(i), c.Steps[i].When.On.Kind == scenario.None)
			if k.try(c, asLikely) {
				break
			}
		}
	}
}

// withFewerCallers returns a change that shortens the callers in triggers. It leaves out a caller or a line
// number if the trigger still matches the same calls of the failing run. A trigger with fewer callers
// survives more edits of the code.
func (k *shrinker) withFewerCallers() change {
	return eachStep(func(s *scenario.Step) {
		if visit.ByCallers(*s) {
			s.When.Value = k.visits().FewerCallers(s.When.Name, s.When.Value)
		}
	})
}

// withFunctions returns a change that names the function of each system call without callers. Any new call of that
// kind would take the place of such a trigger, and nothing would say where the old one was.
func (k *shrinker) withFunctions() change {
	return func(c *scenario.Scenario) {
		for i, step := range c.Steps {
			if t := step.When; t != nil && t.Kind == scenario.Syscall && t.Value == "" {
				c.Steps[i].When = k.visits().WithFunction(step, i)
			}
		}
	}
}
