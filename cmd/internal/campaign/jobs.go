package campaign

import (
	"fmt"
	"math/bits"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Ascription counts the failing runs that have the cause of an earlier one.
type Ascription struct {
	To    string // the name of a failure, or the path of a known scenario
	Known bool   `json:",omitempty"`
	Runs  uint64
}

// Bounds of the runs of one key that wait to be examined.
const (
	poolSize  = 64  // at a time, if the search is not bounded by runs
	unthinned = 128 // otherwise all of the first so many are, and half as many each time that their number doubles

	mostWaiting = 4096 // of all keys, also in a search that may still pass
)

// jobs is the queue of the refiner, and what has come of the runs in it.
type jobs struct {
	waiting  []suspect // by order
	refining bool
	heard    int            // suspects and runs
	repeats  map[string]int // runs, by key
	ascribed []Ascription
	symptoms map[string]bool // of the runs so far; see isNovel
}

// byRuns reports whether the search ends after some runs, and at no time.
func (c *Config) byRuns() bool { return c.Time == 0 && (c.Execs > 0 || c.Events > 0) }

// isRepeat reports whether a failing run is to be compared with what is known of its key.
func (s *search) isRepeat(o *wire.Outcome) bool {
	if !s.triage.apart || repro.Fatal(o.Fault) {
		return false
	}
	for key := range s.seen {
		if cause.CheckOf(key) == cause.CheckOf(o.Key) {
			return true
		}
	}
	return len(s.knownCauses(o.Key)) > 0
}

// examineOrSetAside takes runs that a worker has set aside. An excused one may have the cause of a known scenario.
func (s *search) examineOrSetAside(a wire.Aside) {
	if a.Class != wire.Excused || a.Example == nil || len(s.knownCauses(a.Key)) == 0 {
		s.setAside(a)
		return
	}
	s.jobs.heard++
	s.addRepeat(suspect{order: s.jobs.heard, Outcome: a.Example.Outcome, excuse: a.Why})
}

// addRepeat queues a run, if there is room. In a search that is bounded by runs that does not depend
// on how fast they are examined. A search can pass only if it examines every run that may have a known
// cause, so there is more room for those.
func (s *search) addRepeat(j suspect) {
	key, n := j.Key, s.jobs.repeats[j.Key]
	s.jobs.repeats[key]++
	if n == 0 && !s.seen[key] { // no failure of the key has looked for earlier ones
		earlier, err := s.triage.namesakes(&Failure{Name: nameOf(key, key), Key: key, former: j.Former})
		s.fail(err)
		s.addOthers(j.order, jobsFor(earlier, j.Input))
	}
	room := n%(1<<bits.Len(uint(n/unthinned))) == 0
	if !s.byRuns() {
		room = s.jobs.runsOf(key) < poolSize
	}
	isNeeded := len(s.knownCauses(key)) > 0 && (s.byRuns() || len(s.found) == 0)
	j.isNovel = s.jobs.isNovel(j.Outcome)
	if !j.isNovel && (!room && !isNeeded || len(s.jobs.waiting) >= mostWaiting) {
		s.setAside(j.left("while too many others waited to be examined"))
		return
	}
	j.size, _ = Size(j.Input, s.triage.desc)
	s.jobs.add(j)
}

// mostNovel bounds the runs that are examined only because of their messages, which may have data that looks like words.
const mostNovel = 16

// isNovel reports whether a run is the first with its key and the words of its message, and in a stall with the kinds of
// message that repeat. Such a run is the likeliest to have another bug, so it is examined whatever that costs.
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

// holdWorkers makes the workers wait while a search that may still pass finds failing runs faster than
// it examines them. Otherwise many would be left when its time is over. They go on once examining has had its share.
func (s *search) holdWorkers() {
	held := len(s.found) == 0 && len(s.jobs.waiting) > s.Workers && !s.refiner.share.isSpent()
	s.held.Store(held)
	if p := s.refiner.runner.target.pace; p != nil {
		p.awaited.Store(held)
	}
}

// addOthers queues what is to be compared with a failure.
func (s *search) addOthers(order int, others []suspect) {
	for _, j := range others {
		switch j.order = order; {
		case !s.triage.apart:
		case j.stored != nil:
			s.jobs.add(j)
		default:
			s.addRepeat(j)
		}
	}
}

func (q *jobs) add(j suspect) {
	i := len(q.waiting)
	for i > 0 && q.waiting[i-1].order > j.order {
		i--
	}
	q.waiting = slices.Insert(q.waiting, i, j)
}

func (q *jobs) runsOf(key string) (n int) {
	for _, j := range q.waiting {
		if j.failure == nil && j.Key == key {
			n++
		}
	}
	return n
}

// waitingFailures counts the failures that wait for the refiner, and the suspects that are likely to join them.
func (s *search) waitingFailures() int {
	n := len(s.queue)
	if s.busy {
		n++
	}
	for _, j := range s.jobs.waiting {
		if j.failure != nil {
			n++
		}
	}
	return n
}

// nextJob returns the index of the job that is due, or -1. Failures go before runs, and short runs before long
// ones, which cost more and make known moves by chance. In a repeatable campaign the order must not depend on
// time, and is that of their arrival. A run waits for the confirmation of its key.
func (s *search) nextJob() int {
	q := &s.jobs
	isFailure := func(j suspect) bool { return j.failure != nil }
	isNovel := func(j suspect) bool { return j.isNovel }
	isSpent := len(q.waiting) > 0 && !q.refining && s.refiner.share.isSpent()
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
	case s.busy || len(s.queue) > 0:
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
		if j.isRun() {
			s.setAside(j.left(why))
		}
	}
	s.jobs.waiting = slices.DeleteFunc(s.jobs.waiting, func(j suspect) bool { return j.failure == nil })
}

// shortest returns the index of the first of the shortest runs. A stored failure counts as empty.
func (q *jobs) shortest() (i int) {
	for n, j := range q.waiting {
		if j.size < q.waiting[i].size {
			i = n
		}
	}
	return i
}

// replace takes a later state of a failure.
func (s *search) replace(f *Failure) {
	i := slices.IndexFunc(s.found, func(old *Failure) bool { return old.Name == f.Name })
	s.found[i] = f
	s.write(line{Type: "failure", Failure: f})
}

// ascribe counts a run.
func (q *jobs) ascribe(a Ascription) {
	i := slices.IndexFunc(q.ascribed, func(old Ascription) bool { return old.To == a.To && old.Known == a.Known })
	if i < 0 {
		i, q.ascribed = len(q.ascribed), append(q.ascribed, a)
	}
	q.ascribed[i].Runs++
}

// show adds the counts of runs to a report.
func (q *jobs) show(p *Progress) {
	for _, j := range q.waiting {
		if j.isRun() {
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
