package shrinker

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// choiceRuns bounds the runs that look for the arguments that a failure does not need.
const choiceRuns = 80

// callGaps are the times between calls that are tried in place of faults.
var callGaps = []time.Duration{time.Millisecond, 100 * time.Millisecond}

// withGaps returns s with some time between each two calls, unless the second waits for a state.
func withGaps(s *scenario.Scenario, gap time.Duration) *scenario.Scenario {
	c := s.Clone()
	for i := 1; i < len(c.Steps); i++ {
		if step := &c.Steps[i]; step.IsRequest() && c.Steps[i-1].IsRequest() && step.When == nil {
			step.At, step.Relative = gap, true
		}
	}
	return c
}

// dropSettings resets each setting to its first value, if the scenario then fails as often.
func (k *shrinker) dropSettings() {
	for _, setting := range slices.Backward(k.Best.Set) { // later ones may depend on earlier ones
		c := k.Best.draft().Scenario
		c.Set = c.Set.Without(setting.Name)
		if machines := k.refusing(c); machines != nil {
			c = shrink.OnMachines(c, machines)
		}
		k.try(c, asLikely)
	}
}

// refusing runs s. If the harness refuses it, refusing returns the machines that the cluster has with the
// settings of s. Otherwise it returns nil.
func (k *shrinker) refusing(s *scenario.Scenario) []string {
	o := k.Lab.One(lab.Variant{Scenario: s, Shortcut: &wire.Shortcut{Cut: true}})
	if o.Played == nil || o.Played.Refused == nil {
		return nil
	}
	return o.Played.Machines
}

// dropArguments leaves out the arguments that the failure does not need, so that they have their first value
// or none. One run decides about each candidate, and the result has to fail with as many seeds as before.
func (k *shrinker) dropArguments() {
	fewer, runs := k.Best.Scenario, choiceRuns
	for _, gone := range argumentGroups(fewer) {
		if c := withoutArguments(fewer, gone); c != nil && runs > 0 {
			runs--
			if k.once(c) != nil {
				fewer = c
			}
		}
	}
	k.try(fewer, asLikely)
}

// An argumentGroup selects some arguments of a scenario's steps.
type argumentGroup func(step int, a scenario.Choice) bool

// argumentGroups returns the sets of arguments that are worth leaving out together, the largest first.
// Arguments with one value form a set, because calls that name one object still meet only if all of them
// change.
func argumentGroups(s *scenario.Scenario) []argumentGroup {
	groups := []argumentGroup{func(int, scenario.Choice) bool { return true }}
	var byValue, byStep, single []argumentGroup
	uses := map[string]int{}
	for i, step := range s.Steps {
		if len(step.Args) > 1 {
			byStep = append(byStep, func(step int, _ scenario.Choice) bool { return step == i })
		}
		for _, arg := range step.Args {
			uses[arg.Value]++
			if uses[arg.Value] == 2 {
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
