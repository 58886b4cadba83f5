package repro

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const (
	redrawnSteps = 150  // the greatest length of the runs that redraw tries first
	redrawRuns   = 4000 // redraw gives up on a length after this many runs
)

// redraw searches for a new, shorter run with the same failure, if the best scenario has more than maxSteps steps. It
// reports whether it has found such a run.
//
// In a long run, nearly every step influences which node leads later, so hardly any step can be removed. A new search
// is then faster, because it uses the settings and the kinds of step that are known to cause the failure.
func (k *nodeShrinker) redraw(ctx context.Context, maxSteps int) bool {
	steps := len(k.best.Scenario.Steps)
	if steps <= maxSteps || k.played == nil {
		return false
	}
	k.lab.Doing = "seeking a shorter run"
	// The search counts a wait or a trigger as a step of its own, so the same run has more steps there.
	if k.redrawWith(ctx, min(steps*5/4, redrawnSteps)) {
		return true
	}
	return steps > 2*redrawnSteps && k.redrawWith(ctx, 2*redrawnSteps)
}

// redrawWith is redraw with runs of one length.
func (k *nodeShrinker) redrawWith(ctx context.Context, steps int) bool {
	request := []wire.Request{{Input: k.best.Input, Redraw: steps}}
	for run := 0; run < redrawRuns && k.err == nil; run++ {
		for o, err := range k.Ask(ctx, slices.Values(request)) { // one at a time, so that one process learns the states
			k.lab.Count()
			k.err = err
			if err != nil || Fatal(o.Fault) {
				return false
			}
			if k.lab.Same(o) && k.tryRedrawn(o.Input) {
				return true
			}
		}
	}
	return false
}

// tryRedrawn tries the seed and the steps of a new run, if it is shorter. It reports whether that run is now the best.
func (k *nodeShrinker) tryRedrawn(input []byte) bool {
	drawn, err := scenario.Parse(input)
	if err != nil || len(drawn.Steps) >= len(k.best.Scenario.Steps) {
		return false
	}
	c := k.best.Scenario.Clone()
	c.Seed = drawn.Seed
	c.Steps = drawn.Steps
	return k.try(c)
}
