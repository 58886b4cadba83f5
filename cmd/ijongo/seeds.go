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
	"sync"
	"time"

	"github.com/ijongo/ijongo/cover/gotest"
	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/flake/suite"
	"github.com/ijongo/ijongo/internal/fatal"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/simulator"
)

// A seeding is ijongo test with seeds: each test runs deterministically under many of
// them.
type seeding struct {
	seeds    int
	seed     string // one seed to run again; empty is none
	recipe   flake.Recipe
	guided   bool
	time     time.Duration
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
	build, test    []string // flags for the go command and for the test binary
	stdout, stderr io.Writer
	alerts         io.Writer // standard error, for what gotestsum is to count as an error
	began          time.Time
	member         *seedShard     // nil without a store
	groups         []*flake.Trial // tests that ran together
	neighbor       bool           // the findings are of other seeds than -seed
	unbuilt        []string       // packages, when the time was up
	said           error          // why -json could not be written
}

func (s *seeding) flags(fs *flag.FlagSet) {
	fs.IntVar(&s.seeds, "seeds", 0, "run each test in the simulator with `N` seeds, and explain its failures")
	fs.StringVar(&s.seed, "seed", "", "reproduce the run with seed `N`")
	fs.Var(&s.recipe, "recipe", "also inject the delays in `LIST`, as printed by a search")
	fs.BoolVar(&s.guided, "guided", true, "in every second run, also inject a delay at a rarely delayed statement")
	fs.DurationVar(&s.time, "time", 0, "run as many seeds as fit in `D`, such as 60s")
	s.shard.flags(fs)
	fs.StringVar(&s.changed, "changed", "", "run only the tests affected by changes since a git `REVISION` or in a patch FILE.diff, and preempt mostly in changed functions")
	fs.BoolVar(&s.slack, "slack", false, "report how much slower the machine may be before each test fails")
	fs.BoolVar(&s.leaks, "leaks", false, "fail tests that leak goroutines")
	s.date = simulator.Today()
	fs.Func("date", "start the clock at `DATE`, YYYY-MM-DD or RFC 3339 (default: the next full hour)", func(text string) (err error) {
		s.date, err = simulator.ParseDate(text)
		return err
	})
	fs.BoolVar(&s.together, "together", true, "with some seeds, run the tests of a package in one process, shuffled; with -seed, do only that if given")
	fs.BoolVar(&s.events, "test2json", false, "print the events of go test -json, for gotestsum and editors")
	s.gate.flags(fs)
	fs.StringVar(&s.junit, "junit", "", "write JUnit XML to `FILE`")
	fs.StringVar(&s.binary, "o", "", "keep the test binary as `FILE`, and print how to run it by hand")
	fs.DurationVar(&s.wall, "wall", time.Minute, "kill a run that takes longer than `D` in real time")
	defineAliases(fs) // before the flags of go test are told from ours
}

