package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/isolate"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
	"golang.org/x/sync/errgroup"
)

// stdPackages are the packages of the standard library that depend most on the kernel.
const stdPackages = "os,os/exec,os/signal,net,net/http,time,context,sync,io/fs,path/filepath,net/rpc,database/sql,crypto/tls"

// A stdSurvey runs the -short tests of the standard library, each in a process of its own.
type stdSurvey struct {
	run, skip string
	seed      uint64
	wall      time.Duration
	workers   int
	keep      store // of plain results
	verbose   bool

	goroot, version, overlay string
	env                      goenv.Env // that the overlay needs
	scratch                  *flake.Scratch
}

// std compares the tests of the standard library under a seed with plain go test.
func std(flags *flag.FlagSet) action {
	var s stdSurvey
	packages := flags.String("packages", stdPackages, "comma-separated `LIST` of packages")
	flags.StringVar(&s.run, "run", "", "run only the tests that match `REGEXP`")
	flags.StringVar(&s.skip, "skip", "", "skip the tests that match `REGEXP`")
	flags.Uint64Var(&s.seed, "seed", 0, "the seed `N`")
	flags.DurationVar(&s.wall, "wall", time.Minute, "a test hangs if it takes longer than `D` in real time")
	flags.IntVar(&s.workers, "workers", runtime.GOMAXPROCS(0), "run `N` tests at a time")
	flags.StringVar((*string)(&s.keep), "keep", "", "store the results of plain go test in `DIR`, and reuse those that are there")
	flags.BoolVar(&s.verbose, "v", false, "print the log of each test that fails only under the seed")
	return func(ctx context.Context, _ string) (err error) {
		if flags.NArg() > 0 || s.workers < 1 {
			return errors.New("std takes no arguments and at least one worker (select packages with -packages os,net)")
		}
		if inside, err := isolate.Self(ctx); !inside || err != nil {
			return err
		}
		if s.overlay, s.env, err = simulator.Prepare(ctx, "."); err != nil {
			return err
		}
		env, err := s.env.Go(ctx, ".", "env", "GOROOT", "GOVERSION")
		if err != nil {
			return err
		}
		s.goroot, s.version, _ = strings.Cut(strings.TrimSpace(string(env)), "\n")
		if s.scratch, err = flake.NewScratch(); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, s.scratch.Remove()) }()

		var results []stdResult
		for pkg := range strings.SplitSeq(*packages, ",") {
			r, err := s.measure(ctx, pkg)
			if err != nil {
				return fmt.Errorf("%s: %w", pkg, err)
			}
			fmt.Fprintf(os.Stderr, "%s: %d of %d\n", pkg, r.plain-len(r.failed), r.plain)
			results = append(results, r)
		}
		printStd(os.Stdout, results, s.verbose)
		return nil
	}
}

// A stdResult is how the tests of one package fare.
type stdResult struct {
	pkg    string
	plain  int          // tests that pass in plain go test
	failed []*flake.Run // those of them that do not pass under the seed
}

// measure runs under the seed each test of a package that passes in plain go test.
func (s *stdSurvey) measure(ctx context.Context, pkg string) (stdResult, error) {
	result := stdResult{pkg: pkg}
	tests, err := s.build(ctx, pkg)
	if err != nil {
		return result, err
	}
	if tests, err = s.passing(ctx, pkg, tests); err != nil {
		return result, err
	}
	runs, err := s.each(tests, func(t *flake.Test) (*flake.Run, error) {
		return t.Binary.Run(ctx, t.Name, flake.Calm(s.seed))
	})
	if err != nil {
		return result, err
	}
	result.plain = len(tests)
	for _, r := range runs {
		if r.Outcome != flake.Pass { // a test that skips itself only under the seed has not passed
			result.failed = append(result.failed, r)
		}
	}
	return result, nil
}

