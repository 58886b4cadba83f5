package campaign

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cause is what the scenario of a cluster's failure needs.
type Cause struct {
	Text     string   // the moves and settings, in words
	Moves    []string `json:",omitempty"` // in order, each with its state if it needs one
	Settings []string `json:",omitempty"` // NAME=VALUE
	Traits   []string `json:",omitempty"` // what its failing runs share and passing ones lack, if failures were told apart
}

// A Symptom is another check that the cause of a failure violates.
type Symptom struct {
	Key  string
	Name string // of the failure that records it
}

// describe returns a cause for its failure, or nil if it is not known.
func describe(c *cause.Cause) *Cause {
	if c == nil || !c.Known() {
		return nil
	}
	d := &Cause{Text: c.String()}
	for _, m := range c.Moves {
		d.Moves = append(d.Moves, m.String())
	}
	for i := range c.Settings {
		d.Settings = append(d.Settings, c.Settings[i:i+1].String())
	}
	traits := c.Traits
	if !engine.OfScenario(c.Scenario).Servers { // they have one for each edge
		traits = trait.OnePerFunction(traits)
	}
	for _, t := range traits {
		d.Traits = append(d.Traits, traitText(t.Sighting))
	}
	return d
}

func traitText(t trait.Sighting) string {
	if t.Pos == "" {
		return t.Text
	}
	return fmt.Sprintf("%s: %s", t.Pos, t.Text)
}

// A bug is a failure or a known scenario, and the ways to it.
type bug struct {
	failure *Failure
	known   *Known
	own     *cause.Cause
	learned []*cause.Cause // of later runs; no cause is compared with them, lest a chain of them join two bugs
}

// mostLearned bounds the ways that a bug learns.
const mostLearned = 16

func (b *bug) ascription() *Ascription {
	if b.known != nil {
		return &Ascription{To: b.known.Path, Known: true}
	}
	return &Ascription{To: b.failure.Name}
}

// waysTo returns the causes that may explain a failure with a key, and the bug of each.
func (r *refiner) waysTo(key string) (ways []*cause.Cause, of map[*cause.Cause]*bug) {
	of = map[*cause.Cause]*bug{}
	for _, b := range r.bugs {
		for _, way := range append([]*cause.Cause{b.own}, b.learned...) {
			if way.Concerns(key) {
				ways, of[way] = append(ways, way), b
			}
		}
	}
	return ways, of
}

// A backoff keeps the runs of a key from taking all the time, if they always have an old cause.
type backoff struct{ fruitless, skip int }

// mostSkipped bounds the runs that are left out between two that are shrunk.
const mostSkipped = 31

// due reports whether the next run is to be shrunk. If so, it counts as fruitless from now on.
func (b *backoff) due() bool {
	if b.skip > 0 {
		b.skip--
		return false
	}
	b.skip = min(1<<min(b.fruitless, 8)-1, mostSkipped)
	b.fruitless++
	return true
}

// mayPass reports whether the search has no failure yet, and no run whose cause it has not found.
func (r *refiner) mayPass() bool { return len(r.reported) == 0 && !r.doubtful }

// isReported reports whether the search has a failure with the check and the message of a run.
func (r *refiner) isReported(o wire.Outcome) bool {
	for _, f := range r.reported {
		if f.Same()(o) {
			return true
		}
	}
	return false
}

// outcome returns how the run of a failure has failed.
func (f *Failure) outcome() wire.Outcome {
	return wire.Outcome{Fault: f.Fault, Key: f.Key, Text: f.Text, Facts: f.Facts}
}

// examine ascribes a failing run to a bug, reports it as a failure with another cause, or sets it aside.
func (r *refiner) examine(ctx, limited context.Context, j suspect) error {
	to, settled, err := r.findBug(ctx, limited, &j)
	switch {
	case !settled:
		r.doubtful = true
		left := j.left("and the search could not tell whether it has another cause")
		if r.Unminimized {
			left = j.left("with the message of a reported failure, and maybe another cause (to tell them apart, leave out -shrink off)")
		}
		r.out <- runExamined{aside: &left}
	case to == nil: // findBug has reported the run as a new failure
	case to.known != nil:
		known := aside(wire.Known, "with the cause of a known scenario", j.Outcome)
		r.out <- runExamined{ascribed: to.ascription(), aside: &known}
		if err == nil && j.excuse == "" {
			err = r.goPast(ctx, j)
		}
	default:
		r.out <- runExamined{ascribed: to.ascription()}
	}
	return err
}

