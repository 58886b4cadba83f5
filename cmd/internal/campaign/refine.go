package campaign

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A refiner shrinks failures and tells them apart, one job after the other. It has processes of its
// own, so that no confirmation waits for it. Of the triage it uses only what does not change.
type refiner struct {
	*triage
	runner *Runner
	past   *Runner // its runs go on past the checks of the known scenarios; nil without any
	budget *budget
	share  *examiningShare               // nil without known scenarios
	status atomic.Pointer[shrink.Status] // nil between jobs

	bugs     []*bug
	backoffs map[string]*backoff // by key
	reported map[string]*Failure // by name
	doubtful bool                // the cause of some run has not been found

	builtPlain bool // the test binary without instrumentation

	in    chan suspect
	out   chan event
	ended chan struct{}
}

// newRefiner returns a refiner. searched is closed when the workers have ended.
func newRefiner(t *triage, searched <-chan struct{}) *refiner {
	r := &refiner{
		triage: t, runner: NewRunner(t.Target, 2*t.Timeout),
		backoffs: map[string]*backoff{}, reported: map[string]*Failure{},
		in: make(chan suspect), out: make(chan event), ended: make(chan struct{}),
	}
	r.budget = &budget{runner: r.runner, most: t.Shrink, least: leastWork}
	if t.kind.Costly {
		r.budget.least = leastCostlyWork
	}
	if t.pastKnown() {
		r.past = t.runnerPastKnown()
		r.share = &examiningShare{meter: t.Target.meter, least: r.budget.least}
		if t.byRuns() {
			r.share.least *= leastByRuns
		}
	}
	r.runner.Note = func(text string) { t.Logf("%s", text) }
	if t.goesOn() {
		r.runner.target.pace = &pace{begin: time.Now(), workers: t.Workers, over: searched}
	}
	for _, k := range t.Known {
		if k.cause != nil {
			r.bugs = append(r.bugs, &bug{known: k, own: k.cause})
		}
	}
	return r
}

// work does jobs until close.
func (r *refiner) work(ctx context.Context) {
	defer close(r.ended)
	defer fatal.OnPanic()
	if r.Time > 0 {
		r.budget.end = time.Now().Add(r.Time + shrinkGrace)
	}
	for j := range r.in {
		limited, stop := r.budget.start(ctx, j.failure != nil)
		reported, before := len(r.reported), r.share.besideSearch()
		var err error
		switch {
		case j.failure != nil:
			err = r.first(ctx, limited, j.failure)
		case j.stored != nil:
			err = r.recall(ctx, limited, j.stored, j.Input)
		default:
			err = r.examine(ctx, limited, j)
		}
		if j.failure != nil || len(r.reported) > reported { // Config.Shrink bounds the work on a new failure
			r.share.waive(before)
		}
		stop()
		r.status.Store(nil)
		r.out <- jobEnded{err}
	}
}

func (r *refiner) close() {
	close(r.in)
	<-r.ended
	r.runner.Fresh()
	if r.past != nil {
		r.past.Fresh()
	}
}

// optional returns the context for repeating a shrunk failure, in the copy or in a plain build. If the failure is a
// scenario, the repetition stops with the shrinking: an unfinished scenario may be long, and ijongo test judges it anyway.
func (r *refiner) optional(ctx, limited context.Context) context.Context {
	if r.kind.Scenarios {
		return limited
	}
	return ctx
}

func (r *refiner) setStatus(s shrink.Status) { r.status.Store(&s) }

// A refinement is a failure while it is shrunk and studied.
type refinement struct {
	*Failure
	lab     *lab.Lab
	avoid   []*cause.Cause  // the causes that shrinking must not lead to
	reaches *trait.Sighting // the code that shrinking must not lose, or nil
}

func (r *refiner) begin(ctx context.Context, f *Failure) refinement {
	l := lab.New(ctx, r.runner, f.counting(r.counts(f)))
	l.Progress = func(doing string, runs int) { r.setStatus(shrink.Status{Size: f.Size, Runs: runs, Doing: doing}) }
	return refinement{Failure: f, lab: l}
}

