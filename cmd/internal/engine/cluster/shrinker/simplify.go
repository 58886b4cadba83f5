package shrinker

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// A change makes a scenario plainer. It gets a copy.
type change func(*scenario.Scenario)

// eachStep returns the change that is made to every step.
func eachStep(do func(*scenario.Step)) change {
	return func(c *scenario.Scenario) {
		for i := range c.Steps {
			do(&c.Steps[i])
		}
	}
}

// simplify takes out what makes no difference. The less a scenario says, the more edits it outlasts.
func (k *shrinker) simplify() {
	k.spent = min(k.spent, mostWaves*2/3)
	k.apply(noWorse, weakerFaults)
	k.Lab.Doing = "simplifying"
	k.dropSettings()
	k.preferSyncs()
	seldomNeeded := []change{withDefaults, withSteadyClients, k.withFewerCallers(), k.withFunctions(), eachStep(withoutOrdinal), eachStep(rounded)}
	if !k.change(seldomNeeded...) {
		for _, c := range seldomNeeded {
			k.change(c)
		}
	}
	for _, do := range []func(*scenario.Step){atFirstVisit, atOnce} {
		k.change(eachStep(do))
	}
	k.dropArguments()
}

// change tries the best with some changes, and reports whether it has them now.
func (k *shrinker) change(changes ...change) bool {
	c := k.Best.draft().Scenario
	for _, change := range changes {
		change(c)
	}
	return k.try(c, noWorse)
}

func withDefaults(c *scenario.Scenario) { c.Think, c.Until, c.Sticky = 0, 0, false }

// withSteadyClients lets the clients work all the time, so that their operations do not depend on the steps.
func withSteadyClients(c *scenario.Scenario) { c.NearSteps, c.QuietOutages = false, false }

// withoutOrdinal lets a trigger stand for all statements with its text.
func withoutOrdinal(s *scenario.Step) {
	if s.When != nil && s.When.Kind == scenario.Func {
		s.When.Value, _ = scenario.SplitStatement(s.When.Value)
	}
}

func rounded(s *scenario.Step) {
	for _, d := range []*time.Duration{&s.Delay, &s.For, &s.By} {
		*d = edit.Round(*d)
	}
	if !s.When.Window() && s.Packet == 0 { // a count of packets has to begin between two of them
		s.At = edit.Round(s.At)
	}
}

func atFirstVisit(s *scenario.Step) {
	if edit.Triggered(*s) {
		s.When.Nth = 1
	}
}

func atOnce(s *scenario.Step) {
	if edit.Triggered(*s) {
		s.Delay = 0
	}
}
