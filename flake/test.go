package flake

import "context"

// A Test is one test of a package, and what is known of it.
type Test struct {
	Binary *Binary
	Name   string // TestX, or TestX/sub

	calm  *Run            // of seed 0, in which nothing is disturbed
	usual map[string]bool // places from which it logs when it passes
}

// begin runs the test with nothing disturbed. That shows how long it is, and
// what it logs.
func (t *Test) begin(ctx context.Context) (*Run, error) {
	r, err := t.run(ctx, Calm(0))
	if err != nil {
		return nil, err
	}
	t.calm = r
	if !r.Failed() {
		t.usual = make(map[string]bool)
		for _, c := range complaints(r.Log) {
			t.usual[c.pos] = true
		}
	}
	return r, nil
}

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
	w := Calm(0)
	if seed != 0 {
		w = Draw(seed, t.calm)
	}
	w.Recipe = recipe
	return w
}

func (t *Test) run(ctx context.Context, w World) (*Run, error) {
	r, err := t.Binary.Run(ctx, t.Name, w)
	if err != nil {
		return nil, err
	}
	r.Failure = r.Failure.explainBy(r.Log, t.usual)
	return r, nil
}
