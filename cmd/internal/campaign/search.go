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

	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A search is the state of a running campaign. It belongs to the goroutine of run.
type search struct {
	Config
	desc     *wire.Description
	log      *os.File
	triage   *triage
	refiner  *refiner
	jobs     jobs
	aside    asides
	held     atomic.Bool // the workers are to wait until their failing runs have been examined
	pending  *pending
	harmless int // pending inputs that are not the cause of anything
	events   chan event
	tally    *tally
	cover    *coverage
	growth   growthLog
	halt     context.CancelFunc // ends the workers

	halted context.Context // ends with halt or an interrupt, but not when the time is over

	watching bool          // an observer is running
	idle     chan struct{} // closed when the workers have ended

	queue        []suspect        // to be confirmed
	stale        []string         // why scenarios in testdata neither fail nor pass
	failing      *failingScenario // the first of them that fails, or nil
	unrepeated   bool             // a stored failure has passed in another run than the recorded one, with the same code
	stalled      bool             // a run made no progress when the search ended, and there is no timeout
	notRechecked int              // the number of earlier failures that an interrupt has kept from running again
	busy         bool             // a suspect is being confirmed
	confirming   string           // its title
	seen         map[string]bool  // keys that have been queued
	found        []*Failure
	needs        []Need              // of those failures, once the search has ended
	unconfirmed  map[string]*Failure // saved suspects, by key
	gone         bool                // ctx has ended
	ended        bool                // the search has ended without an error, and every run has its class
	last         bool                // the next report is the last
	reports      int                 // the number of progress reports so far
	nextWhy      int                 // the number of reports at which to write the next report on the annotations
	err          error               // the first error
}

func newSearch(c Config, d *wire.Description, log *os.File, v *coverage) (*search, error) {
	t, err := newTriage(c, d)
	if err != nil {
		return nil, err
	}
	crashes, err := openPending(c.Folder)
	if err != nil {
		return nil, err
	}
	crashes.config = c
	crashes.records = t.unconfirmed
	idle := make(chan struct{})
	return &search{
		Config: c, desc: d, log: log, triage: t, refiner: newRefiner(t, idle), jobs: jobs{repeats: map[string]int{}, symptoms: map[string]bool{}}, pending: crashes, cover: v,
		events: make(chan event, 64),
		tally:  newTally(d.Annotations, c.Workers),
		seen:   make(map[string]bool), unconfirmed: make(map[string]*Failure),
		idle:   idle,
		growth: newGrowthLog(),
	}, nil
}

func (s *search) run(ctx context.Context) (*Result, error) {
	confirming := forTask(ctx, wire.TaskConfirm)
	unjudged := s.judgeCommitted(confirming)
	s.tally = newTally(s.desc.Annotations, s.Workers) // the time of the search begins here
	working, halt := context.WithCancel(ctx)
	defer halt()
	s.halted = working
	if s.Time > 0 {
		var cancel context.CancelFunc
		working, cancel = context.WithTimeout(working, s.Time)
		defer cancel()
	}
	s.refiner.share.waive(0)
	s.halt = halt
	s.fail(unjudged)
	s.write(line{Type: "start", Start: &Start{time.Now().UTC().Truncate(time.Second), s.AFL.Name(), s.Seed, s.Workers, s.Feedback, s.Goal}})
	for _, o := range s.Suspects {
		s.addSuspect(suspect{Outcome: o}, compareByKey)
	}
	s.fail(unlessCanceled(s.resumeKept(confirming)))
	s.fail(s.startWorkers(ctx, working))
	go s.triage.work(confirming)
	go s.refiner.work(forTask(ctx, wire.TaskExamine))
	s.fail(s.addPending())
	s.loop(ctx)
	s.triage.close()
	s.refiner.close()
	s.reportUnconfirmed()
	if s.err == nil {
		s.fail(s.recheck(confirming))
	}
	if s.err == nil {
		s.fail(s.reportCommitted(confirming))
		s.fail(s.findNeeds(forTask(ctx, wire.TaskExamine)))
	}
	s.ended = s.err == nil
	s.last = true
	s.fail(s.pending.close())
	s.fail(s.keepDearest())
	p := s.report()
	why := s.writeWhy()
	s.fail(s.shortenDifferences(ctx))
	s.fail(s.cover.save(p))
	s.write(line{Type: "end", Interrupted: ctx.Err() != nil})
	return &Result{Progress: p, Why: why, Found: s.found, Evaluations: s.evaluations(), Interrupted: ctx.Err() != nil}, s.result()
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
	events := share(s.Events, s.Workers, i)
	if s.AFL != nil {
		return (&instance{search: s, index: i, quota: runs}).run
	}
	return (&worker{search: s, index: i, quota: quota{runs, events}}).run
}

// share returns the part of all runs or events for worker i.
func share(all uint64, workers, i int) uint64 {
	n := all / uint64(workers)
	if uint64(i) < all%uint64(workers) {
		n++
	}
	return n
}

