package campaign

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/campaign/afl"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/failure/judge"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Progress is reported once a second. stats.jsonl gets only some of the reports, and
// fewer of those on the annotations, because they are long.
const (
	statsDense   = 60 // reports at the start that are all written
	statsEvery   = 5  // of the later ones, one of these is written
	methodsEvery = 60 // of the reports, one in so many has each method and state, and so does the last
	whyFirst     = 60 // reports before the first one on the annotations; the next comes after a quarter more, and so on
)

// An event is a message of a worker to the search. Apart from worker, Spent and the
// fields of a failure, one field is set.
type event struct {
	wire.Message // its Spent is that of all processes of the worker until now

	worker  int
	afl     *afl.Stats  // the report of an instance of AFL++, with Stats
	stop    chan<- bool // with a failure that ended its process: says whether to stop
	causes  []ijon.ID   // of that failure
	ended   bool        // the process has ended, after runs
	runs    uint64
	cut     bool   // the search has ended during the last of them
	again   bool   // another process follows one that was killed
	held    int64  // the process has ended because it held so many bytes; a new one follows
	over    bool   // the worker has ended
	note    string // for the user
	watched *watched
	err     error
}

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

	watching bool          // an observer is running
	idle     chan struct{} // closed when the workers have ended

	queue       []suspect        // to be confirmed
	stale       []string         // why scenarios in testdata neither fail nor pass
	failing     *failingScenario // the first of them that fails, or nil
	unrepeated  bool             // a stored failure has passed in another run than the recorded one, with the same code
	busy        bool             // a suspect is being confirmed
	seen        map[string]bool  // keys that have been queued
	found       []*Failure
	needs       []Need              // of those failures, once the search has ended
	unconfirmed map[string]*Failure // saved suspects, by key
	gone        bool                // ctx has ended
	ended       bool                // in order, and every run has its class
	last        bool                // the next report is the last
	lines       int
	why         int   // number of lines at which to write the next report on the annotations
	err         error // the first error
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
	crashes.records = t.unconfirmed
	idle := make(chan struct{})
	return &search{
		Config: c, desc: d, log: log, triage: t, refiner: newRefiner(t, idle), jobs: jobs{repeats: map[string]int{}}, pending: crashes, cover: v,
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
	if s.Time > 0 {
		var cancel context.CancelFunc
		working, cancel = context.WithTimeout(working, s.Time)
		defer cancel()
	}
	s.halt = halt
	s.fail(unjudged)
	s.write(line{Type: "start", Start: &Start{time.Now().UTC().Truncate(time.Second), s.AFL.Name(), s.Seed, s.Workers, s.Feedback, s.Goal, s.desc.Defaults}})
	for _, o := range s.Suspects {
		s.addSuspect(suspect{Outcome: o}, false)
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
	if ctx.Err() == nil && s.err == nil {
		s.fail(unlessCanceled(s.recheck(confirming)))
	}
	if s.err == nil {
		s.fail(s.reportCommitted(confirming))
		s.fail(s.findNeeds(forTask(ctx, wire.TaskExamine)))
	}
	s.ended, s.last = s.err == nil, true
	s.fail(s.pending.close())
	s.fail(s.keepDearest())
	p, why := s.report(), s.writeWhy()
	s.fail(s.shortenDifferences(ctx))
	s.fail(s.cover.save(p))
	s.write(line{Type: "end", Interrupted: ctx.Err() != nil})
	found := slices.DeleteFunc(s.found, func(f *Failure) bool { return f.SymptomOf != "" })
	return &Result{Progress: p, Why: why, Found: found, Interrupted: ctx.Err() != nil}, s.result()
}

// startWorkers starts the workers, which run until ctx ends, and an observer for those of
// AFL++, which runs until all ends.
func (s *search) startWorkers(all, ctx context.Context) error {
	if s.AFL != nil {
		if good, err := s.seedInstances(ctx); good == 0 || err != nil {
			s.tally.alive = 0
			if ctx.Err() != nil {
				return nil
			}
			return err
		}
		s.observe(all)
	}
	for i := range s.Workers {
		run := s.worker(i)
		go func() {
			defer fatal.OnPanic()
			s.events <- event{worker: i, over: true, err: run(ctx)}
		}()
	}
	return nil
}

// worker returns the function of worker i. It returns when the worker has done its share
// or ctx ends.
func (s *search) worker(i int) func(ctx context.Context) error {
	runs, events := share(s.Execs, s.Workers, i), share(s.Events, s.Workers, i)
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
		var refine chan<- suspect
		var due suspect
		i := s.nextJob()
		if i >= 0 {
			refine, due = s.refiner.in, s.jobs.waiting[i]
		} else if s.tally.alive == 0 && !s.busy && len(s.queue) == 0 && !s.watching && !s.jobs.refining {
			return
		}
		var next chan<- suspect
		var first suspect
		if len(s.queue) > 0 && !s.busy {
			next, first = s.triage.in, s.queue[0]
		}
		select {
		case e := <-s.events:
			s.receive(e)
		case next <- first:
			s.queue, s.busy = s.queue[1:], true
		case v := <-s.triage.out:
			s.confirmed(v)
		case refine <- due:
			s.jobs.waiting, s.jobs.refining = slices.Delete(s.jobs.waiting, i, i+1), true
		case r := <-s.refiner.out:
			s.refined(r)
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

func (s *search) receive(e event) {
	if e.Spent != nil {
		s.Received(e.Message)
	}
	switch {
	case e.Stats != nil:
		s.cover.forgot(e.Stats.Forgotten)
		s.noteUntested(e)
		s.tally.receive(e.worker, *e.Stats)
		s.tally.receiveAFL(e.worker, e.afl)
	case e.Aside != nil:
		s.addAside(*e.Aside)
	case e.Crosses != nil:
		s.cover.receiveCrosses(*e.Crosses)
	case e.Find != nil:
		s.tally.found(e.worker, e.Find)
	case e.Gain != nil:
		s.receiveGain(e.worker, e.Gain)
	case e.Reach != nil:
		s.Reached(e.Reach)
	case e.watched != nil:
		s.receiveObserver(e.watched)
	case e.Covered != nil:
		s.tally.ran(e.worker, e.Covered.Runs)
		s.fail(s.cover.receive(e.Covered, time.Since(s.tally.begin)))
	case e.ended:
		s.tally.ended(e.worker, e.runs)
		s.cover.ended(e.worker)
		if e.cut {
			s.tally.past.Silent++
		}
	case e.held > 0:
		s.renewed(e.held)
	case e.note != "":
		s.Logf("%s", e.note)
	case e.again:
		s.tally.restarts++
	case e.Failure != nil:
		s.addSuspect(suspect{Outcome: *e.Failure, died: e.stop != nil, causes: e.causes, stop: e.stop}, e.stop == nil)
	case e.over:
		if s.tally.alive--; s.tally.alive == 0 {
			close(s.idle)
		}
		s.fail(e.err)
		s.fail(s.addPending()) // crashes of the last instance
	}
}

// noteUntested warns if the first worker ends without a run that was not skipped.
func (s *search) noteUntested(e event) {
	if e.worker == 0 && e.Stats.Done && e.Stats.Untested {
		s.Logf("the fuzz function has skipped all %s of a worker (add an input that it accepts with f.Add)", plural.Of(e.Stats.Execs, "run"))
	}
}

// renewed notes that a process was replaced because it held too much memory.
func (s *search) renewed(held int64) {
	if s.tally.renewed++; s.tally.renewed == 1 {
		s.Logf("a worker holds %d MB between runs, more than half of the limit, and is restarted: it keeps memory from run to run", held>>20)
	}
}

// addSuspect queues a failing run, unless one with the same key has been queued. A worker
// that waits for its suspect always gets it confirmed. A run that a worker has reported may be
// compared with the failures of its key instead.
func (s *search) addSuspect(c suspect, reported bool) {
	s.jobs.heard++
	if c.order = s.jobs.heard; c.died {
		s.tally.restarts++
	}
	if class := s.triage.class(&c.Outcome); class != "" {
		s.tally.past.Known++
		s.setAsideEnded(aside(class, "", c.Outcome))
		s.clear(c)
		c.answer(false)
		return
	}
	if reported && s.isRepeat(&c.Outcome) {
		s.tally.past.Silent++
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

// clear is what becomes of the file of a suspect that ended its process, if it is not confirmed.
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

// dropSuspects drops the waiting suspects after an interrupt. Those that ended their
// process stay in suspects/.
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

func (s *search) confirmed(v suspect) {
	s.busy = false
	if !errors.Is(v.err, context.Canceled) {
		s.fail(v.err)
	}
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

// A line is one line of stats.jsonl.
type line struct {
	Type     string    // start, progress, failure, why or end
	Start    *Start    `json:",omitempty"`
	Progress *Progress `json:",omitempty"`
	Failure  *Failure  `json:",omitempty"`
	Why      *Why      `json:",omitempty"`

	Interrupted bool `json:",omitempty"` // of an end

	Format int
}

// A Start is how a campaign began.
type Start struct {
	Time     time.Time
	Engine   string `json:",omitempty"` // empty for the target's own
	Seed     uint64
	Workers  int
	Feedback []string
	Goal     string   `json:",omitempty"`
	Defaults []string `json:",omitempty"` // see [wire.Description.Has]
}

func (s *search) report() Progress {
	p := s.tally.progress()
	if status := s.refiner.status.Load(); status != nil {
		p.Minimising, p.Shrinking = status.Size, status.String()
	}
	s.jobs.show(&p)
	s.aside.show(&p)
	s.growth.show(&p)
	if s.AFL == nil { // afl-fuzz starts its targets itself
		p.Account = s.Target.meter.account()
	}
	if p.Steering != nil && s.Near == nil { // the calls of a user's scenario may be meant to fail
		p.Steering.Operations = p.Account.Calls
	}
	if s.unrepeated {
		p.Untested, p.Doubts = 1, []string{"an earlier failure did not repeat, although the code is the same (replay its scenario, and do what that says)"}
	}
	if len(s.unread) > 0 && s.desc.Has(judge.StaleScenarios) {
		p.Untested++
		p.Doubts = append(p.Doubts, plural.Of(len(s.unread), "scenario")+" in testdata cannot be read (correct the line that ijongo test names, or delete the file)")
	}
	if st := p.Steering; s.Near != nil && st != nil && st.Near != nil && st.Near.Whole == 0 {
		p.Untested, p.Doubts = p.Untested+1, append(p.Doubts, "no edit has passed with all steps of the scenario (correct a step that never comes or has no effect, or search longer)")
	}
	s.cover.show(&p)
	for _, doubt := range append(s.panickedChecks(), s.stale...) {
		p.Untested++
		p.Doubts = append(p.Doubts, doubt)
	}
	if s.Near == nil && !s.hasAssertions() { // the user's scenario says whether its edits have views
		doubtViews(&p)
	}
	addVerdict(&p, s.desc, s.ended)
	if s.last {
		p.Tested = testedOf(s.cover.profile, s.desc, s.Dependencies, s.Source)
	}
	p.Goal = s.Goal
	if s.Goal == "" && s.Near == nil && s.Steer != wire.SteerOff && s.Steer != wire.SteerBlind {
		p.Sweep = sweepOf(s.cover.past.totals, p.Crosses, p.Elapsed, s.Shards)
	}
	s.locate(p.Unstable)
	p.setDeprecated()
	if s.lines < statsDense || s.lines%statsEvery == 0 || s.tally.alive == 0 {
		s.write(line{Type: "progress", Progress: p.brief(s.lines%methodsEvery == statsEvery || s.last)})
	}
	if s.lines++; s.lines >= s.why {
		s.why = max(whyFirst, s.lines+s.lines/4)
		if s.lines > 1 {
			s.writeWhy()
		}
	}
	s.Progress(p)
	return p
}

// writeWhy writes the report on the annotations. It returns nil with AFL++, which does
// not say why it keeps an input.
func (s *search) writeWhy() *Why {
	if s.AFL != nil {
		return nil
	}
	why := s.tally.sumWhy()
	why.noteGoal(s.desc, s.Goal)
	why.creditNeeds(s.needs)
	why.setDeprecated()
	s.write(line{Type: "why", Why: why})
	return why
}

// locate replaces numbers of counters by their positions in the source.
func (s *search) locate(names []string) {
	for i, name := range names {
		var n int
		if k, _ := fmt.Sscanf(name, "counter %d", &n); k == 1 && n < len(s.Edges) {
			names[i] = "counter at " + s.Edges[n].Pos
		}
	}
}

func (s *search) write(l line) {
	l.Format = statsFormat
	text, err := json.Marshal(l)
	if err == nil {
		_, err = s.log.Write(append(text, '\n'))
	}
	s.fail(err)
}
