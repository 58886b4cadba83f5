package campaign

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign/afl"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A tally adds up the reports of the workers.
type tally struct {
	all      []ijon.Annotation
	begin    time.Time
	now      []wire.Stats // last report of each worker's process
	afl      []afl.Stats  // last report of each instance of AFL++, if there are any
	why      []*wire.Why  // of each worker's process
	pastWhy  *wire.Why    // of processes that have ended
	past     wire.Stats   // runs, events and checks of processes that have ended
	alive    int
	restarts int // after a death
	renewed  int // because they held too much memory
	failures int
	finds    []Find
	findRuns []uint64 // how many runs all workers had made at each find
	lastFind time.Duration
	lastFail time.Duration
	lastRuns uint64
	lastRate uint64
	lastTime time.Time
}

func newTally(all []ijon.Annotation, workers int) *tally {
	begin := time.Now()
	return &tally{all: all, begin: begin, lastTime: begin, now: make([]wire.Stats, workers), why: make([]*wire.Why, workers), alive: workers}
}

// receive notes a report of the process of a worker.
func (t *tally) receive(worker int, s wire.Stats) {
	if s.Why != nil {
		t.why[worker] = s.Why
		s.Why = nil
	}
	t.now[worker] = s
}

// receiveAFL notes a report of an instance of AFL++; s is nil for other workers.
func (t *tally) receiveAFL(worker int, s *afl.Stats) {
	if s == nil {
		return
	}
	if t.afl == nil {
		t.afl = make([]afl.Stats, len(t.now))
	}
	t.afl[worker] = *s
}

// instances sums up the reports of the instances of AFL++.
func (t *tally) instances() *Instances {
	if t.afl == nil {
		return nil
	}
	sum := &Instances{Cycles: t.afl[0].Cycles}
	for _, s := range t.afl {
		sum.Imported += s.Imported
		sum.Crashes += s.Crashes
		sum.Hangs += s.Hangs
		if s.Stability > 0 && (sum.Stability == 0 || s.Stability < sum.Stability) {
			sum.Stability = s.Stability
		}
	}
	return sum
}

// ran notes how many runs a process has made, if it says so between two reports.
func (t *tally) ran(worker int, runs uint64) { t.now[worker].Execs = max(t.now[worker].Execs, runs) }

// lastFinds is how many finds the tally remembers.
const lastFinds = 8

// found notes an input that a worker kept.
func (t *tally) found(worker int, f *wire.Find) {
	t.ran(worker, f.Runs)
	runs := t.past.Execs
	for i := range t.now {
		runs += t.now[i].Execs
	}
	t.findRuns, t.lastFind = append(t.findRuns, runs), time.Since(t.begin)
	t.finds = append(t.finds, Find{When: t.lastFind, Worker: worker, File: f.File, Why: f.Why, For: f.For})
	t.finds = t.finds[max(0, len(t.finds)-lastFinds):]
}

// failed counts a failure.
func (t *tally) failed() {
	t.failures++
	t.lastFail = time.Since(t.begin)
}

// credit adds what a process could not report because it died.
func (t *tally) credit(w *wire.Why) { t.pastWhy = addWhy(t.pastWhy, w) }

// sumWhy returns what each annotation found in all processes.
func (t *tally) sumWhy() *Why {
	sum := t.pastWhy
	for _, w := range t.why {
		sum = addWhy(sum, w)
	}
	why := newWhy(sum)
	why.creditSteering(t.steering())
	return why
}

// ended notes the end of a process and its number of runs.
func (t *tally) ended(worker int, runs uint64) {
	t.pastWhy, t.why[worker] = addWhy(t.pastWhy, t.why[worker]), nil
	last := &t.now[worker]
	last.Execs = max(runs, last.Execs)
	addCounts(&t.past, last)
	t.past.Skipped = append(t.past.Skipped, last.Skipped...)
	t.past.Steering = addSteering(t.past.Steering, last.Steering)
	t.past.Best = t.addBest(t.past.Best, last.Best)
	last.Skipped, last.Channels, last.Steering, last.Workloads = nil, nil, nil, nil
	last.Execs, last.Events, last.Checked, last.Equal, last.Known, last.Costly = 0, 0, 0, 0, 0, 0
	last.Steps, last.IdleSteps, last.Silent = 0, 0, 0
}

// addCounts adds those counts of a process that its successor begins again at zero.
func addCounts(sum, s *wire.Stats) {
	sum.Execs += s.Execs
	sum.Events += s.Events
	sum.Checked += s.Checked
	sum.Equal += s.Equal
	sum.Known += s.Known
	sum.Silent += s.Silent
	sum.Costly += s.Costly
	sum.Steps += s.Steps
	sum.IdleSteps += s.IdleSteps
	sum.Excused, sum.LeftOut = cmp.Or(sum.Excused, s.Excused), cmp.Or(sum.LeftOut, s.LeftOut)
	sum.Unsimulated = cmp.Or(sum.Unsimulated, s.Unsimulated)
	sum.Workloads = sum.Workloads.Plus(s.Workloads)
	sum.Channels = addChannels(sum.Channels, s.Channels)
}

