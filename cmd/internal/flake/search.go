package flake

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/internal/base/fatal"
)

// A Search runs many tests over many seeds. The test that has had the least
// processor time is next, so that long tests leave time for short ones.
type Search struct {
	Seeds   Seeds
	Guided  bool          // runs learn from those before them, and half of them get a recipe
	Recipe  Recipe        // of all runs, if they are not guided
	For     time.Duration // run seeds for so long, from the first test on; 0 is no limit
	Workers int           // processes at a time
	Found   func(*Flake)  // is called when a failure is explained, or explained better; one call at a time

	MaxDelay time.Duration // failures that need more are stalls; 0 is DefaultMaxDelay
	Budget   time.Duration // of CPU time per seed; a test that has used that of all its seeds gets no more; 0 is no limit
	Together Meeting
	Groups   []*Trial // set by Run: tests that ran together; their flakes are with the tests that fail

	// These let a search continue one that was killed. Each may be nil, and is called like Found.
	// Tests that run together begin with the first seed again.
	Before func(*Test) int         // returns how many seeds of a test are done; the last one always runs
	Ran    func(t *Test, done int) // is called after each run; so many seeds are done, and their failures found

	mu     sync.Mutex
	change *sync.Cond // there may be something to do
	trials []*Trial
	all    []*Trial // those that run: trials and groups
	open   bool     // more tests may come
}

// enough is how often a test has to fail in a row to be called broken.
const enough = 10

// Run returns when all seeds have run or the time is up, and every failure is
// explained. Tests may come while it runs, as packages are built. After an
// error the trials tell what was known by then.
func (s *Search) Run(ctx context.Context, tests <-chan []*Test) ([]*Trial, error) {
	s.change, s.open = sync.NewCond(&s.mu), true
	workers, ctx := errgroup.WithContext(ctx)
	seeding, stop := context.WithCancel(ctx)
	defer stop()
	defer context.AfterFunc(seeding, s.wake)()
	workers.Go(func() error {
		defer fatal.OnPanic()
		s.admit(seeding, stop, tests)
		return nil
	})
	for range s.Workers {
		workers.Go(func() error {
			defer fatal.OnPanic()
			return s.work(ctx, seeding)
		})
	}
	err := workers.Wait() // the first; those that follow come from the stop
	for _, t := range slices.Concat(s.trials, s.Groups) {
		t.count()
		t.Untested = t.Runs == 0 && t.seeds > 0
	}
	for _, g := range s.Groups {
		for _, t := range g.peers {
			t.Untested = t.Untested && g.Untested
		}
	}
	return s.trials, err
}

// admit takes in the tests of one package after the other. With the first the
// time begins, after which it stops the search.
func (s *Search) admit(ctx context.Context, stop func(), tests <-chan []*Test) {
	var limit *time.Timer
	for more := true; more; {
		var list []*Test
		select {
		case list, more = <-tests:
		case <-ctx.Done():
			more = false
		}
		if limit == nil && s.For > 0 && len(list) > 0 {
			limit = time.AfterFunc(s.For, stop)
		}
		s.mu.Lock()
		s.enter(list)
		s.open = more
		s.change.Broadcast()
		s.mu.Unlock()
	}
}

// enter adds the tests of a package.
func (s *Search) enter(list []*Test) {
	peers := make([]*Trial, len(list))
	for i, t := range list {
		peers[i] = &Trial{Test: t, seeds: s.Seeds.N, peers: peers}
		if s.Before != nil {
			peers[i].skip(s.Before(t))
		}
	}
	s.trials = append(s.trials, peers...)
	if s.Together == Only && len(list) > 1 {
		s.enterGroup(Together(list), peers)
	} else {
		s.all = append(s.all, peers...)
	}
}

func (s *Search) enterGroup(g *Test, peers []*Trial) {
	t := &Trial{Test: g, seeds: s.Together.seeds(s.Seeds.N), peers: peers}
	s.Groups, s.all = append(s.Groups, t), append(s.all, t)
}

func (s *Search) maxDelay() time.Duration { return cmp.Or(s.MaxDelay, DefaultMaxDelay) }

func (s *Search) wake() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.change.Broadcast()
}

// work runs seeds and explains failures until there is nothing left to do.
// Seeds are run in the context seeding, which ends when the time is up.
func (s *Search) work(ctx, seeding context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for ctx.Err() == nil {
		over := seeding.Err() != nil
		if t := s.unexplained(over); t != nil {
			if err := s.explain(ctx, t); err != nil {
				return err
			}
		} else if t := s.next(); t != nil && !over {
			if err := s.seed(seeding, t); err != nil && seeding.Err() == nil {
				return err
			}
		} else if s.idle() {
			return nil
		} else {
			s.change.Wait()
			continue
		}
		s.change.Broadcast()
	}
	return ctx.Err()
}

// unexplained is a test with failures that can be explained now.
func (s *Search) unexplained(over bool) *Trial {
	i := slices.IndexFunc(s.all, func(t *Trial) bool {
		return len(t.waiting) > 0 && !t.explaining && (t.judged() || over && t.running == 0)
	})
	if i < 0 {
		return nil
	}
	return s.all[i]
}

// next is a test that has never run, or else the one that has had the least time. Time counts in
// slices, so that the search stays with a binary long enough to use its fork server.
func (s *Search) next() *Trial {
	const slice = 50 * time.Millisecond
	var best *Trial
	for _, t := range s.all {
		if !t.ready() || s.guides(t) && !t.guide.ready(t.started) {
			continue
		}
		if t.started == 0 {
			return t
		}
		if best == nil || t.CPU/slice < best.CPU/slice {
			best = t
		}
	}
	return best
}