// wanted reports whether the flags ask for seeds, and not for coverage. It is an error when they
// ask for both. The title of its group in the help says which of them a flag is for.
func (s *seeding) wanted(fs *flag.FlagSet) (wanted bool, err error) {
	wanted = s.seeds != 0 || s.seed != "" || s.time != 0 || s.slack || s.gate.ci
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

// run runs the tests.
func (s *seeding) run(ctx context.Context, a *gotest.Args, stdout, stderr io.Writer) (err error) {
	s.args, s.stdout, s.stderr, s.alerts, s.began = a, stdout, stderr, stderr, time.Now()
	if s.events {
		s.stderr = prefixer{stderr, notAnError}
	}
	if err := s.openShard(ctx); err != nil {
		return err
	}
	seeds, err := s.choose()
	if err != nil {
		return err
	}
	if s.events && a.JSON {
		return errors.New("ijongo test: -json and -test2json both write to standard output (choose one)")
	}
	if err := s.gate.open(ctx, s.source, s.set); err != nil {
		return err
	}
	if s.build, s.test, err = a.ForBinary(); err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	return s.inStore(ctx, func() error { return s.searchAll(ctx, seeds) })
}

// searchAll finds the packages, and searches them.
func (s *seeding) searchAll(ctx context.Context, seeds flake.Seeds) (err error) {
	scratch, err := flake.NewScratch()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	c, packages, err := s.packages(ctx, scratch)
	if err != nil {
		return err
	}
	if len(packages) == 0 {
		fmt.Fprintln(s.stderr, "ijongo: no tests to run")
		return nil
	}
	return s.search(ctx, c, packages, seeds)
}

// search builds the tests and runs them at the same time.
func (s *seeding) search(ctx context.Context, c *suite.Config, packages []suite.Package, seeds flake.Seeds) error {
	building, stop := context.WithCancel(ctx)
	defer stop()
	tests := make(chan []*flake.Test)
	var built int
	var failed error
	var builder sync.WaitGroup
	builder.Go(func() {
		defer fatal.OnPanic()
		built, failed = c.Build(building, packages, tests)
	})
	if s.slack {
		err := s.slacks(ctx, tests)
		stop()
		builder.Wait()
		return errors.Join(err, failed)
	}
	search := s.newSearch(seeds)
	search.Guided, search.Recipe, search.For = s.guided && s.seed == "", s.recipe, s.time
	if s.member != nil {
		s.member.follow(search)
	}
	trials, err := search.Run(ctx, tests)
	stop()
	builder.Wait()
	s.groups = search.Groups
	if built < len(packages) && err == nil {
		for _, p := range packages {
			if !p.Done {
				s.unbuilt = append(s.unbuilt, p.ImportPath)
			}
		}
	}
	switch err = errors.Join(err, failed); {
	case err != nil:
	case s.binary != "":
		return errors.Join(s.finish(trials, nil), s.keep(trials, seeds.First))
	case s.seed != "" && len(flakesOf(trials)) == 0:
		trials, err = s.neighbors(ctx, trials, seeds.First)
	}
	return s.finish(trials, err)
}

func (s *seeding) newSearch(seeds flake.Seeds) *flake.Search {
	return &flake.Search{Seeds: seeds, Workers: s.workers(), Found: s.found, MaxDelay: s.gate.maxDelay, Budget: s.gate.budget, Together: s.meeting()}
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

// neighborTime bounds the search of the seeds after one that has passed.
const neighborTime = 10 * time.Second

// neighbors is called when the one seed has passed. After an edit a seed is another schedule,
// so it tries the seeds after it. It returns their trials if one fails.
func (s *seeding) neighbors(ctx context.Context, passed []*flake.Trial, seed uint64) ([]*flake.Trial, error) {
	n := cmp.Or(s.seeds, ciSeeds+1) - 1
	tests := make(map[*flake.Binary][]*flake.Test)
	for _, t := range passed {
		if !t.Skipped {
			tests[t.Binary] = append(tests[t.Binary], t.Test)
		}
	}
	if n <= 0 || len(tests) == 0 {
		return passed, nil
	}
	fmt.Fprintf(s.stderr, "ijongo: seed %d passes. That proves little if the code has changed, as the seed is then another schedule\n", seed)
	packages := make(chan []*flake.Test, len(tests))
	for _, list := range tests {
		packages <- list
	}
	close(packages)
	search := s.newSearch(flake.Seeds{First: seed + 1, Step: 1, N: n})
	search.Guided, search.For = s.guided, neighborTime
	trials, err := search.Run(ctx, packages)
	if err != nil {
		return passed, err
	}
	if len(flakesOf(trials)) > 0 {
		fmt.Fprintln(s.stderr, "ijongo: a neighboring seed fails (after a fix, run -seeds 1000)")
		s.groups, s.neighbor = search.Groups, true
		return trials, nil
	}
	runs := 0
	for _, t := range slices.Concat(trials, search.Groups) {
		runs += t.Runs
	}
	fmt.Fprintf(s.stderr, "ijongo: so do %s with neighboring seeds (after a fix, run -seeds 1000)\n", plural.Of(runs, "run"))
	return passed, nil
}

// choose returns the seeds that the flags ask for.
func (s *seeding) choose() (flake.Seeds, error) {
	if s.seed != "" {
		seed, err := strconv.ParseUint(s.seed, 10, 64)
		if err != nil {
			return flake.Seeds{}, fmt.Errorf("ijongo test: -seed %s (a number from 0 on)", s.seed)
		}
		return flake.One(seed), nil
	}
	if s.seeds < 0 {
		return flake.Seeds{}, fmt.Errorf("ijongo test: -seeds %d (how many seeds to run)", s.seeds)
	}
	if s.gate.ci && s.seeds == 0 && s.time == 0 {
		s.seeds = ciSeeds
	}
	all := flake.Upto(s.seeds)
	if id := s.shard.id; id.Count > 0 {
		return all.Shard(id.Index, id.Count), nil
	}
	return all, nil
}

// packages returns those to test, and how they are built.
func (s *seeding) packages(ctx context.Context, scratch *flake.Scratch) (c *suite.Config, list []suite.Package, err error) {
	c = &suite.Config{
		Patterns: s.args.Packages, Flags: s.build, Changed: s.changed,
		Run: s.args.Value("run"), Skip: s.args.Value("skip"),
		Args: slices.Concat(s.test, s.args.Rest[min(len(s.args.Rest), 1):]), Wall: s.wall, Leaks: s.leaks, Date: s.date, Scratch: scratch,
	}
	list, err = s.source.Tests(ctx, c)
	s.build, s.changed = c.Flags, c.Changed // those of a bundle, so that the commands printed also work in a checkout
	return c, list, err
}

// workers is how many processes run at a time: as many as go test -p says.
func (s *seeding) workers() int {
	if n, err := strconv.Atoi(s.args.Value("p")); err == nil && n > 0 {
		return n
	}
	return runtime.GOMAXPROCS(0)
}

// finish reports what was found. An error that ended the search comes last.
func (s *seeding) finish(trials []*flake.Trial, err error) error {
	if s.member != nil {
		trials = s.member.withReruns(trials)
	}
	list := flakesOf(trials)
	if s.gate.update && err == nil {
		err = s.gate.accept(list, s.stderr)
	}
	if s.junit != "" {
		err = errors.Join(err, s.writeJUnit(trials))
	}
	if err := errors.Join(s.print(trials, err != nil), s.annotate(list), err); err != nil {
		return err
	}
	s.overBudget(trials)
	return verdict(list, s.untested(trials))
}

func flakesOf(trials []*flake.Trial) (list []*flake.Flake) {
	for _, t := range trials {
		list = append(list, t.Flakes...)
	}
	return list
}
