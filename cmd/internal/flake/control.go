package flake

import (
	"context"
	"slices"
	"time"
)

// A run may pass without a disturbance only because its goroutines then draw other map orders,
// select cases and random numbers. A control is the run without the disturbance and with other
// draws. If it fails in the same way, the disturbance is not a cause. Likewise for a variation.
const (
	fewControls  = 3  // for each cause, if the failure does not depend on the draws
	manyControls = 32 // if it does
	controlTime  = 3 * time.Second
)

// control leaves out the disturbances and variations without which a control fails.
func (r *reduction) control(ctx context.Context) error {
	budget := &reduction{test: r.test, from: r.from, failing: r.failing, runs: reduceRuns, time: controlTime}
	for {
		run, err := budget.failingControl(ctx)
		if run == nil || err != nil {
			return err
		}
		budget.failing, r.failing, r.passing = run, run, nil
	}
}

// failingControl returns a control that fails, or nil.
func (r *reduction) failingControl(ctx context.Context) (*Run, error) {
	worlds := r.withoutOne()
	if len(worlds) == 0 {
		return nil, nil
	}
	// Round 0 keeps the draws, as shrinking one cause may have made another unnecessary.
	for round, rounds := uint64(0), uint64(fewControls); round <= rounds; round++ {
		for _, w := range worlds {
			if !r.more() {
				return nil, nil
			}
			w.Draws += round
			if run, err := r.run(ctx, w); err != nil || run.fails(r.from.Failure) {
				return run, err
			}
		}
		if round > 0 && rounds == fewControls {
			w := r.failing.World
			w.Draws += round
			run, err := r.run(ctx, w)
			if err != nil {
				return nil, err
			}
			if !run.fails(r.from.Failure) {
				rounds = manyControls
			}
		}
	}
	return nil, nil
}

// withoutOne returns the world of the failing run without each of its causes in turn.
func (r *reduction) withoutOne() (worlds []World) {
	all := r.failing.numbers()
	for i := range all {
		w, keep := r.failing.World, slices.Delete(slices.Clone(all), i, i+1)
		w.Keep = &keep
		worlds = append(worlds, w)
	}
	for _, v := range variations {
		if w, ok := r.without(v); ok {
			worlds = append(worlds, w)
		}
	}
	return worlds
}
