package flake

import (
	"cmp"
	"context"
	"time"
)

// A Kind classifies what a test's failure depends on.
type Kind string

const (
	Flaky  Kind = "FLAKY"  // a goroutine must be delayed or preempted
	Racy   Kind = "RACY"   // some goroutine order fails without injected delays
	Broken Kind = "FAILS"  // it fails with every seed, and in plain go test
	Limit  Kind = "WORLD"  // it fails with every seed, but passes in plain go test
	Loose  Kind = "UNSURE" // the seed does not reproduce the run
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
	Failed, Runs int // of so many seeds, so many have failed in this way

	World  World  // with the fewest disturbances that make it fail
	Hash   string // of that run
	Needed []Disturbance
	Rough  bool     // shrinking ran out of time
	Plain  *Failure // of one that fails with every seed: how it ends in plain go test
	Split  *Split   // where the nearest passing run diverges; for Loose, where a repetition does
	Parts  *Parting // where its log diverges
	Leaks  []string // nondeterministic inputs from outside the simulation
	Log    string   // of the failing run with the fewest disturbances
}

// explain finds out why a run has failed.
func (t *Test) explain(ctx context.Context, failed *Run) (*Flake, error) {
	failed, err := t.bySeed(ctx, failed)
	if err != nil {
		return nil, err
	}
	f := &Flake{Kind: Flaky, Package: t.Binary.Package, Dir: t.Binary.Dir, Test: t.Name, Seed: failed.World.Seed, Recipe: failed.World.Recipe,
		Failure: failed.Failure, World: failed.World, Date: failed.World.Date, Hash: failed.Hash, Needed: failed.Disturbances, Leaks: failed.Leaks, Log: failed.Log}
	if failed.Outcome == Killed {
		return f, nil // it takes too long to be run again and again
	}
	again, err := t.run(ctx, failed.World)
	if err != nil {
		return nil, err
	}
	if again.Hash != failed.Hash || !again.Same(failed.Failure) {
		f.Kind = Loose
		f.Split, err = t.differs(ctx, failed.World)
		return f, err
	}
	return f, f.reduce(ctx, reduceFrom(t, failed))
}

// bySeed returns the run without its recipe if that fails in the same way, and else the run itself.
func (t *Test) bySeed(ctx context.Context, failed *Run) (*Run, error) {
	if failed.World.Recipe == nil || failed.Outcome == Killed {
		return failed, nil
	}
	r, err := t.seed(ctx, failed.World.Seed, nil)
	if err != nil || r.Same(failed.Failure) {
		return r, err
	}
	return failed, nil
}

// reduce finds out what is needed for the failure, and compares the run with
// the nearest one that passes.
func (f *Flake) reduce(ctx context.Context, r *reduction) error {
	needed, err := r.reduce(ctx)
	if err != nil {
		return err
	}
	if len(needed) == 0 {
		f.Kind, r.passing = Racy, nil
		if err := r.lost(ctx); err != nil {
			return err
		}
	}
	f.Rough = len(needed) > 1 && !r.more()
	f.World, f.Hash, f.Needed, f.Log, f.Failure = r.failing.World, r.failing.Hash, r.failing.Disturbances, r.failing.Log, r.failing.Failure
	if r.passing == nil {
		return nil
	}
	f.Parts = part(r.failing.Log, r.passing.Log)
	f.Split, err = r.test.split(ctx, r.failing.World, r.passing.World)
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

// always judges a test that has failed with every seed. If it passes in plain
// go test, the world is to blame until somebody shows that it is not.
func (t *Test) always(ctx context.Context, failed *Run) (*Flake, error) {
	f := &Flake{Kind: Broken, Package: t.Binary.Package, Dir: t.Binary.Dir, Test: t.Name, Seed: failed.World.Seed,
		Failure: failed.Failure, World: failed.World, Date: failed.World.Date, Hash: failed.Hash, Log: failed.Log}
	if failed.Outcome == Leak {
		return f, nil // plain go test does not look
	}
	const tries = 3
	for range tries {
		plain, err := t.Binary.Plain(ctx, t.Name)
		if err != nil {
			return nil, err
		}
		f.Plain = &plain.Failure
		if !plain.Failed() {
			f.Kind = Limit
			break
		}
		if plain.Same(f.Failure) {
			break
		}
		// It fails for another reason, maybe as the machine is busy.
	}
	return f, nil
}

// simpler reports whether f is the simpler reason for the same failure: the one
// with fewer disturbances, or less delay.
func (f *Flake) simpler(g *Flake) bool {
	if f.Kind != g.Kind {
		return f.Kind == Racy
	}
	return cmp.Or(cmp.Compare(len(f.Needed), len(g.Needed)), cmp.Compare(f.Late(), g.Late())) < 0
}

// Late returns the sum of the delays that the failure needs.
func (f *Flake) Late() time.Duration { return late(f.Needed) }

func late(list []Disturbance) (sum time.Duration) {
	for _, d := range list {
		sum += d.For
	}
	return sum
}
