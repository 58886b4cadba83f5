package campaign

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/advice"
	"github.com/ijongo/ijongo/cmd/internal/campaign/coverage"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A search is the state of a running campaign. It belongs to the goroutine of run.
type search struct {
	Config
	desc     *wire.Description
	log      *os.File
	triage   *triage.Triage
	refiner  *refine.Refiner
	jobs     jobs
	aside    asides
	paused   atomic.Bool // the workers are to wait until their failing runs have been examined
	pending  *pending
	harmless int        // pending inputs that are not the cause of anything
	events   chan event // from the workers and the observer
	results  chan event // from the triage and the refiner, so that they do not wait behind the workers
	tally    *tally
	cover    *coverage.Coverage
	goals    goals
	halt     context.CancelFunc // ends the workers

	halted context.Context // ends with halt or an interrupt, but not when the time is over

	watching bool          // an observer is running
	idle     chan struct{} // closed when the workers have ended

	queue        []triage.Suspect // to be confirmed
	stale        []string         // why scenarios in testdata neither fail nor pass
	failing      *failingScenario // the first of them that fails, or nil
	unrepeated   bool             // a stored failure has passed in another run than the recorded one, with the same code
	stalled      bool             // a run made no progress when the search ended, and there is no timeout
	notRechecked int              // the number of earlier failures that an interrupt has kept from running again
	confirming   *triage.Suspect  // that the triage has now, or nil
	seen         map[string]bool  // keys that have been queued
	found        []*folder.Failure
	needs        []advice.Need              // of those failures, once the search has ended
	evaluations  progress.Evaluations       // of the annotated checks, likewise
	unconfirmed  map[string]*folder.Failure // saved suspects, by key
	gone         bool                       // ctx has ended
	ended        bool                       // the search has ended without an error, and every run has its class
	last         bool                       // the next report is the last
	reports      int                        // the number of progress reports so far
	nextWhy      int                        // the number of reports at which to write the next report on the annotations
	err          error                      // the first error
}

func newSearch(c Config, d *wire.Description, log *os.File, v *coverage.Coverage) (*search, error) {
	t, err := triage.New(triage.Config{
		Target: c.Target, Folder: c.Folder, Testdata: c.Testdata, Timeout: c.Timeout, Logf: c.Logf,
		Which: c.Which, Known: c.Known, KnownPatterns: c.KnownPatterns, Stored: c.Stored,
		GoesOn: c.goesOn(), NoScenarios: c.NoScenarios, ConfirmOnce: c.ConfirmOnce,
	}, d)
	if err != nil {
		return nil, err
	}
	s := &search{
		Config: c, desc: d, log: log, triage: t, cover: v, goals: newGoals(&c, d),
		jobs:   jobs{repeats: map[string]int{}, symptoms: map[string]bool{}},
		events: make(chan event, 64), results: make(chan event), idle: make(chan struct{}),
		seen: make(map[string]bool), unconfirmed: make(map[string]*folder.Failure),
	}
	s.refiner = refine.New(t, refine.Config{
		Time: c.Time, ByRuns: c.byRuns(), Shrink: c.Shrink, Unminimized: c.Unminimized, MayShrink: c.MayShrink,
		Workers: c.Workers, Searched: s.idle, Events: s.results,
	})
	s.pending, err = openPending(&s.Config, t.Unconfirmed)
	return s, err
}

func (s *search) run(ctx context.Context) (*Result, error) {
	confirming := meter.WithTask(ctx, wire.TaskConfirm)
	unjudged := s.judgeCommitted(confirming)
	s.tally = newTally(s.desc.Annotations, s.Workers) // the time of the search begins here
	working, halt := context.WithCancel(ctx)
	defer halt()
	s.halted = working
	if !s.Deadline.IsZero() {
		left := max(time.Until(s.Deadline), 1) // 0 would be no limit
		s.Time = min(cmp.Or(s.Time, left), left)
		s.refiner.Time = s.Time
	}
	if s.Time > 0 {
		var cancel context.CancelFunc
		working, cancel = context.WithTimeout(working, s.Time)
		defer cancel()
	}
	s.refiner.Start()
	s.halt = halt
	s.fail(unjudged)
	s.write(folder.Line{Type: "start", Start: &folder.Start{Time: time.Now().UTC().Truncate(time.Second), Engine: s.AFL.Name(), Seed: s.Seed, Workers: s.Workers, Feedback: s.Feedback, Goal: s.Goal}})
	for _, o := range s.Suspects {
		s.addSuspect(triage.Suspect{Outcome: o}, compareByKey)
	}
	s.fail(refine.UnlessCanceled(s.resumeKept(confirming)))
	s.fail(s.startWorkers(ctx, working))
	s.fail(s.addPending())
	s.loop(ctx)
	s.triage.Runner.Fresh()
	s.refiner.Close()
	s.reportUnconfirmed()
	if s.err == nil {
		s.fail(s.recheck(confirming))
	}
	if s.err == nil {
		s.fail(s.reportCommitted(confirming))
		s.fail(s.findNeeds(meter.WithTask(ctx, wire.TaskExamine)))
		s.fail(s.traceFailures(confirming))
		s.fail(s.traceKnown(meter.WithTask(ctx, wire.TaskShrink)))
	}
	s.ended = s.err == nil
	s.last = true
	s.fail(s.pending.close())
	s.fail(s.keepDearest())
	s.fail(s.keepNearest(ctx))
	p := s.report()
	why := s.writeWhy()
	s.fail(s.cover.ShortenDifferences(ctx, process.NewRunner(s.Target, s.Timeout)))
	s.fail(s.cover.Save(p))
	s.write(folder.Line{Type: "end", Interrupted: ctx.Err() != nil})
	return &Result{
		Progress: p, Why: why, Found: s.found, Evaluations: s.evaluations, Differences: s.cover.Differences(p.Runs), Interrupted: ctx.Err() != nil,
	}, s.result()
}