// findBug returns the bug whose cause the run of a job has, or nil if it has become a failure. If the run is not
// settled, the job may have a shorter one in its place.
func (r *refiner) findBug(ctx, limited context.Context, j *suspect) (to *bug, settled bool, err error) {
	o := j.Outcome
	ways, of := r.waysTo(o.Key)
	a := cause.Ascription{}
	if len(ways) > 0 {
		ascribing := limited
		if r.mayPass() { // few runs wait then, and each takes only a few more
			ascribing = ctx
		}
		spare, stop := r.share.spare(limited, r.runner)
		defer stop()
		switch a, err = cause.Ascribe(ascribing, spare, r.harness(), ways, engine.Parse(o.Input, r.desc), o.Key); {
		case a.Cause != nil:
			return of[a.Cause], true, nil
		case a.Rest == nil:
			return nil, false, err
		}
		o.Input = a.Rest.Format()
	}
	if r.backoffs[o.Key] == nil {
		r.backoffs[o.Key] = new(backoff)
	}
	onlyMessagesDiffer := r.Unminimized || len(ways) == 0
	if j.excuse != "" || r.isReported(o) && (onlyMessagesDiffer || !r.backoffs[o.Key].due()) {
		return nil, false, err
	}
	f, err := r.establish(limited, r.runner, o)
	if f == nil {
		return nil, false, err
	}
	if r.Unminimized && r.isReported(f.outcome()) { // without the known moves, the run may have another message
		return nil, false, nil
	}
	f.FoundIn = j.foundIn
	// Shrinking prefers what fails most often, and must not turn this run into a way that it has not taken.
	w := r.begin(ctx, f)
	w.avoid = slices.DeleteFunc(ways, func(way *cause.Cause) bool { return r.Unminimized || way.TakenBy(w.lab, a.Rest) })
	if len(a.Foreign) > 0 {
		w.reaches = new(cause.Telling(a.Foreign))
		f.Foreign = traitText(*w.reaches)
	}
	to, settled, err = r.compare(ctx, limited, w)
	if !settled {
		j.Input, j.Played, j.Text, j.Facts = f.Input, nil, f.Text, f.Facts
	}
	return to, settled, err
}

// recall compares an earlier failure that still fails, so that another cause is reported under its name.
// own is an input of this campaign.
func (r *refiner) recall(ctx, limited context.Context, old *Failure, own []byte) error {
	ways, _ := r.waysTo(old.Key)
	if len(ways) == 0 || len(old.Damaged) > 0 || r.reported[old.Name] != nil {
		return nil
	}
	if within, err := r.withinSettings(limited, r.runner, own, []*Failure{old}); len(within) == 0 {
		return err
	}
	f, err := r.revive(limited, r.runner, old, func(o wire.Outcome) bool { return o.FailsWith(old.Key) && !repro.Fatal(o.Fault) })
	if f == nil {
		return err
	}
	_, _, err = r.compare(ctx, limited, r.begin(ctx, f))
	return err
}

// compare refines a failure that has not been recorded, and records it if its cause is new. Otherwise it
// returns whose cause it has. It is not settled if that cannot be told.
func (r *refiner) compare(ctx, limited context.Context, w refinement) (to *bug, settled bool, err error) {
	f := w.Failure
	c, err := r.refine(ctx, limited, w)
	if err == nil && c == nil && r.studies(f) {
		c, err = r.studyAgain(limited, w)
	}
	switch {
	case err != nil:
		return nil, false, err
	case r.Unminimized, c == nil && w.reaches != nil: // it lacks the known causes, or its foreign code is evidence enough
		return nil, true, r.report(limited, f)
	case c == nil:
		return nil, false, nil
	}
	if i := slices.IndexFunc(r.bugs, func(b *bug) bool { return cause.Same(b.own, c) }); i >= 0 {
		return r.bugs[i], true, r.learn(limited, r.bugs[i], f, c)
	}
	lacksTime := f.Unfinished && w.reaches == nil && len(r.knownCauses(f.Key)) > 0
	if !c.Known() && (lacksTime || r.isReported(f.outcome())) { // a report would say nothing new, so the run is only counted
		return nil, false, nil
	}
	delete(r.backoffs, f.Key)
	r.bugs = append(r.bugs, &bug{failure: f, own: c})
	diagnosing, stop := r.budget.limit(limited, forCause)
	defer stop()
	return nil, true, errors.Join(r.diagnose(diagnosing, w), r.report(limited, f))
}

