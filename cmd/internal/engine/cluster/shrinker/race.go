package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// A search may hit a race by luck, after faults that have nothing to do with it. No subset of those faults
// makes the race likely. A delay does, if it comes at a state that one side of the race visits shortly before
// the failure.

// raceTries is the number of delays in one run.
const raceTries = 4

// delayWays returns ways that replace all steps of the run by delays.
func (r *reducer) delayWays() (ways []*way) {
	for _, delay := range r.log.Delays(r.origin.length) {
		steps := append(slices.Repeat([]scenario.Step{delay}, raceTries), waitStep(edit.Settle))
		ways = append(ways, &way{after: func(int) []scenario.Step { return steps }})
	}
	return ways
}

// withDelays adds a delay after the last step that has acted, unless the failure has come in a start or a final check.
func (k *shrinker) withDelays(w witness, _ int) (all []*scenario.Scenario) {
	if len(w.Steps) >= mostSteps || w.late || w.missed || w.failsAtRestart() {
		return nil
	}
	for _, delay := range k.visits().Delays(w.length) {
		c := w.Clone()
		c.Steps = slices.Insert(c.Steps, w.reached(), delay)
		all = append(all, c)
	}
	return all
}