// first refines and records the first failure of a key.
func (r *refiner) first(ctx, limited context.Context, f *Failure) error {
	r.reported[f.Name] = f
	if !r.Unminimized && r.MayShrink != nil && !r.MayShrink(ctx, f) {
		r.out <- failureMinimized{f}
		return nil
	}
	w := r.begin(ctx, f)
	c, err := r.refine(ctx, limited, w)
	if err == nil {
		err = unlessCanceled(r.tryVariables(ctx, f))
	}
	if err == nil {
		err = unlessCanceled(r.tryPlain(r.optional(ctx, limited), f))
	}
	if err == nil {
		err = r.write(f)
	}
	r.out <- failureMinimized{f.clone()}
	if err == nil && c == nil && r.apart && r.studies(f) { // the report has not waited, but later runs need the cause
		if c, err = r.studyAgain(limited, w); c != nil {
			err = r.update(f)
		}
	}
	if c != nil && r.apart {
		r.bugs = append(r.bugs, &bug{failure: f, own: c})
	}
	return err
}

// refine shrinks a failure, and adds its timeline, its scenario, the rate of similar inputs and its cause. All
// work that takes many runs shares the budget, and stops with limited. The few other runs stop with ctx.
// The result is nil unless the study of what the failure needs has ended.
func (r *refiner) refine(ctx, limited context.Context, w refinement) (c *cause.Cause, err error) {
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
	found := *f
	for _, stage := range []struct {
		ctx  context.Context
		do   func(context.Context, refinement) error
		skip bool
	}{
		{shrinking, r.shrink, asFound || f.shrunk},
		{ctx, r.dropUntaken, !r.kind.Servers},
		{r.optional(ctx, limited), func(ctx context.Context, _ refinement) error { return r.rateShrunk(ctx, f, &found) }, r.kind.Costly},
		{ctx, func(ctx context.Context, _ refinement) error { return r.verify(ctx, f, &found) }, false},
		{bounded, r.measure, asFound},
		{bounded, r.rateUnfinished, asFound},
	} {
		if stage.skip {
			continue
		}
		if err := stage.do(forTask(stage.ctx, task), w); errors.Is(err, context.Canceled) {
			f.Unfinished = true
		} else if err != nil {
			return nil, err
		}
	}
	w.lab.Same = f.counting(r.counts(f)) // shrinking may have changed the message
	f.Unfinished = f.Unfinished || asFound && f.Shrinks()
	if f.FirstMessage == "" && f.Fault == wire.Violated && Reworded(f.Key, found.Text, f.Text) {
		f.FirstMessage = Message(f.Key, found.Text)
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

// forShrinking returns the portion of the budget that is for shrinking. The rest is for the cause.
func (r *refiner) forShrinking(f *Failure) portion {
	if r.hasCause(f) {
		return whole - forCause
	}
	return whole
}

// diagnose makes the experiments on the scenario of a failure.
func (r *refiner) diagnose(ctx context.Context, f refinement) (err error) {
	s := f.Parsed()
	if s == nil || !engine.OfScenario(s).Servers { // the report of nodes has their diagram, and leaves the experiments to ijongo explain
		return nil
	}
	f.lab.SetBudget(ctx)
	f.Diagnosis, err = experiment.Diagnose(f.lab, s.Clone(), experiment.CausesOnly)
	return err
}

// saveMeanwhile records a failure on which work goes on, if it has been recorded before.
func (r *refiner) saveMeanwhile(f *Failure) error {
	if f.Dir == "" {
		return nil
	}
	return r.write(f)
}

// savePeriod is the least time between two records of a byte input that gets smaller, which
// it may do thousands of times a second.
const savePeriod = time.Second

// shrink shrinks the input of a failure. Each better result is recorded as unfinished.
func (r *refiner) shrink(ctx context.Context, f refinement) error {
	if !f.Shrinks() || r.kind.Costly && !f.Steps {
		return nil
	}
	set := func(f *Failure, s shrink.Result) {
		f.setInput(s.Data, r.desc)
		f.reword(s.Text)
	}
	var unsaved, unchecked error
	saved := time.Now()
	smaller, err := r.runner.failure(f.input(), r.desc).Shrink(ctx, f.lab, shrink.Goal{
		Fault: f.Fault, Flaky: f.Flaky(), Fixed: f.Set,
		Admits: func(s *scenario.Scenario) bool {
			own, err := f.keepsItsWay(s)
			unchecked = cmp.Or(unchecked, err)
			return own
		},
		Status: r.setStatus,
		Better: func(s shrink.Result) {
			if unsaved == nil && (r.kind.Costly || time.Since(saved) >= savePeriod) {
				better := f.clone()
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
func (r *refiner) dropUntaken(ctx context.Context, f refinement) error {
	s := f.input().Scenario
	if s == nil || !f.Shrinks() || !rules.Drawn(s) || len(s.States()) == 0 {
		return nil
	}
	o, err := r.runner.Run(ctx, f.Input, false)
	if err != nil || o.Played == nil {
		return err
	}
	if s = repro.WithoutUntaken(s, o.Played); s == nil {
		return nil
	}
	if o, err = r.runner.Run(ctx, s.Format(), false); err == nil && o.FailsWith(f.Key) {
		r.Folder.info.Stamp(s, r.Target.Dir, o)
		f.setInput(s.Format(), r.desc)
	}
	return err
}

// keepsItsWay reports whether a smaller input of a failure has not turned into one of a known cause.
func (f refinement) keepsItsWay(s *scenario.Scenario) (bool, error) {
	if slices.ContainsFunc(f.avoid, func(c *cause.Cause) bool { return c.TakenBy(f.lab, s) }) {
		return false, nil
	}
	if f.reaches == nil {
		return true, nil
	}
	return cause.Reaches(f.lab, s, *f.reaches)
}

// rateShrunk gives a failure the rate of its shrunk input. If that input never fails in a new process, the
// failure stays as it was found.
func (r *refiner) rateShrunk(ctx context.Context, f, found *Failure) error {
	if bytes.Equal(f.Input, found.Input) {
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
		*f = *found
	}
	return nil
}

// verify records the timeline. A scenario may have been shrunk in branches of snapshots:
// if it does not fail from the start, the failure stays as it was found.
func (r *refiner) verify(ctx context.Context, f, found *Failure) error {
	fails, err := r.trace(ctx, f)
	if fails || err != nil || !f.Steps || f.Flaky() || !f.Shrinks() {
		return err
	}
	r.Logf("the shrunk scenario of %q does not fail from the start; it stays as it was found", f.Key)
	*f = *found
	_, err = r.trace(ctx, f)
	return err
}

// trace records the timeline of a run that fails with the key of f. There
// is none of a hang, each run of which takes as long as the timeout, and of a
// failure that no longer happens.
func (r *refiner) trace(ctx context.Context, f *Failure) (fails bool, err error) {
	if !f.Shrinks() {
		return false, nil
	}
	for range f.tries() {
		o, err := r.runner.failure(f.input(), r.desc).Trace(ctx)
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
func (r *refiner) measure(ctx context.Context, f refinement) error {
	if !f.Shrinks() || f.Steps {
		return nil
	}
	rate, err := r.harness().MutantRate(ctx, f.Input, f.Key, f.Fault, r.kind.Others)
	f.Near = Neighborhood(rate)
	return err
}

// rateUnfinished gives a scenario the rate that shrinking had no time to measure.
func (r *refiner) rateUnfinished(ctx context.Context, f refinement) error {
	s := f.Parsed()
	if s == nil || s.Seeds > 0 || !f.Unfinished {
		return nil
	}
	f.lab.SetBudget(ctx)
	rate := f.lab.SeedRate(s, shrink.RateSeeds)
	f.editScenario(r.desc, func(s *scenario.Scenario) {
		s.Fails = rate.Hits
		s.Seeds = rate.Runs
	})
	return f.lab.Err()
}

func (r *refiner) harness() repro.Harness { return r.runner.harness(r.desc) }
