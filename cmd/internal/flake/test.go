package flake

import (
	"context"
	"strconv"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Test is one test of a package, and what is known of it.
type Test struct {
	Binary *Binary
	Name   string // TestX, or TestX/sub; empty for tests that run together

	members []*Test // that run together
	calm    *Run    // of seed 0, in which nothing is disturbed
	shared  bool    // its runs share the initialisation of the binary
	usual   usual
}

// begin runs the test with nothing disturbed. That shows how long it is, and
// what it logs.
func (t *Test) begin(ctx context.Context) (r *Run, err error) {
	if t.shared, err = t.Binary.forks(ctx); err != nil {
		return nil, err
	}
	if r, err = t.run(ctx, t.calmWorld(0)); err != nil {
		return nil, err
	}
	if t.shared && (r.Children || len(r.Leaks) > 0) && r.Outcome != Killed {
		t.shared = false // children and unsimulated C write to the real TMPDIR, so each run needs its own
		if r, err = t.run(ctx, t.calmWorld(0)); err != nil {
			return nil, err
		}
	}
	t.calm = r
	if !r.Failed() {
		t.usual = usual{}
		t.usual.add(transcribe(r.Log))
	}
	return r, nil
}

func (t *Test) calmWorld(seed uint64) World { return World{Seed: seed, Shared: t.shared} }

// seed runs the test with a seed and a recipe. The first time it begins.
func (t *Test) seed(ctx context.Context, seed uint64, recipe Recipe) (*Run, error) {
	if t.calm == nil {
		r, err := t.begin(ctx)
		if err != nil || seed == 0 && recipe == nil {
			return r, err
		}
	}
	return t.run(ctx, t.World(seed, recipe))
}

// World is the world of a seed and a recipe for this test, which must have run before.
func (t *Test) World(seed uint64, recipe Recipe) World {
	w := t.calmWorld(0)
	if seed != 0 {
		w = Draw(seed, t.calm)
	}
	if t.members != nil {
		w.Delays, w.DelayMax = 0, 0 // what a delay does, it does to a test alone
	}
	w.Recipe = recipe
	return w
}

// Results returns how the test and its subtests end with nothing disturbed, parents first. It
// returns nil before the first run.
func (t *Test) Results() []Result {
	if t.calm == nil {
		return nil
	}
	return transcribe(t.calm.Log).results
}

// pattern is the value of -run.
func (t *Test) pattern() string {
	if t.members == nil {
		return t.Binary.pattern(t.Name)
	}
	return t.Binary.pattern(ordered.Map(t.members, func(m *Test) string { return m.Name })...)
}

// Arguments are those of the binary for a seed. Tests that run together are shuffled by it, but
// with seed 0. Package testing shuffles before it selects, so fewer tests keep their order.
func (t *Test) Arguments(seed uint64) []string {
	shuffle := "off"
	if t.members != nil && seed != 0 {
		shuffle = strconv.FormatInt(int64(seed), 10)
	}
	return t.Binary.arguments(t.pattern(), shuffle)
}

func (t *Test) run(ctx context.Context, w World) (*Run, error) { return t.runAs(ctx, w, job{}) }

// runAs is run with the options of j.
func (t *Test) runAs(ctx context.Context, w World, j job) (*Run, error) {
	j.test, j.args, j.world = t.Name, t.Arguments(w.Seed), &w
	r, err := t.Binary.run(ctx, j)
	if err != nil {
		return nil, err
	}
	r.judgeBy(t.usual)
	return r, nil
}
