package seeds

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const (
	// Neighbors is how many seeds a replay tries by default, after the one that has passed.
	Neighbors    = 100
	neighborTime = 10 * time.Second // for all of them
)

// A Search runs tests with seeds. The fields without a comment are those of [flake.Search].
type Search struct {
	Seeds     flake.Seeds
	Replay    bool // Seeds is one seed, which runs with Recipe and without guidance
	Neighbors int  // seeds to try if that passes
	Gate      Gate // sets the note of a finding before Found gets it
	Logf      func(format string, args ...any)

	Recipe      flake.Recipe
	Guided      bool
	For, Budget time.Duration
	Workers     int
	Together    flake.Meeting
	Found       func(*flake.Flake)
	Before      func(*flake.Test) int
	Ran         func(t *flake.Test, done int)
}

// WhileBuilding builds packages in the background, and passes their tests to the function use through a
// channel. The builds end when use returns.
func WhileBuilding(ctx context.Context, c *suite.Config, packages []suite.Package, use func(<-chan []*flake.Test) error) error {
	ctx, stop := context.WithCancel(ctx)
	tests := make(chan []*flake.Test)
	var failed error
	var builder sync.WaitGroup
	builder.Go(func() {
		defer fatal.OnPanic()
		_, failed = c.Build(ctx, packages, tests)
	})
	err := use(tests)
	stop()
	builder.Wait()
	return errors.Join(err, failed)
}

// Run builds the packages and searches their tests. After an error the result has what was
// known by then.
func (s *Search) Run(ctx context.Context, c *suite.Config, packages []suite.Package) (r *Result, err error) {
	var stopped error
	err = WhileBuilding(ctx, c, packages, func(tests <-chan []*flake.Test) error {
		r, stopped = s.run(ctx, tests)
		return stopped
	})
	for _, p := range packages {
		if !p.Done && stopped == nil {
			r.Unbuilt = append(r.Unbuilt, p.ImportPath)
		}
	}
	if err != nil {
		return r, err
	}
	return s.neighbors(ctx, r)
}

// RunTests is like Run, for tests of one package that is built already.
func (s *Search) RunTests(ctx context.Context, tests []*flake.Test) (*Result, error) {
	r, err := s.run(ctx, queue(tests))
	if err != nil {
		return r, err
	}
	return s.neighbors(ctx, r)
}

func (s *Search) run(ctx context.Context, tests <-chan []*flake.Test) (*Result, error) {
	search := &flake.Search{
		Seeds: s.Seeds, Guided: s.Guided && !s.Replay, Recipe: s.Recipe, For: s.For, Budget: s.Budget, Workers: s.Workers,
		Together: s.Together, MaxDelay: s.Gate.MaxDelay, Before: s.Before, Ran: s.Ran,
		Found: func(f *flake.Flake) {
			f.Note = s.Gate.note(f)
			s.Found(f)
		},
	}
	trials, err := search.Run(ctx, tests)
	r := &Result{Trials: trials, Groups: search.Groups}
	for _, t := range trials {
		if t.Untested {
			r.Untested = append(r.Untested, t.Name)
		}
	}
	return r, err
}

// neighbors tries the seeds after one whose replay has passed. It returns their result if one
// fails, and otherwise r.
func (s *Search) neighbors(ctx context.Context, r *Result) (*Result, error) {
	var tests []*flake.Test
	for _, t := range r.Trials {
		if !t.Skipped {
			tests = append(tests, t.Test)
		}
	}
	if !s.Replay || s.Neighbors <= 0 || len(tests) == 0 || len(r.Flakes()) > 0 {
		return r, nil
	}
	s.Logf("seed %d passes. That proves little if the code has changed, as the seed is then another schedule", s.Seeds.First)
	next := *s
	next.Seeds = flake.Seeds{First: s.Seeds.First + 1, Step: 1, N: s.Neighbors}
	next.Replay, next.Recipe, next.For = false, nil, neighborTime
	found, err := next.run(ctx, queue(ordered.Groups(tests, func(t *flake.Test) *flake.Binary { return t.Binary })...))
	if err != nil {
		return r, err
	}
	if len(found.Flakes()) > 0 {
		s.Logf("a neighboring seed fails (after a fix, run -seeds 1000)")
		return &Result{Trials: found.Trials, Groups: found.Groups, Unbuilt: r.Unbuilt, Neighbor: true}, nil
	}
	runs := 0
	for _, t := range slices.Concat(found.Trials, found.Groups) {
		runs += t.Runs
	}
	s.Logf("so do %s with neighboring seeds (after a fix, run -seeds 1000)", plural.Of(runs, "run"))
	return r, nil
}

// queue returns a closed channel with the tests of each package.
func queue(packages ...[]*flake.Test) <-chan []*flake.Test {
	all := make(chan []*flake.Test, len(packages))
	for _, tests := range packages {
		all <- tests
	}
	close(all)
	return all
}
