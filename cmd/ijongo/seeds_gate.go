package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/internal/baseline"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/target"
	"github.com/ijongo/ijongo/internal/target/bundle"
)

// A seedGate decides which findings fail the command, and which are only notes.
type seedGate struct {
	ci       bool
	bounded  bool // by maxDelay
	maxDelay time.Duration
	budget   time.Duration
	file     string
	update   bool
	github   bool

	known *baseline.File
	lines map[string][]string // in a bundle, the source that known quotes
}

const (
	ciSeeds      = 100
	ciBudget     = time.Second
	baselineName = bundle.Baseline
)

func (g *seedGate) flags(fs *flag.FlagSet) {
	fs.BoolVar(&g.ci, "ci", false, fmt.Sprintf("gate on races: -seeds %d unless -time is given, -max-delay %v, -budget %v, -baseline %s if it exists, and -github in GitHub Actions", ciSeeds, flake.DefaultMaxDelay, ciBudget, baselineName))
	g.maxDelay = flake.DefaultMaxDelay
	fs.Func("max-delay", "a failure that needs more than `D` of delays is only a note", func(text string) error {
		d, err := time.ParseDuration(text)
		if err != nil || d < 0 {
			return errors.New("write a duration such as 2ms")
		}
		g.maxDelay, g.bounded = max(d, 1), true // no delay is that short
		return nil
	})
	fs.DurationVar(&g.budget, "budget", 0, "with -seeds, run fewer of them for a test that needs more than `D` of CPU time per seed; 0 is no limit")
	fs.StringVar(&g.file, "baseline", "", "findings listed in `FILE` are only notes")
	fs.BoolVar(&g.update, "update-baseline", false, "add the findings to the baseline (default "+baselineName+" in the module's root)")
	fs.BoolVar(&g.github, "github", false, "also print findings as annotations for GitHub Actions")
}

// open applies -ci and reads the baseline.
func (g *seedGate) open(ctx context.Context, source target.Source, set map[string]bool) (err error) {
	g.bounded = g.bounded || g.ci
	if g.budget < 0 {
		return fmt.Errorf("ijongo test: -budget %v (write a duration such as 1s, or 0 for no limit)", g.budget)
	}
	if g.ci && !set["budget"] {
		g.budget = ciBudget
	}
	g.github = g.github || g.ci && !set["github"] && os.Getenv("GITHUB_ACTIONS") == "true"
	g.known = new(baseline.File)
	if g.file == "" && (g.ci || g.update || source.Bundle != nil) {
		g.file, g.lines = source.Baseline(ctx)
	}
	if g.file == "" {
		return nil
	}
	known, err := baseline.Read(g.file)
	switch {
	case err == nil:
		g.known = known
	case !errors.Is(err, fs.ErrNotExist):
		return err
	case set["baseline"] && !g.update:
		return fmt.Errorf("ijongo test: -baseline %s does not exist (add -update-baseline to write it)", g.file)
	}
	return nil
}

// note says why a finding does not fail the command, or nothing if it does.
func (g *seedGate) note(f *flake.Flake) string {
	switch {
	case g.known.HasAt(baseline.Of(f, g.maxDelay), f.Failure, g.lines):
		return "known, listed in " + near(g.file)
	case !g.bounded:
		return ""
	case f.Inconclusive():
		return "nothing shows that the test is at fault"
	case f.Late() > g.maxDelay:
		return fmt.Sprintf("needs a stall of more than %v", g.maxDelay.Round(time.Microsecond))
	case slices.ContainsFunc(f.Conditions, func(c flake.Condition) bool { return c.Name == "date" }):
		return "fails on a later date"
	}
	return ""
}

// accept adds the findings that would fail the command to the baseline.
func (g *seedGate) accept(list []*flake.Flake, stderr io.Writer) error {
	added := 0
	for _, f := range list {
		if f.Note == "" && g.known.Add(baseline.Of(f, g.maxDelay)) {
			added++
		}
	}
	if err := g.known.Write(g.file); err != nil {
		return err
	}
	for _, f := range list {
		f.Note = cmp.Or(f.Note, g.note(f))
	}
	fmt.Fprintf(stderr, "ijongo: added %s to %s\n", plural.Of(added, "finding"), near(g.file))
	return nil
}

// verdict returns the exit code: 1 if a test is at fault, and otherwise 2 if some have no verdict.
func verdict(list []*flake.Flake, incomplete bool) error {
	for _, f := range list {
		if f.Note == "" && !f.Inconclusive() {
			return errFound
		}
		incomplete = incomplete || f.Note == ""
	}
	if incomplete {
		return &exitError{Code: 2} // the report says why
	}
	return nil
}

// repositoryRoot is the directory to which GitHub's annotations refer.
func repositoryRoot() (string, error) {
	if dir := os.Getenv("GITHUB_WORKSPACE"); dir != "" {
		return dir, nil
	}
	wd, err := os.Getwd()
	for dir := wd; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			return dir, nil
		}
	}
	return wd, err
}
