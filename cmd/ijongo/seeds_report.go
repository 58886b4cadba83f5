package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/simulator"
)

// totals are what a search has done, as the last line of -json.
type totals struct {
	Tests, Runs, Flakes int
	Simulated           time.Duration
	CPU                 time.Duration
	Elapsed             time.Duration
}

func (s *seeding) totals(trials []*flake.Trial) totals {
	t := totals{Tests: len(trials), Elapsed: time.Since(s.began)}
	for _, trial := range trials {
		t.Runs += trial.Runs
		t.Flakes += len(trial.Flakes)
		t.Simulated += trial.Simulated
		t.CPU += trial.CPU
	}
	return t
}

// found says at once that a test has failed. Text says at the end what is known
// of it then.
func (s *seeding) found(f *flake.Flake) {
	if s.args.JSON {
		s.said = errors.Join(s.said, format.JSON{W: s.stdout}.Line("flake", f))
		return
	}
	if s.seed == "" {
		fmt.Fprintf(s.stderr, "ijongo: %s fails with seed %d\n", f.Test, f.Seed)
	}
}

// print writes what was found: details, what was run, and for each flake the
// lines that are worth an issue, last.
func (s *seeding) print(trials []*flake.Trial) error {
	total := s.totals(trials)
	if s.args.JSON {
		return s.printJSON(trials, total)
	}
	text := format.Text{W: s.stdout, Again: s.again}
	var list []*flake.Flake
	for _, t := range trials {
		list = append(list, t.Flakes...)
	}
	if s.seed != "" || s.args.Has("v") {
		for _, f := range list {
			if err := text.Details(f); err != nil {
				return err
			}
		}
	}
	_, err := fmt.Fprintf(s.stdout, "%s, %s: %.0f s simulated in %.1f s, %.1f s of CPU time\n",
		plural.Of(total.Tests, "test"), plural.Of(total.Runs, "run"), total.Simulated.Seconds(), total.Elapsed.Seconds(), total.CPU.Seconds())
	if err != nil {
		return err
	}
	return text.Flakes(list)
}

// tested is what -json says of a test.
type tested struct {
	Package, Test        string
	Skipped              bool
	Runs, Failed         int
	Simulated, CPU, Wall time.Duration
}

func (s *seeding) printJSON(trials []*flake.Trial, total totals) error {
	j := format.JSON{W: s.stdout}
	for _, t := range trials {
		s.said = errors.Join(s.said, j.Line("test", tested{t.Binary.Package, t.Name, t.Skipped, t.Runs, t.Failed, t.Simulated, t.CPU, t.Wall}))
	}
	return errors.Join(s.said, j.Line("end", total))
}

func (s *seeding) writeJUnit(trials []*flake.Trial) error {
	f, err := os.Create(s.junit)
	if err != nil {
		return err
	}
	return errors.Join(format.JUnit(f, trials, s.again), f.Close())
}

// again is the command that runs a flake again from the current directory.
func (s *seeding) again(f *flake.Flake) string {
	words := append(strings.Fields(self()), "test", "-seed", fmt.Sprint(f.Seed))
	if f.Recipe != nil {
		words = append(words, "-recipe", f.Recipe.String())
	}
	words = append(words, "-run", flake.Pattern(f.Test))
	if s.leaks {
		words = append(words, "-leaks")
	}
	words = append(words, "-date", simulator.FormatDate(s.date))
	if s.changed != "" {
		words = append(words, "-changed", s.changed)
	}
	for _, flag := range s.build {
		if !strings.HasPrefix(flag, "-p=") {
			words = append(words, flag)
		}
	}
	for _, flag := range s.test {
		words = append(words, strings.Replace(flag, "-test.", "-", 1))
	}
	dir := near(f.Dir)
	if !filepath.IsAbs(dir) && dir != "." {
		dir = "./" + dir
	}
	return quote.Shell(append(append(words, dir), s.args.Rest...)...)
}

// keep copies the binary of the one test that was run out of the directory that is
// removed, and says how to run it with the same seed.
func (s *seeding) keep(trials []*flake.Trial, seed uint64) error {
	if len(trials) != 1 {
		return fmt.Errorf("ijongo test: -o keeps the binary of one test, and -run names %d", len(trials))
	}
	t := trials[0]
	if err := build.Install(t.Binary.Path, s.binary); err != nil {
		return err
	}
	path, err := filepath.Abs(s.binary)
	if err != nil {
		return err
	}
	w := t.World(seed, s.recipe)
	for _, f := range t.Flakes {
		w = f.World
	}
	w.Leaks, w.Date = s.leaks, s.date
	_, err = fmt.Fprintf(s.stdout, "by hand: cd %s && %s %s\n", quote.Shell(t.Binary.Dir), quote.Assignments(w.Environment()...), quote.Shell(append([]string{path}, t.Binary.Arguments(t.Name)...)...))
	return err
}

// slacks measures how much slower the machine may be, and prints the table.
func (s *seeding) slacks(ctx context.Context, tests <-chan []*flake.Test) error {
	list, err := flake.Slacks(ctx, tests, s.workers())
	if err != nil {
		return err
	}
	if s.args.JSON {
		for _, slack := range list {
			err = errors.Join(err, format.JSON{W: s.stdout}.Line("slack", slack))
		}
		return err
	}
	return (&format.Text{W: s.stdout}).Slacks(list)
}
