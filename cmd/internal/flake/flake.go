package flake

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A Kind classifies what a test's failure depends on.
type Kind string

const (
	Flaky  Kind = "FLAKY"  // it needs a delay, a preemption, a condition or another test
	Racy   Kind = "RACY"   // it fails without injected delays, by the order of goroutines or another Choice
	Broken Kind = "FAILS"  // it fails with every seed, and in plain go test
	Limit  Kind = "WORLD"  // it fails with every seed, but passes in plain go test; or a call was denied
	Loose  Kind = "UNSURE" // the seed does not reproduce the run, or a run was killed for its real time
)

// A Flake is a failing test and its cause.
type Flake struct {
	Kind         Kind
	Package      string // import path
	Dir          string // of the package
	Test         string
	Seed         uint64    // fails with it
	Recipe       Recipe    `json:",omitempty"` // and with this
	Date         time.Time `json:",omitzero"`  // at which the clock has started
	Failure      Failure
	Failed, Runs int // of so many seeds, so many have failed in this place, for any cause

	Run        string      // the pattern for -run that reproduces it
	With       []string    `json:",omitempty"` // the other tests that it takes in the same process
	After      bool        `json:",omitempty"` // they have ended when it begins
	Conditions []Condition `json:",omitempty"`
	Choice     Choice      `json:",omitempty"` // of one that is Racy: what decides, if that was found
	Note       string      `json:",omitempty"` // why it does not count as a failure; set by who judges the search

	FirstError *Failure `json:",omitempty"` // the first error that the test has reported, if that is not Failure
	Race       []Frame  `json:",omitempty"` // two statements: the test fails in this order, and passes in the other
	ChosenAt   Frame    `json:",omitzero"`  // the statement that makes the Choice, unless that is Schedule

	World  World  // with the fewest disturbances that make it fail
	Hash   string // of that run
	Needed []Disturbance
	Rough  bool     // shrinking ran out of time
	Spins  bool     `json:",omitempty"` // with fewer delays a run was killed, so they may only have let its time pass
	Plain  *Failure // of one that fails with every seed: how it ends in plain go test
	Split  *Split   // where the nearest passing run diverges; for Loose, where a repetition does
	Parts  *Parting // where its log diverges
	Leaks  []string // nondeterministic inputs from outside the simulation
	Log    string   // of the failing run with the fewest disturbances

	PlainRuns int    `json:",omitempty"` // how often plain go test was run
	Denied    string `json:",omitempty"` // of a Limit: what the simulator has denied a child process or C

	ChangesFiles bool `json:",omitempty"` // outside the temporary directory, where they outlast the run

	funcs  []string   // in the stacks of Needed
	shrunk *reduction // set if the failure may have a Race or a ChosenAt, until the search has looked
}

// Name is that of the test, subtest or spec that fails.
func (f *Flake) Name() string {
	if topLevel(f.Failure.Test) == topLevel(f.Test) {
		return f.Failure.Test
	}
	return f.Test
}

// Inconclusive reports whether nothing says that the test is at fault: it passes in plain go
// test, or a run was cut short.
func (f *Flake) Inconclusive() bool {
	return f.Kind == Limit || f.Kind == Loose && (f.Failure.Outcome == Killed || f.Plain != nil)
}

// Place returns the file and line of the failure, or no file if that cannot be found.
func (f *Flake) Place() (file string, line int) {
	pos := cmp.Or(f.Failure.Path, f.Failure.Pos)
	file, number, _ := strings.CutLast(pos, ":")
	line, err := strconv.Atoi(number)
	if err != nil {
		return "", 0
	}
	if !filepath.IsAbs(file) {
		file = filepath.Join(f.Dir, file)
	}
	if _, err := os.Stat(file); err != nil {
		return "", 0
	}
	return file, line
}

// flake returns what is known of a failing run before it is shrunk.
func (t *Test) flake(kind Kind, r *Run) *Flake {
	f := &Flake{Kind: kind, Package: t.Binary.Package, Dir: t.Binary.Dir, Test: t.Name, Run: t.pattern(),
		Seed: r.World.Seed, Recipe: r.World.Recipe, Date: r.World.Date, Leaks: r.Leaks, ChangesFiles: r.changesFiles}
	t.show(f, r)
	return f
}