// startWorkers starts the workers, which run until ctx ends. With AFL++ it also starts an observer, which runs until
// observing ends.
func (s *search) startWorkers(observing, ctx context.Context) error {
	if s.AFL != nil {
		if good, err := s.seedInstances(ctx); good == 0 || err != nil {
			s.tally.alive = 0
			if ctx.Err() != nil {
				return nil
			}
			return err
		}
		s.observe(observing)
	}
	for i := range s.Workers {
		run := s.worker(i)
		go func() {
			defer fatal.OnPanic()
			s.events <- workerEnded{run(ctx)}
		}()
	}
	return nil
}

// worker returns the function of worker i. It returns when the worker has done its share
// or ctx ends.
func (s *search) worker(i int) func(ctx context.Context) error {
	runs := share(s.Execs, s.Workers, i)
	if s.AFL != nil {
		return (&instance{search: s, index: i, quota: runs}).run
	}
	return (&worker{search: s, index: i, quota: runs}).run
}

// share returns the part of all runs for worker i.
func share(all uint64, workers, i int) uint64 {
	n := all / uint64(workers)
	if uint64(i) < all%uint64(workers) {
		n++
	}
	return n
}

// Reports come less often than every second if they would take more than 1/reportShare of the time. With many
// suspicions both a report and the search take longer, so the cost of reports would otherwise grow with the square.
const reportShare = 5

// loop receives events until the workers have ended and the last failure is refined.
func (s *search) loop(ctx context.Context) {
	second := time.Tick(time.Second)
	var nextReport time.Time
	for {
		s.dropKnown()
		s.startTriage(ctx)
		s.startRefiner(ctx)
		s.pauseWorkers()
		if s.isIdle() {
			return
		}
		select {
		case e := <-s.events:
			s.receive(e)
		case e := <-s.results:
			s.receive(e)
		case <-second:
			if began := time.Now(); began.After(nextReport) {
				p := s.report()
				nextReport = began.Add(reportShare * time.Since(began))
				if s.cover.Due() {
					s.fail(s.cover.Save(p))
				}
			}
			s.fail(s.addPending())
		}
		if ctx.Err() != nil {
			s.gone = true
			s.dropSuspects()
		}
	}
}

// startTriage gives the next suspect to the triage, if that is free.
func (s *search) startTriage(ctx context.Context) {
	if s.confirming != nil || len(s.queue) == 0 {
		return
	}
	next := s.queue[0]
	s.confirming, s.queue = &next, s.queue[1:]
	go func() {
		defer fatal.OnPanic()
		s.results <- suspectDecided{s.triage.Decide(meter.WithTask(ctx, wire.TaskConfirm), next)}
	}()
}

// startRefiner gives the refiner the job that is due, if there is one. It also tells it how many failures wait.
func (s *search) startRefiner(ctx context.Context) {
	if i := s.nextJob(); i >= 0 {
		job := s.jobs.waiting[i]
		s.jobs.waiting = slices.Delete(s.jobs.waiting, i, i+1)
		s.jobs.refining = true
		go func() {
			defer fatal.OnPanic()
			s.results <- jobEnded{s.refiner.Do(meter.WithTask(ctx, wire.TaskExamine), job)}
		}()
	}
	s.refiner.SetWaiting(s.waitingFailures())
}

// hasSuspects reports whether a suspect is being confirmed, or waits for that.
func (s *search) hasSuspects() bool { return s.confirming != nil || len(s.queue) > 0 }

// isIdle reports whether the workers and the observer have ended, and the triage and the refiner are not at work.
func (s *search) isIdle() bool {
	return s.tally.alive == 0 && !s.watching && !s.hasSuspects() && !s.jobs.refining
}

// fail stops the campaign on its first error.
func (s *search) fail(err error) {
	if err != nil {
		s.err = cmp.Or(s.err, err)
		s.halt()
	}
}

// result returns the error of the campaign. For a full disk it says what to do.
func (s *search) result() error {
	if errors.Is(s.err, syscall.ENOSPC) {
		return fmt.Errorf("%w (%s)", s.err, resume(s.Folder.Dir))
	}
	return s.err
}
