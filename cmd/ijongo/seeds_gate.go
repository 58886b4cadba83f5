package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/seeds"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/baseline"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/revision"
)

// A seedGate has the flags that say which findings fail the command.
type seedGate struct {
	seeds.Gate
	ci, update, github bool
	budget             time.Duration
}

const (
	ciSeeds      = 100
	ciBudget     = time.Second
	baselineName = bundle.Baseline
)

func (g *seedGate) flags(fs *flag.FlagSet) {
	fs.BoolVar(&g.ci, "ci", false, fmt.Sprintf("find flaky tests with settings for CI: -seeds %d unless -time is given, -max-delay %v, -budget %v, -baseline %s if it exists, and -github in GitHub Actions", ciSeeds, flake.DefaultMaxDelay, ciBudget, baselineName))
	g.MaxDelay = flake.DefaultMaxDelay
	fs.Func("max-delay", "report a failure only as a note if it needs more than `D` of injected delays", func(text string) error {
		d, err := time.ParseDuration(text)
		if err != nil || d < 0 {
			return errors.New("write a duration such as 2ms")
		}
		g.MaxDelay, g.Bounded = max(d, 1), true // no delay is that short
		return nil
	})
	fs.DurationVar(&g.budget, "budget", 0, "with -seeds, run fewer seeds for a test that needs more than `D` of CPU time per seed; 0 is no limit")
	fs.StringVar(&g.File, "baseline", "", "report the known findings that `FILE` lists only as notes")
	fs.BoolVar(&g.update, "update-baseline", false, "accept the flaky tests that were found, by adding them to the baseline file (default "+baselineName+" in the module's root)")
	fs.BoolVar(&g.github, "github", false, "also print findings as annotations for GitHub Actions")
}

// open applies -ci and reads the baseline.
func (g *seedGate) open(ctx context.Context, source target.Source, set map[string]bool) (err error) {
	g.Bounded = g.Bounded || g.ci
	if g.budget < 0 {
		return fmt.Errorf("ijongo test: -budget %v (write a duration such as 1s, or 0 for no limit)", g.budget)
	}
	if g.ci && !set["budget"] {
		g.budget = ciBudget
	}
	g.github = g.github || g.ci && !set["github"] && os.Getenv("GITHUB_ACTIONS") == "true"
	if g.File == "" && (g.ci || g.update || source.Bundle != nil) {
		g.File, g.Lines = source.Baseline(ctx)
	}
	if g.File == "" {
		return nil
	}
	known, err := baseline.Read(g.File)
	switch {
	case err == nil:
		g.Known = *known
	case !errors.Is(err, fs.ErrNotExist):
		return err
	case set["baseline"] && !g.update:
		return fmt.Errorf("ijongo test: -baseline %s does not exist (add -update-baseline to write it)", g.File)
	}
	return nil
}

// repositoryRoot is the directory to which GitHub's annotations refer.
func repositoryRoot() (string, error) {
	if dir := os.Getenv("GITHUB_WORKSPACE"); dir != "" {
		return dir, nil
	}
	wd, err := os.Getwd()
	if top, ok := revision.Top(wd); err == nil && ok {
		return top, nil
	}
	return wd, err
}
