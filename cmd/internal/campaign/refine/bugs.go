package refine

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A bug is a failure or a known scenario, and the ways to it.
type bug struct {
	failure *folder.Failure
	known   *known.Bug
	own     *cause.Cause
	learned []*cause.Cause // of later runs; no cause is compared with them, lest a chain of them join two bugs
}

// mostLearned bounds the ways that a bug learns.
const mostLearned = 16

func (b *bug) ascription() *progress.Ascription {
	if b.known != nil {
		return &progress.Ascription{To: b.known.Path, Known: true}
	}
	return &progress.Ascription{To: b.failure.Name}
}

// waysTo returns the causes that may explain a failure with a key, and the bug of each.
func (r *Refiner) waysTo(key string) (ways []*cause.Cause, of map[*cause.Cause]*bug) {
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

// A runKind is the key of failing runs, and their place if no bug has that so far.
type runKind struct{ key, place string }

// A backoff keeps the runs of a kind from taking all the time, if they always have an old cause.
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
func (r *Refiner) mayPass() bool { return len(r.reported) == 0 && !r.doubtful }

// isReported reports whether the search has a failure with the check and the message of a run.
func (r *Refiner) isReported(o wire.Outcome) bool {
	for _, f := range r.reported {
		if f.Same()(o) {
			return true
		}
	}
	return false
}

// isNewKey reports whether no failure of the search has a key, and no known scenario may explain it.
func (r *Refiner) isNewKey(key string) bool {
	for _, f := range r.reported {
		if f.Key == key {
			return false
		}
	}
	return len(r.Known.Causes(key)) == 0
}

// examine ascribes a failing run to a bug, reports it as a failure with another cause, or sets it aside.
func (r *Refiner) examine(ctx, limited context.Context, j triage.Suspect) error {
	to, settled, err := r.findBug(ctx, limited, &j)
	switch {
	case !settled:
		r.doubtful = true
		left := j.Left("and the search could not tell whether it has another cause")
		if r.Unminimized {
			left = j.Left("with the message of a reported failure, and maybe another cause (to tell them apart, leave out -shrink off)")
		}
		r.Events <- Examined{Aside: &left}
	case to == nil: // findBug has reported the run as a new failure
	case to.known != nil:
		known := triage.AsideOf(wire.Known, "with the cause of a known scenario", j.Outcome)
		r.Events <- Examined{Ascribed: to.ascription(), Aside: &known}
		if err == nil && j.Outage == "" {
			err = r.goPast(ctx, j)
		}
	default:
		r.Events <- Examined{Ascribed: to.ascription()}
	}
	return err
}

// findBug returns the bug whose cause the run of a job has, or nil if it has become a failure. If the run is not
// settled, the job may have a shorter one in its place.
func (r *Refiner) findBug(ctx, limited context.Context, j *triage.Suspect) (to *bug, settled bool, err error) {
	run := *j
	if err := r.studyPostponed(limited, run.Key); err != nil {
		return nil, false, err
	}
	ways, of := r.waysTo(run.Key)
	a := cause.Ascription{}
	if len(ways) > 0 {
		ascribing := limited
		if r.mayPass() { // few runs wait then, and each takes only a few more
			ascribing = ctx
		}
		spare, stop := r.share.spare(limited, r.runner)
		defer stop()
		switch a, err = engines.FailureOf(r.harness(), run.Parsed).Ascribe(ascribing, spare, ways, run.Key); {
		case a.Cause != nil:
			return of[a.Cause], true, nil
		case a.Rest == nil:
			return nil, false, err
		}
		if a.Leak != nil {
			run.Outcome = a.Leak.Outcome
		}
		run.Parsed = repro.InputOf(a.Rest)
		run.Input = run.Parsed.Data
	}
	kind := runKind{run.Key, a.Place}
	if r.backoffs[kind] == nil {
		r.backoffs[kind] = new(backoff)
	}
	onlyMessagesDiffer := r.Unminimized || len(ways) == 0
	if j.Outage != "" || r.isReported(run.Outcome) && (onlyMessagesDiffer || !r.backoffs[kind].due()) {
		return nil, false, err
	}
	f, err := r.Establish(limited, r.runner, run)
	if f == nil {
		return nil, false, err
	}
	if r.Unminimized && r.isReported(f.Outcome()) { // without the known steps, the run may have another message
		return nil, false, nil
	}
	f.FoundIn = j.FoundIn
	// Shrinking prefers what fails most often, and must not turn this run into a way that it has not taken.
	w := r.begin(ctx, f)
	w.avoid = slices.DeleteFunc(ways, func(way *cause.Cause) bool { return r.Unminimized || way.TakenBy(w.lab, a.Rest) })
	w.leak = a.Leak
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
func (r *Refiner) recall(ctx, limited context.Context, old *folder.Failure, own []byte) error {
	if err := r.studyPostponed(limited, old.Key); err != nil {
		return err
	}
	ways, _ := r.waysTo(old.Key)
	if len(ways) == 0 || len(old.Damaged) > 0 || r.reported[old.Name] != nil {
		return nil
	}
	if within, err := r.WithinSettings(limited, r.runner, own, []*folder.Failure{old}); len(within) == 0 {
		return err
	}
	f, err := r.Revive(limited, r.runner, old, func(o wire.Outcome) bool { return o.FailsWith(old.Key) && !repro.Fatal(o.Ending) })
	if f == nil {
		return err
	}
	_, _, err = r.compare(ctx, limited, r.begin(ctx, f))
	return err
}

// compare refines a failure that has not been recorded, and records it if its cause is new. Otherwise it
// returns whose cause it has. It is not settled if that cannot be told.
func (r *Refiner) compare(ctx, limited context.Context, w refinement) (to *bug, settled bool, err error) {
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
	case c == nil && r.isNewKey(f.Key): // it may be a reported bug, but no report would have its key
		return nil, true, r.report(limited, f)
	case c == nil:
		return nil, false, nil
	}
	if same := ordered.Find(r.bugs, func(b *bug) bool { return b.own.IsSame(c) }); same != nil {
		return same, true, r.learn(limited, same, f, c)
	}
	lacksTime := f.Unfinished && w.reaches == nil && len(r.Known.Causes(f.Key)) > 0
	if !c.Known() && (lacksTime || r.isReported(f.Outcome())) { // a report would say nothing new, so the run is only counted
		return nil, false, nil
	}
	maps.DeleteFunc(r.backoffs, func(kind runKind, _ *backoff) bool { return kind.key == f.Key })
	r.bugs = append(r.bugs, &bug{failure: f, own: c})
	diagnosing, stop := r.budget.limit(limited, forCause)
	defer stop()
	return nil, true, errors.Join(r.diagnose(diagnosing, w), r.report(limited, f))
}

// learn adds a further way to a bug. If its scenario is clearly better, the failure takes that.
func (r *Refiner) learn(ctx context.Context, b *bug, f *folder.Failure, c *cause.Cause) error {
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
	f.Name, f.Known, f.Committed = old.Name, old.Known, old.Committed
	f.FoundIn = old.FoundIn
	b.failure = f
	err := r.writeTried(ctx, f)
	r.Events <- Updated{f.Clone()}
	return err
}
