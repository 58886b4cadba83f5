package repro

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// choiceRuns bounds the runs that look for the arguments that a failure does not need.
const choiceRuns = 80

// callGaps are the times between calls that dropFaults tries, after their own.
var callGaps = []time.Duration{time.Millisecond, 100 * time.Millisecond}

// dropFaults tries the calls of a scenario alone. A fault may only have kept the clients from coming
// between two, or have let one finish. That none is needed is worth half of the failure's rate.
func (k *shrinker) dropFaults() {
	w, first, last := k.best, k.first(), k.last()
	calls := w.remove(keepTimes, func(i int) bool { return first <= i && i < last && !isCall(w.Steps[i]) })
	if calls == nil || !slices.ContainsFunc(calls.Steps, isCall) {
		return
	}
	k.left += (1 + len(callGaps)) * trialSeeds
	least := (k.score + 1) / 2
	for i := 0; !k.tryFor(calls, max(least, 1)) && i < len(callGaps); i++ {
		calls = withGaps(calls, callGaps[i])
	}
}

// closeGaps makes the calls follow each other at once, if the failure is more frequent then. Nothing can
// come between them, so it no longer rests on the seeds of waits.
func (k *shrinker) closeGaps() {
	const atOnce = 250 * time.Microsecond
	if c := withGaps(k.best.Scenario, atOnce); common(c, k.best.Scenario) < len(c.Steps) {
		k.left += trialSeeds
		k.tryFor(c, k.score+1)
	}
}

func isCall(s scenario.Step) bool { return s.Verb == scenario.Do }

// withGaps returns s with some time between each two calls, unless the second waits for a state.
func withGaps(s *scenario.Scenario, gap time.Duration) *scenario.Scenario {
	c := s.Clone()
	for i := 1; i < len(c.Steps); i++ {
		if step := &c.Steps[i]; isCall(*step) && isCall(c.Steps[i-1]) && step.When == nil {
			step.At, step.Relative = gap, true
		}
	}
	return c
}

// dropSettings returns each setting to its first value, if the failure is as frequent then.
func (k *shrinker) dropSettings() {
	for _, setting := range slices.Backward(k.best.Set) { // later ones may depend on earlier ones
		c := k.best.Clone()
		c.Set = c.Set.Without(setting.Name)
		if o, ok := k.branch(c, wire.Shortcut{Cut: k.cut}); ok && o.Played.Refused != nil {
			c = onMachines(c, o.Played.Machines)
		}
		k.left += trialSeeds
		k.try(c)
	}
}

// onMachines returns s for a cluster with fewer machines. Those that are gone take the names that
// no step uses, and then any.
func onMachines(s *scenario.Scenario, machines []string) *scenario.Scenario {
	c, free := s.Clone(), slices.Clone(machines)
	var targets []*scenario.Target
	for i := range c.Steps {
		step := &c.Steps[i]
		if targets = append(targets, &step.Target, &step.Other); step.When != nil {
			targets = append(targets, &step.When.On)
		}
	}
	for _, t := range targets {
		free = slices.DeleteFunc(free, func(name string) bool { return slices.Contains(t.Names, name) })
	}
	free = append(free, machines...)
	renamed := map[string]string{scenario.Clients: scenario.Clients}
	for _, name := range machines {
		renamed[name] = name
	}
	for _, t := range targets {
		var names []string
		for _, name := range t.Names {
			if renamed[name] == "" {
				renamed[name], free = free[0], append(free[1:], free[0])
			}
			if !slices.Contains(names, renamed[name]) {
				names = append(names, renamed[name])
			}
		}
		t.Names = names
	}
	return c
}

// dropArguments leaves out those that the failure does not need, so that they have their first
// value or none. One run decides about each candidate, and the result has to fail with as many seeds.
func (k *shrinker) dropArguments() {
	before, runs := k.best, choiceRuns
	for _, gone := range argumentGroups(before.Scenario) {
		if c := withoutArguments(k.best.Scenario, gone); c != nil && runs > 0 {
			runs--
			k.once(c, k.cut)
		}
	}
	if fewer := k.best.Scenario; fewer != before.Scenario {
		k.best, k.left = before, k.left+trialSeeds
		k.try(fewer)
	}
}

// An argumentGroup selects some arguments of a scenario's steps.
type argumentGroup func(step int, a scenario.Choice) bool

// argumentGroups returns what is worth leaving out together, the most first. Calls that name one
// object meet only if all of them change.
func argumentGroups(s *scenario.Scenario) []argumentGroup {
	groups := []argumentGroup{func(int, scenario.Choice) bool { return true }}
	var byValue, byStep, single []argumentGroup
	uses := map[string]int{}
	for i, step := range s.Steps {
		if len(step.Args) > 1 {
			byStep = append(byStep, func(step int, _ scenario.Choice) bool { return step == i })
		}
		for _, arg := range step.Args {
			if uses[arg.Value]++; uses[arg.Value] == 2 {
				byValue = append(byValue, func(_ int, a scenario.Choice) bool { return a.Value == arg.Value })
			}
			single = append(single, func(step int, a scenario.Choice) bool { return step == i && a.Name == arg.Name })
		}
	}
	return slices.Concat(groups, byValue, byStep, single)
}

// withoutArguments returns s without some arguments, or nil if it has none of them.
func withoutArguments(s *scenario.Scenario, gone argumentGroup) *scenario.Scenario {
	c, changed := s.Clone(), false
	for i := range c.Steps {
		args := c.Steps[i].Args
		c.Steps[i].Args = slices.DeleteFunc(slices.Clone(args), func(a scenario.Choice) bool { return gone(i, a) })
		changed = changed || len(c.Steps[i].Args) < len(args)
	}
	if !changed {
		return nil
	}
	return c
}
