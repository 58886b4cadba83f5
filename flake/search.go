package flake

import (
	"context"
	"slices"
	"sync"
	"time"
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

	mu     sync.Mutex
	change *sync.Cond // there may be something to do
	trials []*Trial
	open   bool // more tests may come
	err    error
}

// enough is how often a test has to fail in a row to be called broken.
const enough = 10

// Run returns when all seeds have run or the time is up, and every failure is
// explained. Tests may come while it runs, as packages are built. After an
// error the trials tell what was known by then.
func (s *Search) Run(ctx context.Context, tests <-chan []*Test) ([]*Trial, error) {
	s.change, s.open = sync.NewCond(&s.mu), true
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	seeding, stop := context.WithCancel(ctx)
	defer stop()
	defer context.AfterFunc(seeding, s.wake)()
	var workers sync.WaitGroup
	workers.Go(func() { s.admit(seeding, stop, tests) })
	for range s.Workers {
		workers.Go(func() {
			if err := s.work(ctx, seeding); err != nil {
				s.fail(err)
				cancel()
			}
		})
	}
	workers.Wait()
	for _, t := range s.trials {
		t.count()
	}
	return s.trials, s.err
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
		for _, t := range list {
			s.trials = append(s.trials, &Trial{Test: t})
		}
		s.open = more
		s.change.Broadcast()
		s.mu.Unlock()
	}
}

func (s *Search) wake() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.change.Broadcast()
}

// fail keeps the first error. Those that follow come from the stop.
func (s *Search) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err == nil {
		s.err = err
	}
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
	i := slices.IndexFunc(s.trials, func(t *Trial) bool {
		return len(t.waiting) > 0 && !t.explaining && (t.judged(s.Seeds.N) || over && t.running == 0)
	})
	if i < 0 {
		return nil
	}
	return s.trials[i]
}

// next is the test that has had the least time, of those that may run.
func (s *Search) next() *Trial {
	var best *Trial
	for _, t := range s.trials {
		if t.ready(s.Seeds.N) && (!s.Guided || t.guide.ready(t.started)) && (best == nil || t.CPU < best.CPU) {
			best = t
		}
	}
	return best
}

// idle reports whether nothing runs that could bring more to do.
func (s *Search) idle() bool {
	return !s.open && !slices.ContainsFunc(s.trials, func(t *Trial) bool { return t.running > 0 || t.explaining })
}

// seed runs the next seed of a test.
func (s *Search) seed(ctx context.Context, t *Trial) error {
	n := t.started
	seed, recipe := s.Seeds.at(n), s.Recipe
	if s.Guided {
		seed, recipe = t.guide.next(n, seed)
	}
	t.started++
	t.running++
	s.mu.Unlock()
	r, err := t.seed(ctx, seed, recipe)
	s.mu.Lock()
	t.running--
	if err != nil {
		return err
	}
	if s.Guided {
		t.guide.add(n, r)
	}
	r.Spots = nil // they are many, and the run may be kept
	t.add(r)
	return nil
}

// explain explains the failures of a test that nobody has explained yet.
func (s *Search) explain(ctx context.Context, t *Trial) error {
	t.explaining = true
	defer func() { t.explaining = false }()
	for len(t.waiting) > 0 {
		r := t.waiting[0]
		t.waiting = t.waiting[1:]
		runs, always := t.Runs, t.Failed == t.Runs
		s.mu.Unlock()
		f, err := t.why(ctx, r, runs, always)
		s.mu.Lock()
		if err != nil {
			return err
		}
		if f.Kind == Broken || f.Kind == Limit {
			t.waiting = nil // the first says enough
		}
		if t.learn(f) {
			s.Found(f)
		}
	}
	return nil
}
