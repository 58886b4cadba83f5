package shrink

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// nodeRateSeeds is [RateSeeds] for nodes, whose runs are cheaper.
const nodeRateSeeds = 100

// A nodeShrinker has the passes for a scenario of nodes.
type nodeShrinker struct {
	*loop
	original *wire.Played  // the run of the original scenario; nil if it ends the process
	longest  time.Duration // the longest time that a step of the original scenario takes

	mostHits  int  // the most failing seeds that keepsRate has counted for a candidate
	slowSeeds bool // some other seed hangs or ends the process, so keepsRate measures nothing
}

// Nodes is like [Bytes] for a scenario of nodes. It looks for a short one that fails with most seeds, and records its
// rate. If ctx has a deadline, the last tenth of the time is for the rate and the records.
func Nodes(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, g Goal) (Result, error) {
	return minimize(ctx, h, l, repro.InputOf(s), g, (*loop).nodes)
}

func (l *loop) nodes() error {
	ctx := l.ctx
	searching, stop := beforeDeadline(ctx, 10)
	defer stop()
	l.setBudget(searching)
	k := &nodeShrinker{loop: l, longest: longestTime(l.best.Scenario)}
	l.isFit = k.improves
	err := k.search()
	leavesTime := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil
	if err != nil && !leavesTime {
		return err
	}
	l.setBudget(ctx)
	return cmp.Or(k.finish(), err)
}

func (k *nodeShrinker) search() error {
	_, values, err := repro.Read(k.ctx, k, k.best.data) // a run that ends its process would not report them
	if err != nil {
		return err
	}
	complete := k.best.Clone()
	repro.Complete(complete, values)
	k.best = witness{Scenario: complete, data: complete.Format()}
	k.result.Input = k.best.input()
	// A flaky scenario only loses steps, because each candidate takes many runs.
	return k.steadyOrFlaky(k.steadySteps, k.removeThoroughly)
}

// steadySteps shrinks a scenario that fails in every run. The cheap passes come first, so that the result is good even
// if time runs out.
func (k *nodeShrinker) steadySteps() {
	var first wire.Outcome
	first, k.err = k.Run(k.ctx, k.best.data, false)
	k.original, k.best.played, k.best.text = first.Played, first.Played, first.Text

	same := k.lab.Same
	defer func() { k.lab.Same = same }()
	k.lab.Same = func(o wire.Outcome) bool {
		// The recovery after the last step sends requests of its own. A candidate must not come to rely on them: its
		// reader would not see them, and it would stop failing once the harness dropped its check of liveness.
		return same(o) && (first.RecoveryHasAsked || !o.RecoveryHasAsked)
	}

	k.run(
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
		k.checkSteady,
	)
}

func (k *nodeShrinker) removeRoughly()    { k.removeMost(roughRuns) }
func (k *nodeShrinker) removeThoroughly() { k.removeMost(k.roundRuns()) }

func (k *nodeShrinker) editIfShort() {
	if len(k.best.Steps) <= mostEdited {
		k.edit()
	}
}

func (k *nodeShrinker) parts() []part { return partsOf(k.best.Scenario, k.best.played) }

// finish records in the result its run and its rate.
func (k *nodeShrinker) finish() error {
	o, err := k.Run(k.ctx, k.result.Data, false)
	if err != nil {
		return err
	}
	if o.Played == nil { // each run ends its process, so fewer seeds are tried
		k.rate(RateSeeds)
		return k.lab.Err()
	}
	// The rate comes first, because RecordNodes records all effects only in a scenario that has a rate.
	k.rate(nodeRateSeeds)
	if k.lab.Same(o) {
		s := k.result.Scenario.Clone()
		s.Run, s.Go = o.Played.Hash, o.Played.Go
		repro.RecordNodes(s, o.Played)
		k.publish(repro.InputOf(s), o.Text)
	}
	return k.lab.Err()
}
