package refine

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// optional returns the context for repeating a shrunk failure, in the copy or in a plain build. If the failure is a
// scenario, the repetition stops with the shrinking: an unfinished scenario may be long, and ijongo test judges it
// anyway.
func (r *Refiner) optional(ctx, limited context.Context) context.Context {
	if r.Engine.HasScenarios() {
		return limited
	}
	return ctx
}

// A refinement is a failure while it is shrunk and studied.
type refinement struct {
	*folder.Failure
	found   folder.Failure // as it was before shrinking
	lab     *lab.Lab
	avoid   []*cause.Cause  // the causes that shrinking must not lead to
	reaches *trait.Sighting // the code that shrinking must not lose, or nil
	leak    *cause.Leak     // the goroutine that it must not lose, or nil
}

func (r *Refiner) begin(ctx context.Context, f *folder.Failure) refinement {
	l := lab.New(ctx, r.runner, f.Counting(r.Counts(f)))
	l.Progress = func(doing string, runs int) { r.setStatus(shrink.Status{Size: f.Size, Runs: runs, Doing: doing}) }
	return refinement{Failure: f, lab: l}
}

// first refines and records the first failure of a key.
func (r *Refiner) first(ctx, limited context.Context, f *folder.Failure) error {
	r.reported[f.Name] = f
	if !r.Unminimized && r.MayShrink != nil && !r.MayShrink(ctx, f) {
		r.Events <- Minimized{f}
		return nil
	}
	w := r.begin(ctx, f)
	c, err := r.refine(ctx, limited, w)
	if err == nil {
		err = UnlessCanceled(r.tryVariables(ctx, f))
	}
	if err == nil {
		err = UnlessCanceled(r.tryPlain(r.optional(ctx, limited), f))
	}
	if err == nil {
		err = r.Write(f)
	}
	r.Events <- Minimized{f.Clone()}
	switch {
	case !r.Apart:
	case c != nil:
		r.bugs = append(r.bugs, &bug{failure: f, own: c})
	case err == nil && r.studies(f): // the report has not waited, but later runs need the cause
		r.unstudied = append(r.unstudied, w)
		if !r.budget.isContested() {
			err = r.studyPostponed(limited, f.Key)
		}
	}
	return err
}

// About so many runs measure the rate of a shrunk input, and shrink bytes.
const rateRuns, byteRuns = 100, 1000

// refine shrinks a failure, and adds its timeline, its scenario, the rate of similar inputs and its cause. All
// work that takes many runs shares the budget, and stops with limited. The few other runs stop with ctx.
// The result is nil unless the study of what the failure needs has ended.
func (r *Refiner) refine(ctx, limited context.Context, w refinement) (c *cause.Cause, err error) {
	f := w.Failure
	bounded, stop := r.budget.limit(limited, whole)
	defer stop()
	shrinking, stop := r.budget.limit(bounded, r.forShrinking(f))
	defer stop()
	asFound, task := r.Unminimized, wire.TaskShrink
	if asFound {
		task = wire.TaskConfirm
	} else {
		r.setStatus(shrink.Status{Size: f.Size, Doing: "starting"})
	}
	w.found = *f
	for _, stage := range []struct {
		ctx  context.Context
		do   func(context.Context, refinement) error
		skip bool
	}{
		{shrinking, r.shrink, asFound || f.Shrunk},
		{ctx, r.dropUntaken, false},
		{r.optional(ctx, limited), r.rateShrunk, !r.Engine.Budget().Affords(rateRuns)},
		{ctx, r.verify, false},
		{bounded, r.measure, asFound},
		{bounded, r.rateUnfinished, asFound},
	} {
		if stage.skip {
			continue
		}
		if err := stage.do(meter.WithTask(stage.ctx, task), w); errors.Is(err, context.Canceled) {
			f.Unfinished = true
		} else if err != nil {
			return nil, err
		}
	}
	w.lab.Same = f.Counting(r.Counts(f)) // shrinking may have changed the message
	f.Unfinished = f.Unfinished || asFound && f.Shrinks()
	if f.FirstMessage == "" && f.Ending == wire.Violated && folder.Reworded(f.Key, w.found.Text, f.Text) {
		f.FirstMessage = symptom.FirstLine(f.Key, w.found.Text)
	}
	if err := r.saveMeanwhile(f); err != nil || !r.studies(f) {
		return nil, err
	}
	if f.Dir != "" { // another is diagnosed only if it turns out to be new
		if err := r.diagnose(bounded, w); err != nil {
			return nil, err
		}
	}
	return r.study(bounded, bounded, w)
}

// forShrinking returns the portion of the budget that is for shrinking. The rest is for the cause. A report of nodes can
// do without that, so it comes last if time is short.
func (r *Refiner) forShrinking(f *folder.Failure) portion {
	if r.HasCause(f) && (r.Engine.Style().Shows(engine.Cause) || !r.budget.isContested()) {
		return whole - forCause
	}
	return whole
}

// shrink shrinks the input of a failure. Each better result is recorded as unfinished.
func (r *Refiner) shrink(ctx context.Context, f refinement) error {
	if !f.Shrinks() || !f.Steps && !r.Engine.Budget().Affords(byteRuns) {
		return nil
	}
	set := func(f *folder.Failure, s shrink.Result) {
		f.SetInput(s.Input, r.Description)
		f.Reword(s.Text)
	}
	var unsaved, unchecked error
	saved := time.Now()
	smaller, err := r.runner.Failure(f.ParsedInput(), r.Description).Shrink(ctx, f.lab, shrink.Goal{
		Ending: f.Ending, Flaky: f.Flaky(), Fixed: f.Set,
		Admits: func(s *scenario.Scenario) bool {
			own, err := f.keepsItsWay(s)
			unchecked = cmp.Or(unchecked, err)
			return own
		},
		Status: r.setStatus,
		Better: func(s shrink.Result) {
			if unsaved == nil && time.Since(saved) >= r.Engine.Budget().SavePeriod {
				better := f.Clone()
				set(better, s)
				better.Unfinished, saved = true, time.Now()
				unsaved = r.saveMeanwhile(better)
			}
		},
	})
	set(f.Failure, smaller)
	return cmp.Or(unsaved, err, unchecked)
}

