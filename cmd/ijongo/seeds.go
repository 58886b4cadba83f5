package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/gotest"
	"github.com/ijongo/ijongo/cmd/internal/command/seeds"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/cmd/internal/fleet"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/runtime/tool/limits"
)

// A seeding is ijongo test with seeds: each test runs deterministically under many of
// them.
type seeding struct {
	search   seeds.Search
	seeds    int
	seed     string // one seed to run again; empty is none
	shard    shardFlags
	changed  string
	slack    bool
	leaks    bool
	date     time.Time
	junit    string
	wall     time.Duration
	binary   string
	together bool
	events   bool
	gate     seedGate

	set            map[string]bool // the flags that were given
	source         target.Source
	args           *gotest.Args
	stored         *regressions
	build, test    []string // flags for the go command and for the test binary
	stdout, stderr io.Writer
	alerts         io.Writer // standard error, for what gotestsum is to count as an error
	began          time.Time
	member         *fleet.Tests // nil without a store
	said           error        // why -json could not be written
}

func (s *seeding) flags(fs *flag.FlagSet) {
	fs.IntVar(&s.seeds, "seeds", 0, "run each test in the simulator with `N` seeds, and explain its failures")
	fs.StringVar(&s.seed, "seed", "", "reproduce the run with seed `N`")
	fs.Var(&s.search.Recipe, "recipe", "also inject the delays in `LIST`, as printed by a search")
	fs.BoolVar(&s.search.Guided, "guided", true, "in every second run, also inject a delay at a rarely delayed statement")
	fs.DurationVar(&s.search.For, "time", 0, "run as many seeds as fit in `D`, such as 60s")
	s.shard.flags(fs)
	fs.StringVar(&s.changed, "changed", "", "with seeds, run only the tests affected by changes since a git `REVISION` or in a patch FILE.diff, and vary the timing mostly in changed functions")
	fs.BoolVar(&s.slack, "slack", false, "report how much slower the host can be before each test fails")
	fs.BoolVar(&s.leaks, "leaks", false, "fail tests that leak goroutines")
	s.date = simulator.Today()
	fs.Func("date", "start the clock at `DATE`, YYYY-MM-DD or RFC 3339 (default: the next full hour)", func(text string) (err error) {
		s.date, err = simulator.ParseDate(text)
		return err
	})
	fs.BoolVar(&s.together, "together", true, "for some seeds, run all tests of a package in one process, in random order; pass it explicitly with -seed to repeat such a run")
	fs.BoolVar(&s.events, "test2json", false, "print the events of go test -json, for gotestsum and editors")
	s.gate.flags(fs)
	fs.StringVar(&s.junit, "junit", "", "with seeds, write the results to `FILE` as JUnit XML")
	fs.StringVar(&s.binary, "o", "", "keep the test binary as `FILE`, and print how to run it by hand")
	fs.DurationVar(&s.wall, "wall", time.Minute, "with seeds, kill a run that uses `D` of CPU time, or is blocked on the host for that long")
}

// wanted reports whether the flags ask for seeds, and not for coverage. It is an error when they
// ask for both. The title of its group in the help says which of them a flag is for.
func (s *seeding) wanted(fs *flag.FlagSet) (wanted bool, err error) {
	wanted = s.seeds != 0 || s.seed != "" || s.search.For != 0 || s.slack || s.gate.ci
	s.set = givenFlags(fs)
	fs.Visit(func(f *flag.Flag) {
		switch group := groupOf("test", f.Name); {
		case f.Name == "o" && s.seed == "":
			err = errors.New("ijongo test: -o keeps the binary of one seed (add -seed N)")
		case group == "With -seed" && s.seed == "":
			err = fmt.Errorf("ijongo test: -%s belongs to one seed (add -seed N)", f.Name)
		case strings.HasSuffix(group, ", with seeds") && !wanted:
			err = fmt.Errorf("ijongo test: -%s is for seeds (add -seeds N or -time DURATION)", f.Name)
		case strings.HasSuffix(group, ", without seeds") && wanted:
			err = fmt.Errorf("ijongo test: -%s is for coverage, which is not measured with seeds (leave it out)", f.Name)
		}
	})
	return wanted, err
}

// useOutput sets the writers of the command.
func (s *seeding) useOutput(stdout, stderr io.Writer) {
	s.stdout, s.stderr, s.alerts = stdout, stderr, stderr
	if s.events {
		s.stderr = prefixer{stderr, notAnError}
	}
}

// run replays the stored failures, and runs the tests. Its result is that of the tests.
func (s *seeding) run(ctx context.Context, a *gotest.Args, stored *regressions) (err error) {
	s.args, s.stored = a, stored
	if err := s.check(ctx); err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	if err := s.gate.open(ctx, s.source, s.set); err != nil {
		return err
	}
	if s.build, s.test, err = a.ForBinary(); err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	s.search.Gate, s.search.Budget, s.search.Workers, s.search.Together = s.gate.Gate, s.gate.budget, s.workers(), s.meeting()
	s.search.Found, s.search.Logf = s.found, logger(s.stderr)
	if err := s.replayStored(ctx); err != nil {
		return err
	}
	s.began = time.Now()
	if s.shard.URL != "" {
		return s.runShard(ctx)
	}
	return withCode(s.searchAll(ctx))
}

