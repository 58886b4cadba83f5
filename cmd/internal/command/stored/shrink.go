package stored

import (
	"cmp"
	"context"
	"errors"
	"runtime"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// flakyRuns is how often a byte input is run to see whether it is flaky.
const flakyRuns = 20

// A Watcher follows shrinking. Its functions may be nil.
type Watcher struct {
	Better func(shrink.Result) // gets each scenario that is better than the one before
	Status func(shrink.Status) // is called after each run of a scenario, and with each smaller byte input
}

// UseScenario replaces the byte input of a cluster or of nodes by its scenario, which makes the same run.
func (in *Input) UseScenario(ctx context.Context) error {
	if in.Kind != Bytes || !in.Engine.HasScenarios() {
		return nil
	}
	s, _, err := in.Convert(ctx, in.Flat.Data)
	if err != nil {
		return err
	}
	in.Scenario, in.Flat = &judge.Scenario{Scenario: s, Path: in.Path}, repro.InputOf(s)
	in.Kind, in.text = CampaignScenario, in.Flat.Data
	return nil
}

// Shrink looks for a smaller input with the same failure, on all cores. When ctx ends, it returns
// the best so far and no error.
func (in *Input) Shrink(ctx context.Context, w Watcher) (shrink.Result, error) {
	if in.IsScenario() {
		return in.shrinkScenario(ctx, w)
	}
	if err := in.Redraw(ctx); err != nil {
		return shrink.Result{}, err
	}
	all, err := process.Repeat(ctx, in.runner, in.Flat.Data, "", flakyRuns, false)
	if err != nil {
		return shrink.Result{}, err
	}
	if all.Hits == 0 {
		return shrink.Result{}, in.errorf("%s does not fail (in %d runs)", in.Path, flakyRuns)
	}
	in.Target.Logf("shrinking %s, which fails in %d of %d runs", quote.Line(all.First.Key), all.Hits, flakyRuns)
	runs := 0 // that have failed
	f := &folder.Failure{Key: all.First.Key, Ending: all.First.Ending, Text: all.First.Text, Hits: all.Hits, Runs: flakyRuns, Input: in.Flat.Data}
	smaller, err := refine.Minimize(ctx, in.runner, f, in.Description, func(size int) {
		if runs++; w.Status != nil {
			w.Status(shrink.Status{Size: size, Runs: runs, Doing: "leaving out parts"})
		}
	})
	if err == nil {
		err = in.logFlakiness(ctx, smaller, f)
	}
	return shrink.Result{Input: engines.Parse(smaller, in.Description)}, in.ended(ctx, all.First, f.Text, err)
}

// logFlakiness says how often a shrunk input has a failure, unless it always has.
func (in *Input) logFlakiness(ctx context.Context, input []byte, f *folder.Failure) error {
	rate, err := in.Rate(ctx, input, flakyRuns, f.Same())
	if err == nil && rate.Hits < rate.Runs {
		in.Target.Logf("the result fails in %d of %d runs", rate.Hits, rate.Runs)
	}
	return err
}

func (in *Input) shrinkScenario(ctx context.Context, w Watcher) (shrink.Result, error) {
	in.runner.Lanes = runtime.GOMAXPROCS(0)
	o, err := in.Reseed(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		err = in.errorf("the time is over before a run of %s has failed (give a longer -time)", in.Path)
	}
	if err != nil {
		return shrink.Result{}, err
	}
	s := in.Scenario.Scenario
	in.Target.Logf("shrinking %s, with seed %d", quote.Line(o.Key), s.Seed)
	if in.Kind == CampaignScenario { // the result leaves the campaign
		in.Target.Info.Stamp(s, in.Target.Package.Dir, o)
	} else if in.hasOtherBuild {
		in.Target.Info.Stamp(s, in.Target.Package.Dir, wire.Outcome{})
	}
	stamped := func(r shrink.Result) shrink.Result {
		c := r.Scenario.Clone()
		c.Expect, c.Go, c.Tool = cmp.Or(c.Expect, engines.For(c).Expectation(o.Key)), "", ""
		c.Check = rules.CheckOf(o)
		if o.Played != nil {
			c.Go, c.Tool = o.Played.Go, folder.Version()
		}
		return shrink.Result{Input: repro.InputOf(c), Text: r.Text, Passes: r.Passes}
	}
	if o.Played != nil {
		engines.For(s).Stamp(s, o.Played)
	}
	same := (&folder.Failure{Key: o.Key, Ending: o.Ending, Text: o.Text, Facts: o.Facts}).Same()
	l := lab.New(ctx, in.runner, func(o wire.Outcome) bool { return same(o) && rules.Expected(s, o) })
	goal := shrink.Goal{Ending: o.Ending, Lanes: in.runner.Lanes, Status: w.Status}
	if w.Better != nil {
		goal.Better = func(r shrink.Result) { w.Better(stamped(r)) }
	}
	best, err := engines.FailureOf(in.Harness, repro.InputOf(s)).Shrink(ctx, l, goal)
	return stamped(best), in.ended(ctx, o, cmp.Or(best.Text, o.Text), err)
}

// ended tells the user how shrinking has ended. It returns err, unless the time was up or the user has
// interrupted. o is the original failure, and text is the message of the shrunk one.
func (in *Input) ended(ctx context.Context, o wire.Outcome, text string, err error) error {
	if errors.Is(err, context.DeadlineExceeded) {
		in.Target.Logf("the time is over; the result is the best so far")
		err = nil
	} else if ctx.Err() != nil {
		in.Target.Logf("interrupted; the result is the best so far")
		err = nil
	}
	if o.Ending == wire.Violated && folder.Reworded(o.Key, o.Text, text) {
		in.Target.Logf("the message has changed from %q to %q", symptom.FirstLine(o.Key, o.Text), symptom.FirstLine(o.Key, text))
	}
	return err
}