// report records a further failure of a key. Its name follows from its cause, so that shards agree on it.
func (r *refiner) report(ctx context.Context, f *Failure) error {
	if !f.Known {
		text := ""
		if f.Cause != nil {
			text = f.Cause.Text
		}
		f.Name = r.freeName(f.Key, text)
	}
	if err := r.writeTried(ctx, f); err != nil {
		return err
	}
	r.reported[f.Name] = f
	r.out <- failureFound{f.clone()}
	r.out <- failureMinimized{f.clone()}
	return nil
}

// learn adds a further way to a bug. If its scenario is clearly better, the failure takes that.
func (r *refiner) learn(ctx context.Context, b *bug, f *Failure, c *cause.Cause) error {
	own := b.own
	better := b.failure != nil && !f.Known && c.Key == own.Key && c.Better(own)
	if better {
		b.own, c = c, own
	}
	if b.known != nil {
		c.Accept()
	}
	if c.Known() && len(b.learned) < mostLearned {
		b.learned = append(b.learned, c)
	}
	if !better {
		return nil
	}
	old := b.failure
	f.Name, f.Known, f.committed = old.Name, old.Known, old.committed
	f.FoundIn = old.FoundIn
	b.failure = f
	err := r.writeTried(ctx, f)
	r.out <- failureUpdated{f.clone()}
	return err
}

// writeTried records a new scenario, and whether plain go test fails with it. That test needs the recorded file.
func (r *refiner) writeTried(ctx context.Context, f *Failure) error {
	if err := unlessCanceled(r.tryVariables(ctx, f)); err != nil {
		return err
	}
	if err := r.write(f); err != nil || !r.worthPlainBuild(f) {
		return err
	}
	return errors.Join(unlessCanceled(r.tryPlain(ctx, f)), r.write(f))
}

// update records a failure again that has been reported.
func (r *refiner) update(f *Failure) error {
	err := r.write(f)
	r.out <- failureUpdated{f.clone()}
	return err
}

// studies reports whether the cause of a failure is looked for.
func (r *refiner) studies(f *Failure) bool {
	return f.Scenario != "" && !r.Unminimized && r.hasCause(f)
}

// study finds what a failure needs. The search for that ends with bounded, and what is known by then is compared
// with other runs until limited ends. It returns nil if that does first.
func (r *refiner) study(bounded, limited context.Context, f refinement) (*cause.Cause, error) {
	s := f.Parsed()
	if s == nil {
		return nil, nil
	}
	defer f.stateCause(r.desc)
	of := cause.Of
	if !r.apart { // no verdict depends on it, and the report waits
		of = cause.Briefly
	}
	f.lab.SetBudget(bounded)
	c, err := of(f.lab, s.Clone(), f.Key)
	if err == nil || errors.Is(err, context.Canceled) {
		f.Cause, err = describe(c), limited.Err()
	}
	if err == nil && r.apart {
		f.lab.SetBudget(limited)
		err = c.Detail(f.lab)
	}
	if errors.Is(err, context.Canceled) {
		return nil, nil
	}
	f.Cause = describe(c)
	return c, err
}

// studyAgain is study for a failure whose [Config.Shrink] is over, and that has to be told from others. No report
// waits for it, so it gets that time once more.
func (r *refiner) studyAgain(limited context.Context, f refinement) (*cause.Cause, error) {
	bounded, stop := r.budget.limit(limited, whole)
	defer stop()
	return r.study(bounded, limited, f)
}

// stateCause writes the cause of a failure into its scenario. It is what -known accepts later.
func (f *Failure) stateCause(d *wire.Description) {
	if f.Cause != nil && engine.Of(d).Servers {
		f.editScenario(d, func(s *scenario.Scenario) { s.Cause = f.Cause.Text })
	}
}