// replayStored replays the stored failures, unless the command is about one seed or about slack.
func (s *seeding) replayStored(ctx context.Context) error {
	switch n := len(s.stored.tests); {
	case s.stored.keepBins > 0 && (s.seed != "" || s.slack):
		return errors.New("ijongo test: -seed and -slack replay no saved goal (leave out -keep-bins)")
	case n > 0 && (s.seed != "" || s.slack):
		logTo(s.stderr, "-seed and -slack leave out %s (ijongo test replays stored failures without these flags)", countTests(s.stored.tests))
		return nil
	case s.args.JSON || s.events:
		return s.stored.replay(ctx, io.Discard)
	}
	return s.stored.replay(ctx, s.stdout)
}

// check checks the flags, opens the store, and chooses the seeds.
func (s *seeding) check(ctx context.Context) error {
	switch {
	case s.shard.URL != "" && (s.seed != "" || s.slack || s.gate.update):
		return errors.New("-store is for a search, without -seed, -slack and -update-baseline")
	case s.shard.URL != "" && len(s.args.Packages) == 0:
		return errors.New("-store is for a search, and another module has only its stored failures replayed (run the command there)")
	case s.events && s.args.JSON:
		return errors.New("-json and -test2json both write to standard output (choose one)")
	}
	if s.junit != "" {
		if err := owned.Check(s.junit, owned.JUnit); err != nil {
			return fmt.Errorf("-junit: %w", err)
		}
	}
	if err := s.shard.open(ctx, s.args.JSON, s.stdout, s.stderr); err != nil {
		return err
	}
	if s.seed != "" {
		seed, err := strconv.ParseUint(s.seed, 10, 64)
		if err != nil {
			return fmt.Errorf("-seed %s (a number from 0 on)", s.seed)
		}
		if s.search.Seeds, s.search.Replay = flake.One(seed), true; s.binary == "" {
			s.search.Neighbors = cmp.Or(s.seeds, seeds.Neighbors+1) - 1
		}
		return nil
	}
	if s.seeds < 0 {
		return fmt.Errorf("-seeds %d (how many seeds to run)", s.seeds)
	}
	if s.gate.ci && s.seeds == 0 && s.search.For == 0 {
		s.seeds = ciSeeds
	}
	s.search.Seeds = flake.Upto(s.seeds)
	if id := s.shard.ID; id.Count > 0 {
		s.search.Seeds = s.search.Seeds.Shard(id.Index, id.Count)
	}
	return nil
}

// searchAll finds the packages, searches them, and returns the exit code of the report.
func (s *seeding) searchAll(ctx context.Context) (code int, err error) {
	scratch, err := flake.NewScratch()
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	c, packages, err := s.packages(ctx, scratch)
	switch {
	case err != nil:
		return 0, err
	case len(packages) == 0 && len(s.stored.replays) == 0:
		fmt.Fprintln(s.stderr, "ijongo: no tests to run")
		return 0, nil
	case len(packages) == 0:
		return 0, s.report(new(seeds.Result), nil)
	case s.slack:
		return 0, seeds.WhileBuilding(ctx, c, packages, func(tests <-chan []*flake.Test) error { return s.slacks(ctx, tests) })
	}
	for _, p := range packages {
		if p.Clusters {
			logTo(s.stderr, "the harnesses of %s simulate clusters, so they do not run with seeds (ijongo fuzz searches them)", p.ImportPath)
		}
	}
	r, stopped := s.search.Run(ctx, c, packages)
	if s.member != nil {
		r.Add(s.member.Reruns, &s.search.Gate)
	}
	if err = s.report(r, stopped); err == nil {
		code = r.ExitCode()
	}
	if s.binary != "" && stopped == nil {
		err = errors.Join(err, s.keep(r))
	}
	return code, err
}

// meeting says when tests run in one process.
func (s *seeding) meeting() flake.Meeting {
	switch {
	case !s.together, s.seed != "" && !s.set["together"]:
		return flake.Never
	case s.seed != "":
		return flake.Only
	case s.args.Has("shuffle") && s.args.Value("shuffle") != "off":
		return flake.Always
	}
	return flake.Sometimes
}

// packages returns those to test, and how they are built.
func (s *seeding) packages(ctx context.Context, scratch *flake.Scratch) (c *suite.Config, list []suite.Package, err error) {
	c = &suite.Config{
		Patterns: s.args.Packages, Flags: s.build, Changed: s.changed,
		Run: s.args.Value("run"), Skip: s.args.Value("skip"),
		Args: slices.Concat(s.test, s.args.Rest[min(len(s.args.Rest), 1):]), Wall: s.wall, Leaks: s.leaks, Date: s.date, Scratch: scratch,
	}
	if len(c.Patterns) == 0 {
		return c, nil, nil
	}
	list, err = s.source.Tests(ctx, c)
	s.build, s.changed = c.Flags, c.Changed // those of a bundle, so that the commands printed also work in a checkout
	return c, list, err
}

// workers is how many processes run at a time: as many as go test -p says, if the host allows it.
func (s *seeding) workers() int {
	n, err := strconv.Atoi(s.args.Value("p"))
	if err != nil || n < 1 {
		n = runtime.GOMAXPROCS(0)
	}
	free := limits.Host().Free()
	fit := free.Fit(n, testNeed)
	if fit < n {
		logTo(s.stderr, "the host's limits leave %v: -p %d instead of %d", free, fit, n)
	}
	return fit
}
