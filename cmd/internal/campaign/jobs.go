package campaign

import (
	"fmt"
	"math/bits"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Bounds of the runs of one key that wait to be examined.
const (
	poolSize  = 64  // at a time, if the search is not bounded by runs
	unthinned = 128 // otherwise all of the first so many are, and half as many each time that their number doubles

	mostWaiting = 4096 // of all keys, also in a search that may still pass
)

// jobs is the queue of the refiner, and what has come of the runs in it.
type jobs struct {
	waiting  []triage.Suspect // by order
	refining bool
	heard    int            // suspects and runs
	repeats  map[string]int // runs, by key
	ascribed []progress.Ascription
	symptoms map[string]bool // of the runs so far; see isNovel
}

// byRuns reports whether the search ends after some runs, and at no time.
func (c *Config) byRuns() bool { return c.Time == 0 && c.Execs > 0 }

// isRepeat reports whether a failing run is to be compared with what is known of its key.
func (s *search) isRepeat(o *wire.Outcome) bool {
	if !s.triage.Apart || repro.Fatal(o.Ending) {
		return false
	}
	for key := range s.seen {
		if cause.CheckOf(key) == cause.CheckOf(o.Key) {
			return true
		}
	}
	return len(s.Known.Causes(o.Key)) > 0
}

// examineOrSetAside takes runs that a worker has set aside. One after an outage may have the cause of a known scenario.
func (s *search) examineOrSetAside(a wire.Aside) {
	if a.Class != wire.AfterOutage || a.Example == nil || len(s.Known.Causes(a.Key)) == 0 {
		s.setAside(a)
		return
	}
	s.jobs.heard++
	s.addRepeat(triage.Suspect{Order: s.jobs.heard, Outcome: a.Example.Outcome, Outage: a.Why})
}

// addRepeat queues a run, if there is room. In a search that is bounded by runs that does not depend
// on how fast they are examined. A search can pass only if it examines every run that may have a known
// cause, so there is more room for those.
func (s *search) addRepeat(j triage.Suspect) {
	key, n := j.Key, s.jobs.repeats[j.Key]
	s.jobs.repeats[key]++
	if n == 0 && !s.seen[key] { // no failure of the key has looked for earlier ones
		earlier, err := s.triage.Namesakes(&folder.Failure{Name: folder.NameOf(key, key), Key: key})
		s.fail(err)
		s.addOthers(j.Order, triage.JobsFor(earlier, j.Input))
	}
	room := n%(1<<bits.Len(uint(n/unthinned))) == 0
	if !s.byRuns() {
		room = s.jobs.runsOf(key) < poolSize
	}
	isNeeded := len(s.Known.Causes(key)) > 0 && (s.byRuns() || len(s.found) == 0)
	j.IsNovel = s.jobs.isNovel(j.Outcome)
	if !j.IsNovel && (!room && !isNeeded || len(s.jobs.waiting) >= mostWaiting) {
		s.setAside(j.Left("while too many others waited to be examined"))
		return
	}
	j.Parsed = engines.Parse(j.Input, s.desc)
	j.Size = repro.Harness{Description: s.desc}.Size(j.Parsed)
	s.jobs.add(j)
}

// mostNovel bounds the runs that are examined only because of their messages, which may have data that looks like
// words.
const mostNovel = 16

// isNovel reports whether a run is the first with its key and the words of its message, and in a stall with the kinds
// of message that repeat. Such a run is the likeliest to have another bug, so it is examined whatever that costs.
func (q *jobs) isNovel(o wire.Outcome) bool {
	var repeating []string
	if o.Facts != nil {
		repeating = o.Facts.Repeating
	}
	text := fmt.Sprint(o.Key, symptom.WordsOf(o.Key, o.Text).Stems(), repeating)
	if q.symptoms[text] || len(q.symptoms) == mostNovel {
		return false
	}
	q.symptoms[text] = true
	return true
}

// pauseWorkers makes the workers wait while a search that may still pass finds failing runs faster than
// it examines them. Otherwise many would be left when its time is over. They go on once examining has had its share.
func (s *search) pauseWorkers() {
	paused := len(s.found) == 0 && len(s.jobs.waiting) > s.Workers && !s.refiner.HasSpentShare()
	s.paused.Store(paused)
	s.refiner.SetAwaited(paused)
}

// addOthers queues what is to be compared with a failure.
func (s *search) addOthers(order int, others []triage.Suspect) {
	for _, j := range others {
		switch j.Order = order; {
		case !s.triage.Apart:
		case j.Stored != nil:
			s.jobs.add(j)
		default:
			s.addRepeat(j)
		}
	}
}

func (q *jobs) add(j triage.Suspect) {
	i := len(q.waiting)
	for i > 0 && q.waiting[i-1].Order > j.Order {
		i--
	}
	q.waiting = slices.Insert(q.waiting, i, j)
}

func (q *jobs) runsOf(key string) (n int) {
	for _, j := range q.waiting {
		if j.Failure == nil && j.Key == key {
			n++
		}
	}
	return n
}

// waitingFailures counts the failures that wait for the refiner, and the suspects that are likely to join them.
func (s *search) waitingFailures() int {
	n := len(s.queue)
	if s.confirming != nil {
		n++
	}
	for _, j := range s.jobs.waiting {
		if j.Failure != nil {
			n++
		}
	}
	return n
}

// nextJob returns the index of the job that is due, or -1. Failures go before runs, and short runs before long
// ones, which cost more and take known steps by chance. In a repeatable campaign the order must not depend on
// time, and is that of their arrival. A run waits for the confirmation of its key.
func (s *search) nextJob() int {
	q := &s.jobs
	isFailure := func(j triage.Suspect) bool { return j.Failure != nil }
	isNovel := func(j triage.Suspect) bool { return j.IsNovel }
	isSpent := len(q.waiting) > 0 && !q.refining && s.refiner.HasSpentShare()
	switch {
	case s.gone || s.err != nil || len(s.found) > 0 && !s.KeepGoing:
		s.leaveRuns("and the search ended before that was examined")
	case isSpent && s.tally.alive == 0 && !slices.ContainsFunc(q.waiting, isNovel):
		s.leaveRuns("and examining had used up its share of the CPU time (avoid the known bug with -set, or give -known its message)")
	}
	repeatable := s.byRuns() && s.Workers == 1
	switch i := slices.IndexFunc(q.waiting, isFailure); {
	case q.refining || len(q.waiting) == 0:
		return -1
	case i == 0, i > 0 && (!repeatable || isSpent):
		return i
	case s.hasSuspects():
		return -1
	case isSpent:
		return slices.IndexFunc(q.waiting, isNovel)
	case repeatable:
		return 0
	}
	return q.shortest()
}

// leaveRuns sets aside the runs that wait, and keeps only the failures.
func (s *search) leaveRuns(why string) {
	for _, j := range s.jobs.waiting {
		if j.IsRun() {
			s.setAside(j.Left(why))
		}
	}
	s.jobs.waiting = slices.DeleteFunc(s.jobs.waiting, func(j triage.Suspect) bool { return j.Failure == nil })
}

// shortest returns the index of the first of the shortest runs. A stored failure counts as empty.
func (q *jobs) shortest() (i int) {
	for n, j := range q.waiting {
		if j.Size < q.waiting[i].Size {
			i = n
		}
	}
	return i
}

// replace takes a later state of a failure.
func (s *search) replace(f *folder.Failure) {
	i := slices.IndexFunc(s.found, func(old *folder.Failure) bool { return old.Name == f.Name })
	s.found[i] = f
	s.write(folder.Line{Type: "failure", Failure: f})
}

// ascribe counts a run.
func (q *jobs) ascribe(a progress.Ascription) {
	i := slices.IndexFunc(q.ascribed, func(old progress.Ascription) bool { return old.To == a.To && old.Known == a.Known })
	if i < 0 {
		i, q.ascribed = len(q.ascribed), append(q.ascribed, a)
	}
	q.ascribed[i].Runs++
}

// show adds the counts of runs to a report.
func (q *jobs) show(p *progress.Progress) {
	for _, j := range q.waiting {
		if j.IsRun() {
			p.Unexamined++
		}
	}
	p.Ascribed = slices.Clone(q.ascribed)
	for _, a := range q.ascribed {
		if a.Known {
			p.Known += a.Runs
		}
	}
}
