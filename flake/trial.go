package flake

import (
	"context"
	"slices"
	"time"
)

// A Trial is a test, and how it fares in a search.
type Trial struct {
	*Test
	Skipped   bool
	Runs      int
	Failed    int
	CPU       time.Duration
	Wall      time.Duration
	Simulated time.Duration
	Flakes    []*Flake // each of its different failures

	guide      guide
	started    int // seeds
	running    int
	killed     int
	explaining bool
	seen       []*failure
	waiting    []*Run // to be explained
}

// A failure is one that has been seen, and how often.
type failure struct {
	Failure
	times int
	spare []*Run // some more runs that have failed in this way, those first that nothing has disturbed
	flake *Flake // nil until it is explained
}

// spares is how many more runs are looked at if the first has a complicated
// reason: another may have a simple one.
const spares = 4

// ready reports whether another seed may start. The first run is alone, as the
// others build on it. After some more it is known whether the test always
// fails.
func (t *Trial) ready(seeds int) bool {
	if t.started >= seeds || t.hopeless() {
		return false
	}
	return t.running == 0 || t.Runs > 0 && (t.started < enough || t.judged(seeds))
}

// hopeless reports whether more seeds would be a waste.
func (t *Trial) hopeless() bool {
	return t.Skipped || t.killed > 1 || t.Runs >= enough && t.Failed == t.Runs
}

// judged reports whether it is known that the test fails always, or not.
func (t *Trial) judged(seeds int) bool {
	return t.Failed < t.Runs || t.running == 0 && (t.hopeless() || t.Runs >= seeds)
}

// add counts a run.
func (t *Trial) add(r *Run) {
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
	f := t.find(r.Failure)
	if f == nil {
		f = &failure{Failure: r.Failure}
		t.seen = append(t.seen, f)
		t.waiting = append(t.waiting, r)
	} else if len(r.Disturbances) == 0 {
		f.spare = slices.Insert(f.spare, 0, r)
		t.simplify(f)
	} else if f.times <= spares {
		f.spare = append(f.spare, r)
		t.simplify(f)
	}
	f.times++
}

// find is the failure that has been seen before, or nil.
func (t *Trial) find(f Failure) *failure {
	i := slices.IndexFunc(t.seen, func(s *failure) bool { return s.Same(f) })
	if i < 0 {
		return nil
	}
	return t.seen[i]
}

// learn takes in what explains a failure. It reports whether that is new, or
// simpler than what was known.
func (t *Trial) learn(f *Flake) bool {
	s := t.find(f.Failure)
	defer t.simplify(s)
	if s.flake == nil {
		s.flake = f
		t.Flakes = append(t.Flakes, f)
		return true
	}
	if !f.simpler(s.flake) {
		return false
	}
	*s.flake = *f
	return true
}

// simplify has the next spare run explained, if that may help.
func (t *Trial) simplify(f *failure) {
	if f.flake == nil || f.flake.Kind != Flaky || len(f.spare) == 0 {
		return
	}
	if len(f.flake.Needed) > 1 || len(f.spare[0].Disturbances) == 0 {
		t.waiting, f.spare = append(t.waiting, f.spare[0]), f.spare[1:]
	}
}

// count says in each flake how many seeds have failed in its way.
func (t *Trial) count() {
	for _, f := range t.Flakes {
		f.Failed, f.Runs = t.find(f.Failure).times, t.Runs
	}
}

// why explains a failure after so many runs. If all have failed, also the calm
// one, plain go test says whether the test is broken.
func (t *Trial) why(ctx context.Context, r *Run, runs int, always bool) (*Flake, error) {
	if !always || !t.calm.Failed() {
		return t.explain(ctx, r)
	}
	passes, err := t.passes(ctx, enough-runs)
	if err != nil {
		return nil, err
	}
	if passes {
		return t.explain(ctx, r)
	}
	return t.always(ctx, r)
}

// passes reports whether the test passes in one of so many orders of its goroutines.
func (t *Trial) passes(ctx context.Context, orders int) (bool, error) {
	for seed := range max(orders, 0) {
		r, err := t.run(ctx, Calm(uint64(seed+1)))
		if err != nil || !r.Failed() {
			return err == nil, err
		}
		if r.Outcome == Killed {
			break // so would the others be
		}
	}
	return false, nil
}