// dropUntaken takes the triggers that have not come out of a scenario that is not shrunk, if it fails without them.
func (r *Refiner) dropUntaken(ctx context.Context, f refinement) error {
	in := f.ParsedInput()
	if in.Scenario == nil || !f.Shrinks() {
		return nil
	}
	s, err := engines.For(in.Scenario).WithoutUntaken(ctx, r.runner, in)
	if s == nil {
		return err
	}
	o, err := r.runner.Run(ctx, s.Format(), false)
	if err == nil && o.FailsWith(f.Key) {
		r.Folder.Info.Stamp(s, r.Target.Dir, o)
		f.SetInput(repro.InputOf(s), r.Description)
	}
	return err
}

// keepsItsWay reports whether a smaller input of a failure has not turned into one of a known cause.
func (f refinement) keepsItsWay(s *scenario.Scenario) (bool, error) {
	if slices.ContainsFunc(f.avoid, func(c *cause.Cause) bool { return c.TakenBy(f.lab, s) }) {
		return false, nil
	}
	if f.leak != nil {
		return f.leak.IsIn(f.lab, s), nil
	}
	if f.reaches == nil {
		return true, nil
	}
	return engines.For(s).Reaches(f.lab, s, *f.reaches)
}

// rateShrunk gives a failure the rate of its shrunk input. If that input never fails in a new process, the
// failure stays as it was found.
func (r *Refiner) rateShrunk(ctx context.Context, f refinement) error {
	if bytes.Equal(f.Input, f.found.Input) {
		return nil
	}
	r.runner.Fresh()
	rate, err := r.harness().Rate(ctx, f.Input, f.Runs, f.Same())
	if err != nil {
		return err
	}
	f.Hits = rate.Hits
	f.Runs = rate.Runs
	if rate.Hits == 0 {
		r.Logf("the shrunk input of %q does not fail in a new process; it stays as it was found", f.Key)
		*f.Failure = f.found
	}
	return nil
}

// verify records the timeline. A scenario may have been shrunk in branches of snapshots:
// if it does not fail from the start, the failure stays as it was found.
func (r *Refiner) verify(ctx context.Context, f refinement) error {
	fails, err := r.trace(ctx, f.Failure)
	if fails || err != nil || !f.Steps || f.Flaky() || !f.Shrinks() {
		return err
	}
	r.Logf("the shrunk scenario of %q does not fail from the start; it stays as it was found", f.Key)
	*f.Failure = f.found
	_, err = r.trace(ctx, f.Failure)
	return err
}

// trace records the timeline of a run that fails with the key of f. There
// is none of a hang, each run of which takes as long as the timeout, and of a
// failure that no longer happens.
func (r *Refiner) trace(ctx context.Context, f *folder.Failure) (fails bool, err error) {
	if !f.Shrinks() {
		return false, nil
	}
	for range f.Tries() {
		o, err := r.runner.Failure(f.ParsedInput(), r.Description).Trace(ctx)
		if err != nil {
			return false, err
		}
		if o.FailsWith(f.Key) {
			f.Timeline, f.Records = o.Timeline, o.Records()
			if o.Played != nil || f.InCopy {
				f.Text, f.Facts = o.Text, o.Facts // only a run with a timeline knows the values of an annotation
			}
			return true, nil
		}
	}
	return false, nil
}

// measure counts how many similar inputs fail, so that a fix can be judged later. A scenario
// records that itself.
func (r *Refiner) measure(ctx context.Context, f refinement) error {
	if !f.Shrinks() || f.Steps {
		return nil
	}
	var err error
	f.Near, err = r.harness().VariantRate(ctx, f.Input, f.Key, f.Ending, r.Engine.Budget().Similar)
	return err
}

// rateUnfinished gives a scenario the rate that shrinking had no time to measure.
func (r *Refiner) rateUnfinished(ctx context.Context, f refinement) error {
	s := f.Parsed
	if s == nil || s.Seeds > 0 || !f.Unfinished {
		return nil
	}
	f.lab.SetBudget(ctx)
	rate := f.lab.SeedRate(s, shrink.RateSeeds)
	f.EditScenario(r.Description, func(s *scenario.Scenario) {
		s.Fails = rate.Hits
		s.Seeds = rate.Runs
	})
	return f.lab.Err()
}

// Minimize looks for a smaller input that fails as f does ([folder.Failure.Same]).
// It sets the text of f to that of the result. If the failure is
// flaky, the result fails about as often as the input.
// The input is bytes, and the result of a cluster is the text of a scenario.
// It reports each smaller size to shrunk.
// When ctx ends, Minimize returns its error and the smallest input so far.
func Minimize(ctx context.Context, r *process.Runner, f *folder.Failure, d *wire.Description, shrunk func(size int)) ([]byte, error) {
	if !f.Shrinks() {
		return f.Input, nil
	}
	smaller, err := r.Failure(f.ParsedInput(), d).Shrink(ctx, lab.New(ctx, r, f.Same()), shrink.Goal{Ending: f.Ending, Flaky: f.Flaky(), Progress: shrunk})
	f.Reword(smaller.Text)
	return smaller.Data, err
}
