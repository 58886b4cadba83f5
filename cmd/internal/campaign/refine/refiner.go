package refine

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Config says how much work a failure gets.
type Config struct {
	Time        time.Duration // of the search, which all jobs may exceed by a few seconds; 0 is no limit
	ByRuns      bool          // the search ends after some runs, and at no time
	Shrink      time.Duration // for shrinking one failure and finding its cause; 0 is no limit
	Unminimized bool          // failures stay as they were found, and are told apart by keys and messages alone

	// MayShrink reports whether this campaign is to shrink a failure. Nil is always. It may block.
	MayShrink func(context.Context, *folder.Failure) bool

	Workers  int             // that search meanwhile
	Searched <-chan struct{} // closed when they have ended
	Events   chan<- any      // receives a Found, Minimized, Updated or Examined for each result
}

// A Refiner shrinks failures and tells them apart, one job after the other. It has processes of its
// own, so that no confirmation waits for it. Of the triage it uses only what does not change.
type Refiner struct {
	*triage.Triage
	Config
	runner *process.Runner
	past   *process.Runner // its runs go on past the checks of the known scenarios; nil without any
	pace   *process.Pace   // of runner; nil if the workers stop at the first failure
	budget *budget
	share  *examiningShare               // nil without known scenarios
	status atomic.Pointer[shrink.Status] // nil between jobs

	bugs      []*bug
	unstudied []refinement // reported failures whose causes wait until a run needs them
	backoffs  map[runKind]*backoff
	reported  map[string]*folder.Failure // by name
	doubtful  bool                       // the cause of some run has not been found

	builtPlain bool // the test binary without instrumentation
}

// New returns a refiner for the failures that t records. The caller must close it.
func New(t *triage.Triage, c Config) *Refiner {
	r := &Refiner{Triage: t, Config: c, backoffs: map[runKind]*backoff{}, reported: map[string]*folder.Failure{}}
	if t.GoesOn {
		r.pace = process.NewPace(c.Workers, c.Searched)
	}
	paced := t.Target
	paced.SetPace(r.pace)
	r.runner = process.NewRunner(paced, 2*t.Timeout)
	r.runner.Note = func(text string) { t.Logf("%s", text) }
	r.budget = &budget{runner: r.runner, most: c.Shrink, least: t.Engine.Budget().LeastWork}
	for _, k := range t.Known {
		if k.Cause != nil {
			r.bugs = append(r.bugs, &bug{known: k, own: k.Cause})
		}
	}
	if len(r.bugs) > 0 {
		r.past = r.runnerPastKnown()
		r.share = &examiningShare{meter: t.Target.Meter(), least: r.budget.least}
		if c.ByRuns {
			r.share.least *= leastByRuns
			r.share.needed = neededByRuns * r.share.least
		}
	}
	return r
}

// Start notes that the time of the search begins now.
func (r *Refiner) Start() {
	r.share.waive(0)
	if r.Time > 0 {
		r.budget.end = time.Now().Add(r.Time + shrinkGrace)
	}
}

// Do does one job: it shrinks the first failure of a key, or compares an earlier failure or a further failing run with
// the bugs that it has seen. Only one call may be in progress.
func (r *Refiner) Do(ctx context.Context, j triage.Suspect) (err error) {
	limited, stop := r.budget.start(ctx, j.Failure != nil || j.IsNovel && r.isNewKey(j.Key))
	defer stop()
	defer r.status.Store(nil)
	reported, before := len(r.reported), r.share.besideSearch()
	switch {
	case j.Failure != nil:
		err = r.first(ctx, limited, j.Failure)
	case j.Stored != nil:
		err = r.recall(ctx, limited, j.Stored, j.Input)
	default:
		err = r.examine(ctx, limited, j)
	}
	if j.Failure != nil || len(r.reported) > reported { // Config.Shrink bounds the work on a new failure
		r.share.waive(before)
	}
	return err
}

// Close ends the processes of the refiner.
func (r *Refiner) Close() {
	r.runner.Fresh()
	if r.past != nil {
		r.past.Fresh()
	}
}

// The search may call the next four methods during a job.

// Status returns how far the current job is, or nil.
func (r *Refiner) Status() *shrink.Status { return r.status.Load() }

// SetWaiting says how many failures wait. The current job leaves each of them an equal share of the time.
func (r *Refiner) SetWaiting(failures int) { r.budget.waiting.Store(int64(failures)) }

// SetAwaited says whether the workers wait for the refiner. If they do, its runs are not held back for their sake.
func (r *Refiner) SetAwaited(awaited bool) {
	if r.pace != nil {
		r.pace.SetAwaited(awaited)
	}
}

// HasSpentShare reports whether the next run has to wait until the workers have searched for longer.
func (r *Refiner) HasSpentShare() bool { return r.share != nil && r.share.spent() >= r.share.limit() }

func (r *Refiner) setStatus(s shrink.Status) { r.status.Store(&s) }

func (r *Refiner) harness() repro.Harness { return r.runner.Harness(r.Description) }

// A refiner sends these events while it does a job.
type (
	// Found carries a failure that has the key of an earlier failure, and another cause.
	Found struct{ Failure *folder.Failure }

	// Minimized carries a failure that is ready to be reported.
	Minimized struct{ Failure *folder.Failure }

	// Updated carries a failure that has changed since it was reported.
	Updated struct{ Failure *folder.Failure }

	// Examined says what has become of a failing run that is not a new failure.
	Examined struct {
		Ascribed *progress.Ascription // nil if the cause of the run was not found
		Aside    *wire.Aside          // nil if the run has the cause of a reported failure

		HasPassed bool // the run has ended at a known failure, and has now got through its other checks
	}
)

// UnlessCanceled returns err, or nil if it says that a context was canceled.
func UnlessCanceled(err error) error {
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}