// loop receives events until the workers have ended and the last failure is refined.
func (s *search) loop(ctx context.Context) {
	second := time.Tick(time.Second)
	for {
		s.dropKnown()
		s.holdWorkers()
		s.refiner.budget.waiting.Store(int64(s.waitingFailures()))
		job := s.nextJob()
		if job < 0 && s.isIdle() {
			return
		}
		// A channel stays nil, which disables its case, while there is nothing to send on it.
		var toRefiner, toTriage chan<- suspect
		var nextJob, nextSuspect suspect
		if job >= 0 {
			toRefiner = s.refiner.in
			nextJob = s.jobs.waiting[job]
		}
		if len(s.queue) > 0 && !s.busy {
			toTriage = s.triage.in
			nextSuspect = s.queue[0]
		}
		select {
		case e := <-s.events:
			s.receive(e)
		case toTriage <- nextSuspect:
			s.queue = s.queue[1:]
			s.busy = true
			s.confirming = nextSuspect.title()
		case v := <-s.triage.out:
			s.confirmed(v)
		case toRefiner <- nextJob:
			s.jobs.waiting = slices.Delete(s.jobs.waiting, job, job+1)
			s.jobs.refining = true
		case e := <-s.refiner.out:
			s.receive(e)
		case <-second:
			p := s.report()
			if s.cover.due() {
				s.fail(s.cover.save(p))
			}
			s.fail(s.addPending())
		}
		if ctx.Err() != nil {
			s.gone = true
			s.dropSuspects()
		}
	}
}

// isIdle reports whether the workers and the observer have ended, and the triage and the refiner are not at work.
func (s *search) isIdle() bool {
	confirming := s.busy || len(s.queue) > 0
	return s.tally.alive == 0 && !s.watching && !confirming && !s.jobs.refining
}

// A comparison says how a failing run is told apart from earlier failures.
type comparison int

const (
	compareByKey   comparison = iota // a run with the same key is the same failure
	compareByCause                   // a run with the same key may be examined for another cause
)

// addSuspect queues a failing run, unless one with the same key has been queued. A worker
// that waits for its suspect always gets it confirmed.
func (s *search) addSuspect(c suspect, how comparison) {
	s.jobs.heard++
	c.order = s.jobs.heard
	if c.died {
		s.tally.restarts++
	}
	if class := s.triage.class(&c.Outcome); class != "" {
		s.tally.past.Known++
		s.setAsideEnded(aside(class, "", c.Outcome))
		s.clear(c)
		c.answer(false)
		return
	}
	if how == compareByCause && s.isRepeat(&c.Outcome) {
		s.tally.past.Count(verdict.Known, true)
		c.isCounted = true
		s.addRepeat(c)
		return
	}
	if s.seen[c.Key] && (s.KeepGoing || !c.died) {
		s.dropSuspect(c)
		return
	}
	s.seen[c.Key] = true
	s.saveUnconfirmed(c)
	s.queue = append(s.queue, c)
}

// dropKnown removes suspects from the front of the queue whose failure has been recorded
// in the meantime.
func (s *search) dropKnown() {
	for len(s.queue) > 0 && s.index(s.queue[0].Key) >= 0 {
		s.dropSuspect(s.queue[0])
		s.queue = s.queue[1:]
	}
}

// dropSuspect drops a suspect. If it was an entry of the corpus, it stays in suspects/,
// and the next campaign confirms it: a worker may have been killed from outside, or too
// slow.
func (s *search) dropSuspect(c suspect) {
	s.clear(c)
	c.answer(!s.KeepGoing)
}

// clear removes the file of a dropped suspect from suspects/, unless its input was an entry of the corpus.
func (s *search) clear(c suspect) {
	if !c.died {
		return
	}
	buried, err := s.Folder.buried(c.Input)
	if err == nil && len(buried) == 0 {
		err = s.Folder.cleared(c.Input)
	}
	s.fail(err)
}

// index returns the index in found of the failure with this key, or -1.
func (s *search) index(key string) int {
	return slices.IndexFunc(s.found, func(f *Failure) bool { return f.Key == key || f.former != "" && f.former == key })
}

// dropSuspects drops the waiting suspects after an interrupt. A suspect that ended its
// process stays in suspects/.
func (s *search) dropSuspects() {
	for _, c := range s.queue {
		s.leaveSuspect(c)
		c.answer(true)
	}
	s.queue = nil
}

// leaveSuspect counts a hang or a lack of memory that the campaign has no time to confirm. Other suspects
// have been saved as failures, or were killed by whoever has ended the campaign.
func (s *search) leaveSuspect(c suspect) {
	if !c.pending && (c.Fault == wire.Hang || c.Fault == wire.Memory) {
		s.setAsideEnded(aside(wire.Unexamined, "and the search ended before that was confirmed", c.Outcome))
	}
}

// confirmed takes a suspect back from the triage, with its failure or the reason why it has none.
func (s *search) confirmed(v suspect) {
	s.busy = false
	s.confirming = ""
	s.fail(unlessCanceled(v.err))
	if v.failure != nil {
		s.tally.credit(creditTo(s.desc, v.causes, wire.Yield{Failures: 1}))
		s.seen[v.failure.Key] = true
		s.addFailure(v.failure)
		v.failure = v.failure.clone() // the refiner changes it
		s.jobs.add(v)
		s.addOthers(v.order, v.others)
	}
	if v.err == nil {
		s.settle(v)
	} else {
		s.leaveSuspect(v)
	}
	if v.aside != nil && !v.pending {
		s.setAsideEnded(*v.aside)
	}
	if v.note != "" {
		if v.pending {
			s.logHarmless(v.note)
		} else {
			s.Logf("%s", v.note)
		}
		delete(s.seen, v.Key)
	}
	if v.pending {
		if v.err == nil {
			s.fail(s.dropPending(v))
		}
		s.fail(s.addPending())
	}
	v.answer(v.failure != nil && !s.KeepGoing || v.err != nil)
}

// addFailure counts a failure when it has been recorded.
func (s *search) addFailure(f *Failure) {
	s.tally.failed()
	s.found = append(s.found, f)
	s.Failed(f)
	if !s.KeepGoing {
		s.halt()
	}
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