func (t *tally) progress() Progress {
	p := Progress{
		Elapsed: time.Since(t.begin), Workers: t.alive, Restarts: t.restarts, Renewed: t.renewed, Failures: t.failures,
		LastFind: t.lastFind, LastFail: t.lastFail, Finds: slices.Clone(t.finds),
	}
	var sum wire.Stats
	for _, s := range t.now {
		addCounts(&sum, &s)
		p.Corpus, p.Values, p.Cells = max(p.Corpus, s.Corpus), max(p.Values, s.Values), max(p.Cells, s.Cells)
		p.Edges, p.Length = max(p.Edges, s.Edges), max(p.Length, s.Length)
		p.Unstable = union(p.Unstable, s.Unstable)
		p.Muted = union(p.Muted, s.Muted)
		p.Arms = addArms(p.Arms, s.Arms, len(t.now))
		p.Mutators = addArms(p.Mutators, s.Mutators, len(t.now))
	}
	addCounts(&sum, &t.past)
	p.Runs, p.Events, p.Checked, p.Equal, p.Known, p.Costly, p.Channels = sum.Execs, sum.Events, sum.Checked, sum.Equal, sum.Known, sum.Costly, sum.Channels
	p.Steps, p.IdleSteps, p.Excused, p.LeftOut = sum.Steps, sum.IdleSteps, sum.Excused, sum.LeftOut
	p.Unsimulated, p.Workloads, p.Silent = sum.Unsimulated, sum.Workloads, sum.Silent
	if n := len(t.findRuns); n > 0 {
		early, _ := slices.BinarySearch(t.findRuns, p.Runs-p.Runs/4+1)
		p.LastFindRun, p.LateFinds = t.findRuns[n-1], n-early
	}
	p.Steering = t.steering()
	p.Best = t.best()
	p.Skipped = t.skipped()
	p.AFL = t.instances()
	p.PerSec = t.rate(p.Runs)
	return p
}

// steering sums up the reports of all processes. It is nil unless states guide the search of a cluster.
func (t *tally) steering() *wire.Steering {
	sum := addSteering(nil, t.past.Steering)
	for _, s := range t.now {
		sum = addSteering(sum, s.Steering)
	}
	return sum
}

// shortest is the shortest time for which a rate makes sense.
const shortest = 200 * time.Millisecond

// rate returns the runs a second since its last call.
func (t *tally) rate(runs uint64) uint64 {
	d := time.Since(t.lastTime)
	if d < shortest && t.lastTime != t.begin {
		return t.lastRate
	}
	t.lastRate = 0
	if d > 0 && runs > t.lastRuns {
		t.lastRate = uint64(float64(runs-t.lastRuns) / d.Seconds())
	}
	t.lastRuns, t.lastTime = runs, time.Now()
	return t.lastRate
}

func union(a, b []string) []string {
	for _, s := range b {
		if !slices.Contains(a, s) {
			a = append(a, s)
		}
	}
	return a
}

func addArms(sum, arms []wire.Arm, workers int) []wire.Arm {
	for _, a := range arms {
		i := slices.IndexFunc(sum, func(b wire.Arm) bool { return b.Name == a.Name })
		if i < 0 {
			i = len(sum)
			sum = append(sum, wire.Arm{Name: a.Name})
		}
		sum[i].Share += a.Share / float64(workers)
		sum[i].Execs += a.Execs
		sum[i].Finds += a.Finds
	}
	return sum
}

func addChannels(sum, channels []wire.Channel) []wire.Channel {
	for _, c := range channels {
		i := slices.IndexFunc(sum, func(b wire.Channel) bool { return b.Name == c.Name })
		if i < 0 {
			i = len(sum)
			sum = append(sum, wire.Channel{Name: c.Name})
		}
		sum[i].Finds += c.Finds
	}
	return sum
}

// skipped adds up the visits that were skipped, by annotation.
func (t *tally) skipped() []Skipped {
	visits := make([]uint64, len(t.all))
	for _, s := range append([]wire.Stats{t.past}, t.now...) {
		for _, skip := range s.Skipped {
			if i := int(skip.ID); i >= 0 && i < len(visits) {
				visits[i] += skip.Visits
			}
		}
	}
	var list []Skipped
	for i, n := range visits {
		if n > 0 {
			list = append(list, Skipped{string(t.all[i].Verb), t.all[i].Name, n})
		}
	}
	return list
}

// best returns the best value of any process for each annotation.
func (t *tally) best() (all []Best) {
	sum := slices.Clone(t.past.Best)
	for _, s := range t.now {
		sum = t.addBest(sum, s.Best)
	}
	for _, b := range sum {
		all = append(all, Best{string(t.all[b.ID].Verb), t.all[b.ID].Name, b.Value})
	}
	return all
}

// addBest adds the best values of a process to those of others, which are sorted by ID.
func (t *tally) addBest(sum, values []wire.Best) []wire.Best {
	for _, b := range values {
		if int(b.ID) < 0 || int(b.ID) >= len(t.all) {
			continue // declared after the target described itself
		}
		i, found := slices.BinarySearchFunc(sum, b, func(a, b wire.Best) int { return cmp.Compare(a.ID, b.ID) })
		if !found {
			sum = slices.Insert(sum, i, b)
		} else if better(t.all[b.ID].Verb, b.Value, sum[i].Value) {
			sum[i] = b
		}
	}
	return sum
}

// better reports whether a is better than b. They are values as the runtime formats them.
func better(verb ijon.Verb, a, b string) bool {
	x, errX := strconv.ParseFloat(strings.TrimPrefix(a, "gap "), 64)
	y, errY := strconv.ParseFloat(strings.TrimPrefix(b, "gap "), 64)
	if errX != nil || errY != nil {
		return false
	}
	switch verb {
	case "min", "stackmin", "dist", "cmp", "sometimes":
		return x < y
	}
	return x > y
}
