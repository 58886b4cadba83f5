package shrink

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// nodeRateSeeds is [RateSeeds] for nodes, whose runs are cheaper.
const nodeRateSeeds = 100

// A nodeShrinker shrinks a scenario of nodes in several passes. Each pass starts from the best scenario so far.
type nodeShrinker struct {
	byteShrinker

	accepts  func(input []byte) (bool, error) // reports whether a candidate keeps the failure
	err      error                            // the first error, after which no candidate runs
	played   *wire.Played                     // the run of the best scenario; nil if it ends the process, or is flaky
	original *wire.Played                     // the run of the original scenario; nil if it ends the process
	longest  time.Duration                    // the longest time that a step of the original scenario takes

	mostHits  int  // the most failing seeds that keepsRate has counted for a candidate
	slowSeeds bool // some other seed hangs or ends the process, so keepsRate measures nothing
}

// nodes shrinks a scenario of nodes, and records its rate. If ctx has a deadline, the last tenth of the time is for
// the rate and the records.
func (m *minimizer) nodes(ctx context.Context, s *scenario.Scenario) error {
	searching, stop := beforeDeadline(ctx, 10)
	defer stop()
	m.lab.SetBudget(searching)
	k := &nodeShrinker{byteShrinker: byteShrinker{minimizer: m}, longest: longestTime(s)}
	err := k.search(searching)
	leavesTime := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil
	if err != nil && !leavesTime {
		return err
	}
	m.lab.SetBudget(ctx)
	return cmp.Or(k.finish(ctx), err)
}

func (k *nodeShrinker) search(ctx context.Context) error {
	_, values, err := repro.Read(ctx, k, k.best.Data) // a run that ends its process would not report them
	if err != nil {
		return err
	}
	complete := k.best.Scenario.Clone()
	repro.Complete(complete, values)
	found := Result{Input: repro.InputOf(complete)}
	k.best = found
	if !k.Flaky {
		if err := k.steadySteps(ctx); !errors.Is(err, errFlaky) {
			return err
		}
	}
	k.publish(found) // start from the original scenario
	return k.flakySteps(ctx)
}

// steadySteps shrinks a scenario that fails in every run, and returns errFlaky if a candidate fails only sometimes.
// The cheap passes come first, so that the result is good even if time runs out.
func (k *nodeShrinker) steadySteps(ctx context.Context) error {
	first, err := k.Run(ctx, k.best.Data, false)
	if err != nil {
		return err
	}
	same := k.lab.Same
	defer func() { k.lab.Same = same }()
	k.lab.Same = func(o wire.Outcome) bool {
		// The recovery after the last step sends requests of its own. A candidate must not come to rely on them: its
		// reader would not see them, and it would stop failing once the harness dropped its check of liveness.
		return same(o) && (first.RecoveryHasAsked || !o.RecoveryHasAsked)
	}
	k.original = first.Played
	k.played = first.Played
	k.accepts = k.failsTwice(ctx)
	k.tidyOriginal(first)
	k.thin(ctx)
	k.shortenWaits()
	k.widenTriggers()
	k.removeMost(roughRuns)
	if len(k.best.Scenario.Steps) <= mostEdited {
		k.edit(ctx)
	}
	k.vary(ctx, k.byteRuns())
	k.removeMost(k.byteRuns())
	k.edit(ctx)
	k.dropNeedlessTriggers()
	if k.err != nil {
		return k.err
	}
	return k.failsAgain(ctx, k.best.Data, steadyRuns)
}

// flakySteps shrinks a flaky scenario. It only removes steps, because each candidate takes many runs.
func (k *nodeShrinker) flakySteps(ctx context.Context) error {
	k.Flaky = true
	k.played = nil
	k.accepts, k.err = k.failsAsOften(ctx)
	if k.accepts != nil {
		k.removeMost(k.byteRuns())
	}
	return k.err
}

func (k *nodeShrinker) parts() []part { return partsOf(k.best.Scenario, k.played) }

// finish records the run of the best scenario, and its rate.
func (k *nodeShrinker) finish(ctx context.Context) error {
	o, err := k.Run(ctx, k.best.Data, false)
	if err != nil {
		return err
	}
	if o.Played == nil { // each run ends its process, so fewer seeds are tried
		k.rate(RateSeeds)
		return k.lab.Err()
	}
	if k.lab.Same(o) {
		k.best.Scenario = k.best.Scenario.Clone()
		k.best.Scenario.Run = o.Played.Hash
		k.best.Scenario.Go = o.Played.Go
		k.best.Text = o.Text
	}
	// The rate comes first, because recordNodes records effects only in a scenario that has a rate.
	k.rate(nodeRateSeeds)
	if k.lab.Same(o) {
		s := k.best.Scenario.Clone()
		repro.RecordNodes(s, o.Played)
		k.publish(Result{Input: repro.InputOf(s), Text: o.Text})
	}
	return k.lab.Err()
}
