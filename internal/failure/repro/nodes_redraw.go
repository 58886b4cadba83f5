package repro

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

const (
	redrawnSteps = 150  // of the runs that redraw tries first
	redrawRuns   = 4000 // without a shorter failure, after which redraw gives up
)

// redraw replaces a scenario of more than some steps by a shorter run with the same failure, and reports whether it
// has found one. In a long run nearly every step decides who leads later, so hardly any can be removed. A new search
// is then faster, because it has the settings and the kinds of step that are known to work.
func (k *nodeShrinker) redraw(ctx context.Context, enough int) bool {
	steps := len(k.best.Scenario.Steps)
	if steps <= enough || k.played == nil {
		return false
	}
	k.lab.Doing = "seeking a shorter run"
	// A cue counts as a step of a drawn run, but not of its scenario.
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
			if k.err = err; err != nil || Fatal(o.Fault) {
				return false
			}
			if k.lab.Same(o) && k.tryRedrawn(o.Input) {
				return true
			}
		}
	}
	return false
}

func (k *nodeShrinker) tryRedrawn(input []byte) bool {
	drawn := ScenarioOf(input, k.Description)
	if drawn == nil || len(drawn.Steps) >= len(k.best.Scenario.Steps) {
		return false
	}
	c := k.best.Scenario.Clone()
	c.Seed = drawn.Seed
	c.Steps = drawn.Steps
	return k.try(c)
}