// show makes r the run that f shows.
func (t *Test) show(f *Flake, r *Run) {
	f.World, f.Hash, f.Needed, f.Log, f.Failure = r.World, r.Hash, r.Disturbances, r.Log, r.Failure
	f.funcs = t.Binary.involved(f.Needed)
	if t.members != nil {
		t.meet(f, r)
	}
	f.FirstError = r.firstError(topLevel(f.Test), t.usual)
}

// explain finds out why a run has failed.
func (t *Test) explain(ctx context.Context, failed *Run) (*Flake, error) {
	if failed.Outcome == Killed {
		return t.flake(Loose, failed), nil // it takes too long to be run again and again
	}
	if denied := denial(failed.Log); denied != "" && (t.calm == nil || t.calm.Failed() || denial(t.calm.Log) == "") { // or the test tolerates it
		f := t.flake(Limit, failed)
		f.Denied = denied
		return f, nil
	}
	failed, err := t.bySeed(ctx, failed)
	if err != nil {
		return nil, err
	}
	f := t.flake(Flaky, failed)
	again, err := t.runAs(ctx, failed.World, job{fresh: true})
	if err != nil {
		return nil, err
	}
	if again.Hash != failed.Hash || !again.fails(failed.Failure) {
		f.Kind = Loose
		f.Split, err = t.differs(ctx, failed.World)
		return f, err
	}
	return f, f.reduce(ctx, reduceFrom(t, failed))
}

// bySeed returns the run without its recipe if that fails in the same way, and else the run itself.
func (t *Test) bySeed(ctx context.Context, failed *Run) (*Run, error) {
	if failed.World.Recipe == nil {
		return failed, nil
	}
	r, err := t.seed(ctx, failed.World.Seed, nil)
	if err != nil || r.fails(failed.Failure) {
		return r, err
	}
	return failed, nil
}

// reduce finds out what is needed for the failure, and compares the run with
// the nearest one that passes.
func (f *Flake) reduce(ctx context.Context, r *reduction) error {
	if _, err := r.dropVariations(ctx); err != nil {
		return err
	}
	needed, err := r.reduce(ctx)
	if err != nil {
		return err
	}
	f.Spins = r.endless
	if len(r.failing.Disturbances) > mostKept { // so no run can be made that lacks one of them
		f.Rough = true
		r.test.show(f, r.failing)
		return nil
	}
	f.Rough = len(needed) > 1 && !r.more()
	if err := f.findConditions(ctx, r); err != nil {
		return err
	}
	switch needed = r.failing.numbers(); {
	case len(needed) > 0:
		// The run without the last disturbance that is needed is the failing one until then.
		_, err = r.fails(ctx, needed[:len(needed)-1])
	case len(f.Conditions) > 0:
	case r.test.members != nil:
		r.passing = nil
	default:
		f.Kind = Racy
		if f.Choice, err = r.lost(ctx); f.Choice == "" {
			r.passing = nil
		}
	}
	r.test.show(f, r.failing)
	if len(f.Needed) > 0 || len(f.Conditions) == 0 && !f.After {
		f.shrunk = r
	}
	if r.passing == nil || err != nil {
		return err
	}
	f.Parts = part(r.failing.Log, r.passing.Log)
	f.Split, err = r.test.split(ctx, r.failing.World, r.passing.World)
	return err
}

// findConditions checks the causes of the shrunk run against controls, and finds the variations that it needs.
func (f *Flake) findConditions(ctx context.Context, r *reduction) error {
	dated, err := r.shrinkClock(ctx)
	if err != nil {
		return err
	}
	if !f.Rough {
		if err := r.control(ctx); err != nil {
			return err
		}
	}
	f.Conditions, err = r.dropVariations(ctx)
	if i := slices.IndexFunc(f.Conditions, func(c Condition) bool { return c.Name == "clock" }); dated && i >= 0 {
		f.Conditions[i] = Condition{"date", "the date is " + r.failing.World.date().Add(r.failing.World.Clock).Format(time.DateOnly)}
	}
	return err
}

// differs looks for the first turn in which two runs with one seed differ. That
// may take several runs.
func (t *Test) differs(ctx context.Context, w World) (*Split, error) {
	const tries = 4
	for range tries {
		if s, err := t.split(ctx, w, w); s != nil || err != nil {
			return s, err
		}
	}
	return nil, nil
}