// build builds the tests of a package with the overlay, and lists them.
func (s *stdSurvey) build(ctx context.Context, pkg string) ([]*flake.Test, error) {
	dir, err := s.scratch.Folder("build", pkg)
	if err != nil {
		return nil, err
	}
	b := &flake.Binary{
		Package: pkg, Path: filepath.Join(dir, filepath.Base(pkg)+".test"), Dir: filepath.Join(s.goroot, "src", pkg),
		Args: []string{"-test.short"}, Wall: s.wall, Date: simulator.Today(), Scratch: s.scratch,
		GOROOT: filepath.Join(s.goroot, "src", "testing"), // all else counts as the code under test
	}
	if _, err := s.env.Go(ctx, ".", "test", "-c", "-vet=off", "-overlay", s.overlay, "-o", b.Path, pkg); err != nil {
		return nil, err
	}
	return b.Tests(ctx, s.run, s.skip)
}

// passing returns the tests that pass in plain go test. It runs those whose outcome is not stored.
func (s *stdSurvey) passing(ctx context.Context, pkg string, tests []*flake.Test) ([]*flake.Test, error) {
	name := s.version + "-" + strings.ReplaceAll(pkg, "/", "_") + ".json"
	outcomes := make(map[string]flake.Outcome)
	if _, err := s.keep.load(name, &outcomes); err != nil {
		return nil, err
	}
	unknown := slices.DeleteFunc(slices.Clone(tests), func(t *flake.Test) bool { return outcomes[t.Name] != "" })
	runs, err := s.each(unknown, func(t *flake.Test) (*flake.Run, error) { return t.Binary.Plain(ctx, t.Name) })
	if err != nil {
		return nil, err
	}
	for _, r := range runs {
		outcomes[r.Test] = r.Outcome
	}
	if len(runs) > 0 {
		err = s.keep.save(name, outcomes)
	}
	return slices.DeleteFunc(tests, func(t *flake.Test) bool { return outcomes[t.Name] != flake.Pass }), err
}

// each runs the tests on all workers, and returns the runs in the order of the tests.
func (s *stdSurvey) each(tests []*flake.Test, run func(*flake.Test) (*flake.Run, error)) ([]*flake.Run, error) {
	runs := make([]*flake.Run, len(tests))
	var g errgroup.Group
	g.SetLimit(s.workers)
	for i, t := range tests {
		g.Go(func() (err error) {
			runs[i], err = run(t)
			return err
		})
	}
	return runs, g.Wait()
}

// The ways in which a test does not pass under the seed.
const (
	stdRefused = "refused" // the simulator has named what it lacks
	stdHangs   = "hangs"
	stdDiffers = "differs"
)

// stdVerdict says in which way a run has not passed, and why.
func stdVerdict(r *flake.Run) (verdict, cause string) {
	switch r.Outcome {
	case flake.Killed, flake.Timeout, flake.Deadlock:
		return stdHangs, r.Failure.String()
	}
	for line := range strings.Lines(r.Log) {
		if refusal, ok := strings.CutPrefix(line, "ijongo: "); ok {
			return stdRefused, strings.TrimSpace(refusal)
		}
	}
	return stdDiffers, r.Failure.String()
}

// printStd prints the table, and below it each test that passes only in plain go test.
func printStd(w io.Writer, results []stdResult, logs bool) {
	fmt.Fprintln(w, "| package | pass in plain go test | of these under a seed | refused | hang | differ |\n|---|---|---|---|---|---|")
	row := func(r stdResult) {
		n := make(map[string]int)
		for _, run := range r.failed {
			verdict, _ := stdVerdict(run)
			n[verdict]++
		}
		fmt.Fprintf(w, "| %s | %d | %d | %d | %d | %d |\n", r.pkg, r.plain, r.plain-len(r.failed), n[stdRefused], n[stdHangs], n[stdDiffers])
	}
	all := stdResult{pkg: "all"}
	for _, r := range results {
		row(r)
		all.plain, all.failed = all.plain+r.plain, append(all.failed, r.failed...)
	}
	row(all)
	fmt.Fprintf(w, "\n%.2f %% of the tests that pass in plain go test pass under a seed.\n\n", 100*float64(all.plain-len(all.failed))/float64(max(all.plain, 1)))
	for _, r := range results {
		for _, run := range r.failed {
			verdict, cause := stdVerdict(run)
			fmt.Fprintf(w, "%s %s %s: %s\n", r.pkg, run.Test, verdict, cause)
			if logs {
				fmt.Fprintln(w, run.Log)
			}
		}
	}
}
