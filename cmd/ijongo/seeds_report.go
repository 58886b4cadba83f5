package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/command/seeds"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// found says at once that a test has failed. Text says at the end what is known
// of it then.
func (s *seeding) found(f *flake.Flake) {
	if s.args.JSON {
		s.said = errors.Join(s.said, format.JSON{W: s.stdout}.Line("flake", f))
		return
	}
	if s.seed == "" && !s.events && f.Note == "" && !f.Inconclusive() {
		fmt.Fprintf(s.stderr, "ijongo: %s fails with seed %d\n", f.Name(), f.Seed)
	}
}

// report reports what was found. The error that has stopped the search comes last.
func (s *seeding) report(r *seeds.Result, err error) error {
	if s.gate.update && err == nil {
		var added int
		if added, err = s.search.Gate.Accept(r.Flakes()); err == nil {
			fmt.Fprintf(s.stderr, "ijongo: added %s to %s\n", plural.Of(added, "finding"), near(s.gate.File))
		}
	}
	if s.junit != "" {
		err = errors.Join(err, s.writeJUnit(r.Trials))
	}
	if err := errors.Join(s.print(r, err != nil), s.annotate(r.Flakes()), err); err != nil {
		return err
	}
	s.overBudget(r.Trials)
	s.untested(r)
	return nil
}

// print writes what was found: details, what was run, and for each flake the
// lines that are worth an issue, last. A search that an error has stopped gets no tally.
func (s *seeding) print(r *seeds.Result, stopped bool) error {
	total := report.TotalsOf(r)
	total.Elapsed, total.Replays, total.ReplaysFailed = time.Since(s.began), len(s.stored.replays), len(s.stored.failed())
	if s.args.JSON {
		return s.printJSON(r.Trials, total)
	}
	if s.events {
		return errors.Join(format.Test2JSON(s.stdout, r.Trials, s.again), s.stored.replays.Test2JSON(s.stdout))
	}
	return errors.Join(s.printText(r, total, stopped), s.stored.summarize(s.stdout))
}

func (s *seeding) printText(r *seeds.Result, total report.Totals, stopped bool) error {
	if total.Tests == 0 && len(s.stored.replays) > 0 {
		return nil
	}
	text, list := format.Text{W: s.stdout, Again: s.again}, r.Flakes()
	if s.seed != "" && !r.Neighbor || s.args.Has("v") {
		for _, f := range list {
			if err := text.Details(f); err != nil {
				return err
			}
		}
	}
	if err := write(s.stdout, doc.Text(total.Effort)); err != nil {
		return err
	}
	if err := text.Flakes(list); err != nil || stopped || !s.gate.Bounded && total.Notes == 0 {
		return err
	}
	return write(s.stdout, doc.Text(total.Tally))
}

// untested names the tests without a verdict, and the tests and packages for which the time did not suffice.
func (s *seeding) untested(r *seeds.Result) {
	var undecided []string
	for _, f := range r.Undecided() {
		undecided = ordered.Add(undecided, f.Test)
	}
	if undecided != nil {
		fmt.Fprintf(s.alerts, "ijongo: no verdict on %s (follow the advice of the finding, exclude the test with -skip, or accept it with -update-baseline)\n", strings.Join(undecided, ", "))
	}
	const hint = " (raise -time, or use -seeds)\n"
	if r.Untested != nil {
		fmt.Fprintf(s.alerts, "ijongo: %s never ran: %s"+hint, plural.Of(len(r.Untested), "test"), strings.Join(r.Untested, ", "))
	}
	if r.Unbuilt != nil {
		fmt.Fprintf(s.alerts, "ijongo: %s not built when the time was up: %s"+hint, plural.Of(len(r.Unbuilt), "package"), strings.Join(r.Unbuilt, ", "))
	}
}

// overBudget names the tests that ran fewer seeds than were asked for.
func (s *seeding) overBudget(trials []*flake.Trial) {
	var names []string
	for _, t := range trials {
		if t.OverBudget {
			names = append(names, fmt.Sprintf("%s (%d)", t.Name, t.Runs))
		}
	}
	if names != nil {
		fmt.Fprintf(s.stderr, "ijongo: fewer seeds for tests that need more than %v of CPU time per seed: %s (raise -budget)\n", s.gate.budget, strings.Join(names, ", "))
	}
}

// annotate prints the findings for GitHub, which reads standard error too.
func (s *seeding) annotate(list []*flake.Flake) error {
	if !s.gate.github {
		return nil
	}
	root, err := repositoryRoot()
	if err != nil {
		return err
	}
	w := unescaped(s.stdout)
	switch {
	case s.events:
		w = prefixer{unescaped(s.alerts), annotationNotAnError}
	case s.args.JSON:
		w = unescaped(s.stderr)
	}
	return errors.Join(format.GitHub(w, list, root, s.again), s.stored.replays.GitHub(w, root))
}

// tested is what -json says of a test.
type tested struct {
	Package, Test        string
	Skipped              bool
	Runs, Failed         int
	Simulated, CPU, Wall time.Duration
}

func (s *seeding) printJSON(trials []*flake.Trial, total report.Totals) error {
	j := format.JSON{W: s.stdout}
	for _, t := range trials {
		s.said = errors.Join(s.said, j.Line("test", tested{t.Binary.Package, t.Name, t.Skipped, t.Runs, t.Failed, t.Simulated, t.CPU, t.Wall}))
	}
	for _, r := range s.stored.replays {
		s.said = errors.Join(s.said, j.Line("replay", r))
	}
	return errors.Join(s.said, j.Line("end", total))
}

func (s *seeding) writeJUnit(trials []*flake.Trial) error {
	var text bytes.Buffer
	if err := s.stored.replays.JUnit(&text, trials, s.again); err != nil {
		return err
	}
	return owned.Write(s.junit, text.Bytes(), 0o644)
}

// again is the command that runs a flake again from the current directory.
func (s *seeding) again(f *flake.Flake) string {
	words := []string{"test", "-seed", fmt.Sprint(f.Seed)}
	if f.Recipe != nil {
		words = append(words, "-recipe", f.Recipe.String())
	}
	words = append(words, "-run", f.Run)
	if skip := s.args.Value("skip"); strings.Contains(skip, "/") {
		words = append(words, "-skip", skip)
	}
	if len(f.With) > 0 {
		words = append(words, "-together")
	}
	if s.leaks {
		words = append(words, "-leaks")
	}
	words = append(words, "-date", simulator.FormatDate(cmp.Or(f.Date, s.date)))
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
	pkg := quote.LocalPath(near(f.Dir))
	if s.source.Bundle != nil {
		pkg = f.Package
	}
	return selfCommand(append(append(words, pkg), s.args.Rest...)...)
}

// keep copies the binary of the one test that was run out of the directory that is
// removed, and says how to run it with the same seed.
func (s *seeding) keep(r *seeds.Result) error {
	trials, seed := r.Trials, s.search.Seeds.First
	if len(r.Groups) > 0 {
		trials = r.Groups
	}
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
	w := t.World(seed, s.search.Recipe)
	args := t.Arguments(seed)
	for _, f := range r.Flakes() {
		if f.Seed == seed && args[0] == "-test.run="+f.Run { // and not that of fewer tests
			w = f.World
		}
	}
	w.Leaks, w.Date = s.leaks, s.date
	_, err = fmt.Fprintf(s.stdout, "by hand: cd %s && %s %s\n", quote.Shell(t.Binary.Dir), quote.Assignments(w.Environment()...), quote.Shell(append([]string{path}, args...)...))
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
