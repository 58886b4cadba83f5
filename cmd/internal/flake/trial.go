package flake

import (
	"context"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Trial is a test, and how it fares in a search.
type Trial struct {
	*Test
	Skipped    bool
	Untested   bool // the search ended before its first run did
	OverBudget bool // it has not run all seeds, as they took too much CPU time
	Runs       int
	Failed     int
	CPU        time.Duration
	Wall       time.Duration
	Simulated  time.Duration
	Flakes     []*Flake // each of its different failures

	guide      guide
	seeds      int      // that it is to run
	peers      []*Trial // the tests of its package
	skipped    int      // seeds that an earlier search has run
	done       int      // seeds, with those, before the first that is pending or unexplained
	pending    []int    // runs that have started and are not counted
	started    int
	running    int
	killed     int
	explaining bool
	seen       []*failure
	waiting    []*Run // to be explained
}

// A failure is one that has been seen, and how often.
type failure struct {
	Failure
	times  int
	queued [3]int        // runs to be explained: undisturbed ones, those without a stall, the others
	spent  time.Duration // the CPU time spent on explaining them
	dueled time.Duration // the CPU time spent on finding the statements that decide
	probed bool          // a race behind a stall was looked for
	flakes []*Flake      // one for each cause
}

// Several runs of a failure are explained, as another may have another cause, or a simpler one.
const (
	spares       = 3                // of each of the three classes
	spareTime    = 10 * time.Second // of CPU time, for all of them
	mostCauses   = 4
	mostSubtests = 8 // that fail in one place; a table may have hundreds
)

// ready reports whether another seed may start. The first run is alone, as the
// others build on it. After some more it is known whether the test always
// fails.
func (t *Trial) ready() bool {
	if t.started >= t.seeds || t.hopeless() {
		return false
	}
	return t.running == 0 || t.Runs > 0 && (t.started < enough || t.judged())
}

// skip leaves out the first n seeds, but not the last.
func (t *Trial) skip(n int) {
	t.skipped = max(0, min(n, t.seeds-1))
	t.seeds, t.done = t.seeds-t.skipped, t.skipped
}

// finish notes that run n is counted. If the search is not live, an explanation may
// have been abandoned.
func (t *Trial) finish(n int, live bool) {
	t.pending = slices.DeleteFunc(t.pending, func(k int) bool { return k == n })
	if live && len(t.waiting) == 0 && !t.explaining {
		t.done = t.skipped + slices.Min(append(t.pending, t.started))
	}
}

// hopeless reports whether more seeds would be a waste.
func (t *Trial) hopeless() bool {
	return t.Skipped || t.killed > 1 || t.Runs >= enough && t.Failed == t.Runs
}

// judged reports whether it is known that the test fails always, or not.
func (t *Trial) judged() bool {
	return t.Failed < t.Runs || t.running == 0 && (t.hopeless() || t.Runs >= t.seeds)
}

// add counts a run.
func (t *Trial) add(r *Run, maxDelay time.Duration) {
	t.Runs++
	t.CPU += r.CPU
	t.Wall += r.Wall
	t.Simulated += r.Simulated
	t.Skipped = r.Outcome == Skip && t.Runs == 1
	if !r.Failed() {
		return
	}
	t.Failed++
	if r.Outcome == Killed {
		t.killed++
	}
	class := min(len(r.Disturbances), 1)
	if totalDelay(r.Disturbances) > maxDelay {
		class++
	}
	for _, one := range r.all {
		f := t.find(one)
		if f == nil && t.crowded(one) {
			continue
		}
		if f == nil {
			f = t.see(one)
		}
		if f.times++; f.queued[class] < spares {
			f.queued[class]++
			copied := *r
			copied.Failure = one
			t.waiting = append(t.waiting, &copied)
		}
	}
}

// find is the failure that has been seen before, or nil.
func (t *Trial) find(f Failure) *failure {
	return ordered.Find(t.seen, func(s *failure) bool { return s.Same(f) })
}

func (t *Trial) see(f Failure) *failure {
	t.seen = append(t.seen, &failure{Failure: f})
	return t.seen[len(t.seen)-1]
}

// crowded reports whether enough subtests of one test are known to fail in the place of f.
func (t *Trial) crowded(f Failure) bool {
	n := 0
	for _, s := range t.seen {
		if s.Outcome == f.Outcome && s.Pos == f.Pos && topLevel(s.Test) == topLevel(f.Test) {
			n++
		}
	}
	return n >= mostSubtests
}

// settled reports whether it would be a waste to explain another run that fails in this way.
func (t *Trial) settled(f *failure) bool {
	return slices.ContainsFunc(f.flakes, func(g *Flake) bool {
		return f.spent > spareTime || t.members != nil || g.Kind == Broken || g.Inconclusive()
	})
}

// learn takes in what explains a failure. It reports whether that is a new cause, or
// simpler than what was known.
func (t *Trial) learn(f *Flake, maxDelay time.Duration) bool {
	s := t.find(f.Failure)
	if s == nil {
		s = t.see(f.Failure) // it has failed beside other tests only
	}
	same := func(g *Flake) bool { return g.Failure.Same(f.Failure) && f.sameCause(g, maxDelay) }
	if slices.ContainsFunc(s.flakes, func(g *Flake) bool { return same(g) && !f.simpler(g, maxDelay) }) {
		return false
	}
	if !slices.ContainsFunc(s.flakes, same) && len(s.flakes) >= mostCauses {
		return false
	}
	s.flakes = append(slices.DeleteFunc(s.flakes, same), f)
	t.Flakes = append(slices.DeleteFunc(t.Flakes, same), f)
	return true
}

// count says in the flakes of each failure how many seeds have failed in its way. What
// fails together with other tests is counted by its group.
func (t *Trial) count() {
	for _, s := range t.seen {
		for _, f := range s.flakes {
			if f.Runs == 0 && s.times > 0 && (len(f.With) == 0 || t.members != nil) {
				f.Failed, f.Runs = s.times, t.Runs
			}
		}
	}
}

// why explains a failure after so many runs. If all have failed, also the calm
// one, plain go test says whether the test is broken.
func (t *Trial) why(ctx context.Context, r *Run, runs int, always bool) (*Flake, error) {
	if t.members != nil {
		return t.explainGroup(ctx, r)
	}
	if !always || !t.calm.Failed() {
		return t.explain(ctx, r)
	}
	if r.Outcome != Killed { // or so would the others be
		passes, err := t.passes(ctx, enough-runs)
		if err != nil {
			return nil, err
		}
		if passes {
			return t.explain(ctx, r)
		}
	}
	return t.always(ctx, r)
}

// passes reports whether the test passes with one of so many seeds, as a longer search would run them.
func (t *Trial) passes(ctx context.Context, seeds int) (bool, error) {
	for seed := range max(seeds, 0) {
		r, err := t.run(ctx, t.World(uint64(seed+1), nil))
		if err != nil || !r.Failed() {
			return err == nil, err
		}
		if r.Outcome == Killed {
			break // so would the others be
		}
	}
	return false, nil
}