func (s *Search) guides(t *Trial) bool { return s.Guided && t.members == nil }

// idle reports whether nothing runs that could bring more to do.
func (s *Search) idle() bool {
	return !s.open && !slices.ContainsFunc(s.all, func(t *Trial) bool { return t.running > 0 || t.explaining })
}

// seed runs the next seed of a test.
func (s *Search) seed(ctx context.Context, t *Trial) error {
	n := t.started
	seed, recipe := s.Seeds.at(t.skipped+n), s.Recipe
	if s.guides(t) {
		seed, recipe = t.guide.next(n, seed)
	}
	t.started++
	t.running++
	t.pending = append(t.pending, n)
	s.mu.Unlock()
	r, err := t.seed(ctx, seed, recipe)
	var timer *Flake
	if n == 0 && err == nil {
		timer, err = t.outlived(ctx)
	}
	s.mu.Lock()
	t.running--
	if err != nil {
		return err
	}
	if timer != nil && t.learn(timer, s.maxDelay()) {
		s.Found(timer)
	}
	if s.guides(t) {
		t.guide.add(n, r)
	}
	r.Spots = nil // they are many, and the run may be kept
	t.add(r, s.maxDelay())
	t.finish(n, ctx.Err() == nil)
	if s.Ran != nil && t.members == nil {
		s.Ran(t.Test, t.done)
	}
	if s.Budget > 0 && t.members == nil && t.started < t.seeds && !t.hopeless() && int64(t.CPU/s.Budget) >= int64(t.seeds) {
		t.seeds, t.OverBudget = t.started, true
	}
	if n == 0 && t.members == nil && s.Together != Never && !slices.ContainsFunc(t.peers, func(p *Trial) bool { return p.Runs == 0 }) {
		for _, g := range groups(t.peers) {
			s.enterGroup(g, t.peers)
		}
	}
	return nil
}

// explain explains the failures of a test that nobody has explained yet.
func (s *Search) explain(ctx context.Context, t *Trial) error {
	t.explaining = true
	defer func() { t.explaining = false }()
	for len(t.waiting) > 0 {
		r := t.waiting[0]
		t.waiting = t.waiting[1:]
		if known := t.find(r.Failure); !t.settled(known) {
			if err := s.explainRun(ctx, t, known, r); err != nil {
				return err
			}
		}
	}
	return nil
}

// explainRun explains one run. Before it blames a stall, it looks for the same failure without one.
func (s *Search) explainRun(ctx context.Context, t *Trial, known *failure, r *Run) error {
	ctx, cpu := withMeter(ctx)
	runs, always := t.Runs, t.Failed == t.Runs
	probes := s.Seeds.N > 1 && !known.probed && !slices.ContainsFunc(known.flakes, func(f *Flake) bool { return f.Late() <= s.maxDelay() })
	earlier := slices.Clone(known.flakes)
	s.mu.Unlock()
	f, err := t.why(ctx, r, runs, always)
	var race *Flake
	if probes = probes && err == nil && f.Kind == Flaky && f.Late() > s.maxDelay(); probes {
		if r, err = t.probe(ctx, r.Failure, s.maxDelay()); r != nil && err == nil {
			race, err = t.explain(ctx, r)
		}
	}
	spent := cpu.total()
	for _, g := range []*Flake{race, f} {
		if g != nil && err == nil {
			err = s.pinpoint(ctx, g, known, earlier)
		}
	}
	s.mu.Lock()
	if err != nil {
		return err
	}
	known.probed, known.spent = known.probed || probes, known.spent+spent
	if race != nil {
		s.learn(t, known, race)
	}
	s.learn(t, known, f)
	if f.Kind == Broken || f.Plain != nil { // other seeds may fail in other ways, but the first says enough
		t.waiting = slices.DeleteFunc(t.waiting, func(w *Run) bool { return w.World.Seed != f.Seed })
	}
	return nil
}

// pinpoint looks for the statements that decide a flake, unless an earlier one would be shown in its place.
func (s *Search) pinpoint(ctx context.Context, f *Flake, known *failure, earlier []*Flake) error {
	r := f.shrunk
	f.shrunk = nil // it holds the logs of several runs
	stays := func(g *Flake) bool {
		named := g.Race != nil || g.ChosenAt.Pos != ""
		return f.sameCause(g, s.maxDelay()) && !f.simpler(g, s.maxDelay()) && (named || g.simpler(f, s.maxDelay()))
	}
	if r == nil || !r.failing.moves || slices.ContainsFunc(earlier, stays) {
		return nil
	}
	budget := min(raceTime, spareTime-known.dueled)
	d := &duel{ctx: ctx, reduction: &reduction{test: r.test, failing: r.failing, passing: r.passing, runs: raceRuns, time: budget}}
	d.name(f)
	known.dueled += budget - d.time
	return d.err
}

// learn gives a flake to the test that it is about.
func (s *Search) learn(t *Trial, known *failure, f *Flake) {
	if t.members != nil {
		known.flakes = append(known.flakes, f)
		t = t.peers[slices.IndexFunc(t.peers, func(p *Trial) bool { return p.Name == f.Test })]
	}
	if t.learn(f, s.maxDelay()) {
		s.Found(f)
	}
}
