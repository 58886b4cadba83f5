package shrinker

import (
	"cmp"
	"context"
	"errors"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// rateSeeds is [RateSeeds] for nodes, whose runs are cheaper.
const rateSeeds = 100

// A shrinker has the passes for a scenario of nodes.
type shrinker struct {
	*shrink.Local
	original *wire.Played  // the run of the original scenario; nil if it ends the process
	longest  time.Duration // the longest time that a step of the original scenario takes

	mostHits  int  // the most failing seeds that keepsRate has counted for a candidate
	slowSeeds bool // some other seed hangs or ends the process, so keepsRate measures nothing
}

// Shrink looks for a short scenario with the failure of a lab that fails with most seeds, and records its
// rate. If ctx has a deadline, the last tenth of the time is for the rate and the records.
func Shrink(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, g shrink.Goal) (shrink.Result, error) {
	return shrink.MinimizeLocal(ctx, h, l, repro.InputOf(s), g, minimize)
}

func minimize(l *shrink.Local) error {
	ctx := l.Ctx
	searching, stop := shrink.BeforeDeadline(ctx, 10)
	defer stop()
	l.SetBudget(searching)
	k := &shrinker{Local: l, longest: longestTime(l.Best.Scenario)}
	l.IsFit = k.improves
	err := k.search()
	leavesTime := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil
	if err != nil && !leavesTime {
		return err
	}
	l.SetBudget(ctx)
	return cmp.Or(k.finish(), err)
}

func (k *shrinker) search() error {
	_, values, err := repro.Read(k.Ctx, k, k.Best.Data) // a run that ends its process would not report them
	if err != nil {
		return err
	}
	complete := k.Best.Clone()
	repro.Complete(complete, values)
	k.Best = shrink.Witness{Scenario: complete, Data: complete.Format()}
	k.Result.Input = k.Best.Input()
	// A flaky scenario only loses steps, because each candidate takes many runs.
	return k.SteadyOrFlaky(k.steadySteps, k.removeThoroughly)
}

// steadySteps shrinks a scenario that fails in every run. The cheap passes come first, so that the result is good even
// if time runs out.
func (k *shrinker) steadySteps() {
	var first wire.Outcome
	first, k.Err = k.Run(k.Ctx, k.Best.Data, false)
	k.original, k.Best.Played, k.Best.Text = first.Played, first.Played, first.Text

	same := k.Lab.Same
	defer func() { k.Lab.Same = same }()
	k.Lab.Same = func(o wire.Outcome) bool {
		// The recovery after the last step sends requests of its own. A candidate must not come to rely on them: its
		// reader would not see them, and it would stop failing once the harness dropped its check of liveness.
		return same(o) && (first.RecoveryHasAsked || !o.RecoveryHasAsked)
	}

	k.MakePasses(
		k.tidyOriginal,
		k.thin,
		k.shortenWaits,
		k.widenTriggers,
		k.removeRoughly,
		k.editIfShort,
		k.vary,
		k.removeThoroughly,
		k.edit,
		k.dropNeedlessTriggers,
		k.CheckSteady,
	)
}

func (k *shrinker) removeRoughly()    { k.removeMost(shrink.RoughRuns) }
func (k *shrinker) removeThoroughly() { k.removeMost(k.RoundRuns()) }

func (k *shrinker) editIfShort() {
	if len(k.Best.Steps) <= mostEdited {
		k.edit()
	}
}

func (k *shrinker) parts() []part { return partsOf(k.Best.Scenario, k.Best.Played) }

// finish records in the result its run and its rate.
func (k *shrinker) finish() error {
	o, err := k.Run(k.Ctx, k.Result.Data, false)
	if err != nil {
		return err
	}
	if o.Played == nil { // each run ends its process, so fewer seeds are tried
		k.RecordRate(shrink.RateSeeds)
		return k.Lab.Err()
	}
	// The rate comes first, because RecordNodes records all effects only in a scenario that has a rate.
	k.RecordRate(rateSeeds)
	if k.Lab.Same(o) {
		s := k.Result.Scenario.Clone()
		s.Run, s.Go = o.Played.Hash, o.Played.Go
		repro.RecordNodes(s, o.Played)
		k.Publish(repro.InputOf(s), o.Text)
	}
	return k.Lab.Err()
}
