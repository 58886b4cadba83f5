package campaign

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A tally adds up the reports of the workers.
type tally struct {
	all      []probe.Annotation
	begin    time.Time
	now      []wire.Stats // last report of each worker's process
	afl      []afl.Stats  // last report of each instance of AFL++, if there are any
	past     wire.Stats   // the sum of the processes that have ended
	alive    int
	restarts int                     // after a death
	renewed  int                     // because they held too much memory
	opened   bool                    // a worker has reported random runs of bytes or nodes
	guided   bool                    // a worker has reported other runs
	records  map[string]wire.Reading // of this search, by the key of the annotation
	keptFor  []string                // of the last find
	findRuns []uint64                // how many runs all workers had made at each find
	lastFind time.Duration
	lastRuns uint64
	lastRate uint64
	lastTime time.Time
}

func newTally(all []probe.Annotation, workers int) *tally {
	begin := time.Now()
	return &tally{all: all, begin: begin, lastTime: begin, now: make([]wire.Stats, workers), alive: workers, records: map[string]wire.Reading{}}
}

// receive notes a report of the process of a worker.
func (t *tally) receive(worker int, s wire.Stats) {
	s.Why = cmp.Or(s.Why, t.now[worker].Why) // only some reports have it
	t.now[worker] = s
	t.opened = t.opened || s.Random
	t.guided = t.guided || !s.Random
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
func (t *tally) instances() *progress.Instances {
	if t.afl == nil {
		return nil
	}
	sum := &progress.Instances{Cycles: t.afl[0].Cycles}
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

// runs returns how many runs all workers have reported.
func (t *tally) runs() uint64 {
	runs := t.past.Execs
	for i := range t.now {
		runs += t.now[i].Execs
	}
	return runs
}

// random reports whether feedback has guided no run of bytes or nodes yet.
func (t *tally) random() bool { return t.opened && !t.guided }

// noteRecord notes the record of a reading. The stats of a worker lack those of failing runs and of by clauses.
func (t *tally) noteRecord(r *wire.Reading) {
	if r.Rank > t.records[r.Key].Rank {
		t.records[r.Key] = *r
	}
}

// found notes an input that a worker kept.
func (t *tally) found(worker int, f *wire.Find) {
	t.ran(worker, f.Runs)
	t.findRuns = append(t.findRuns, t.runs())
	t.lastFind = time.Since(t.begin)
	t.keptFor = f.For
}

// credit adds what a process could not report because it died.
func (t *tally) credit(w *wire.Why) { counts.Add(&t.past.Why, &w) }

// ended notes the end of a process and its number of runs. The state of its search stands for that of its
// successor, until that reports.
func (t *tally) ended(worker int, runs uint64) {
	t.ran(worker, runs)
	s := &t.now[worker]
	counts.Add(&t.past, s)
	*s = wire.Stats{
		Corpus: s.Corpus, Values: s.Values, Cells: s.Cells, Edges: s.Edges, Length: s.Length,
		Unstable: s.Unstable, Muted: s.Muted, Arms: s.Arms, Mutators: s.Mutators,
	}
}

// sums returns the sum of the workers' latest processes, which has the state of the search, and that of all
// processes, which has its counts.
func (t *tally) sums() (now, all wire.Stats) {
	for i := range t.now {
		counts.Add(&now, &t.now[i])
	}
	counts.Add(&all, &t.past)
	counts.Add(&all, &now)
	return now, all
}

func (t *tally) progress() progress.Progress {
	now, all := t.sums()
	p := progress.Progress{
		Elapsed: time.Since(t.begin), Workers: t.alive, Restarts: t.restarts, Renewed: t.renewed,
		LastFind: t.lastFind, KeptFor: t.keptFor, AFL: t.instances(), Random: t.random(),

		Corpus: now.Corpus, Values: now.Values, Cells: now.Cells, Edges: now.Edges, Length: now.Length,
		Unstable: now.Unstable, Muted: now.Muted, Arms: t.meanShares(now.Arms), Mutators: t.meanShares(now.Mutators),

		Runs: all.Execs, PerSec: t.rate(all.Execs), Events: all.Events, Checked: all.Checked, Equal: all.Equal,
		Known: all.Known, Gaps: all.Gaps, Costly: all.Costly, Steps: all.Steps, IdleSteps: all.IdleSteps,
		LeftOut: all.LeftOut, Unsimulated: all.Unsimulated, Hazards: all.Hazards, Channels: all.Channels,
		Best: t.best(all.Best), Skipped: t.skipped(all.Skipped), Steering: all.Steering,
		Workloads: all.Workloads.Plus(nil), // that sorts and bounds its lists
	}
	if n := len(t.findRuns); n > 0 {
		p.LastFindRun = t.findRuns[n-1]
		p.LateFinds = progress.InLastQuarter(t.findRuns, p.Runs)
	}
	return p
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

// meanShares divides the shares in a sum by the number of workers.
func (t *tally) meanShares(arms []wire.Arm) []wire.Arm {
	for i := range arms {
		arms[i].Share /= float64(len(t.now))
	}
	return arms
}

// skipped names the annotations whose visits were skipped. Like best, it leaves out those that were declared
// after the target described itself.
func (t *tally) skipped(skips []wire.Skip) (list []progress.Skipped) {
	for id, a := range t.all {
		if i := slices.IndexFunc(skips, func(s wire.Skip) bool { return int(s.ID) == id }); i >= 0 {
			list = append(list, progress.Skipped{Verb: string(a.Verb), Name: a.Name, Visits: skips[i].Visits})
		}
	}
	return list
}

// best returns the best of the reported values for each annotation.
func (t *tally) best(values []wire.Best) (list []progress.Best) {
	for id, a := range t.all {
		best := t.records[a.Key].Record
		for _, b := range values {
			if int(b.ID) == id && (best == "" || better(a.Verb, b.Value, best)) {
				best = b.Value
			}
		}
		if best != "" {
			list = append(list, progress.Best{Verb: string(a.Verb), Name: a.Name, Value: best})
		}
	}
	return list
}

// better reports whether a is better than b. They are values as the runtime formats them.
func better(verb probe.Verb, a, b string) bool {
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
