//go:build go1.27

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Half a fix often copes with as many operations as the shrunk scenario has, and fails with a few more. For example,
// two calls of Signal wake two waiters. Such a failure needs the operations in a certain number and order, which no
// single change guesses. So this file draws crowds: neighbors with further copies of the scenario's own steps.

// tryCrowds plays crowds until one fails as expected. They get as many runs as s.Runs.
func (s *search) tryCrowds() error {
	if !s.Scenario.IsShrunk() || !slices.ContainsFunc(s.best.Steps, scenario.Step.IsRequest) {
		return nil
	}
	s.runsLeft = s.Runs
	return s.playRandom(func() *trial { return s.best.with(s.crowd()).with(s.otherSeed()) })
}

// crowd returns a change that adds copies of operations anywhere, and some copies of the faults that have no duration.
func (s *search) crowd() change {
	size := 1 + s.random.IntN(3)
	return change{how: "more operations", apply: func(t *trial) {
		s.copySome(t, 1+s.random.IntN(12*size), scenario.Step.IsRequest)
		s.copySome(t, s.random.IntN(2*size), func(step scenario.Step) bool { return isFault(step) && !lasts(&step) && step.When == nil })
	}}
}

// copySome inserts n copies of the steps that a function selects, each after a random step. A copy of a step with a
// trigger may act on "it", so it follows that trigger.
func (s *search) copySome(t *trial, n int, selects func(scenario.Step) bool) {
	for range n {
		originals := t.lastSteps(selects)
		if len(originals) == 0 {
			return
		}
		i := originals[s.random.IntN(len(originals))]
		after := s.random.IntN(len(t.Steps))
		if t.usesTrigger(i) || t.Steps[i].Target.Kind == scenario.Peers {
			after = i
		}
		t.insertCopies(after, 1, atOnce(t.Steps[i]))
	}
}
