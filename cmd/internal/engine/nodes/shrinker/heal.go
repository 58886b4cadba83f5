package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// healedInstead returns scenarios with a heal in place of the delay of step i, before the step whose work it delays.
// Such a delay may only let that work outlast a cut link, and its place in the code would be taken for the cause.
func healedInstead(s *scenario.Scenario, i int, nodes []string) (all []*scenario.Scenario) {
	if i == 0 || s.Steps[i].Verb != scenario.Delay || !slices.ContainsFunc(s.Steps[:i-1], cutsLinks) {
		return nil
	}
	work := scenario.Step{AtOnce: true, Relative: true, Action: s.Steps[i-1].Action}
	targets := []scenario.Target{work.Target}
	if work.Target.Kind == scenario.It { // the node of a trigger that is gone
		targets = ordered.Map(nodes, func(name string) scenario.Target { return scenario.Machines(name) })
	}
	for _, work.Target = range targets {
		c := s.Clone()
		c.Steps[i-1], c.Steps[i] = scenario.Step{AtOnce: true, Relative: true, Verb: scenario.Heal}, work
		all = append(all, c)
	}
	return all
}

func cutsLinks(s scenario.Step) bool {
	return s.Verb == scenario.Partition || s.Verb == scenario.Block || s.Verb == scenario.Hold
}

// machines returns the nodes of the best scenario, or nil if its run has not reported them.
func (k *shrinker) machines() []string {
	if k.Best.Played == nil {
		return nil
	}
	return k.Best.Played.Machines
}
