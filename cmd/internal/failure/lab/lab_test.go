package lab

import (
	"context"
	"errors"
	"iter"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// evenSeeds is a cluster that fails with each even seed, and breaks with the seed 13.
type evenSeeds struct{}

var errBroken = errors.New("broken")

func (evenSeeds) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(q wire.Request) bool {
			o := wire.Outcome{Played: &wire.Played{Records: make([]wire.Record, 1)}}
			s, err := scenario.Parse(q.Input)
			switch {
			case err != nil:
			case s.Seed == 13:
				err = errBroken
			case s.Seed%2 == 0:
				o.Ending = wire.Violated
			}
			return yield(o, errors.Join(err, ctx.Err()))
		})
	}
}

func newLab(ctx context.Context) *Lab {
	return New(ctx, evenSeeds{}, func(o wire.Outcome) bool { return o.Ending != wire.OK })
}

func TestEqualRunsAreMadeOnce(t *testing.T) {
	l, s := newLab(t.Context()), &scenario.Scenario{Seed: 2}
	for _, test := range []struct {
		name string
		Variant
		runs int
	}{
		{"the first", Variant{Scenario: s}, 1},
		{"a branch", Branch(s, 1), 0},
		{"with its results", Variant{Scenario: &scenario.Scenario{Seed: 2, Expect: "lost", Fails: 1, Seeds: 2}}, 0},
		{"another seed", Variant{Scenario: &scenario.Scenario{Seed: 4}}, 1},
		{"cut short", Variant{Scenario: s, Shortcut: &wire.Shortcut{Cut: true}}, 1},
		{"a census", Variant{Scenario: s, Census: true}, 1},
		{"a second census", Variant{Scenario: s, Census: true}, 1},
		{"a trail", Variant{Scenario: s, Experiment: &wire.Experiment{Trail: true}}, 1},
		{"the run of that trail", Variant{Scenario: s, Experiment: &wire.Experiment{Step: 1}}, 0},
		{"a salt", Variant{Scenario: s, Experiment: &wire.Experiment{Step: 1, Salt: 1}}, 1},
	} {
		before := l.Runs
		o := l.One(test.Variant)
		if !l.Same(o) || l.Runs-before != test.runs || len(o.Played.Records) != test.runs {
			t.Errorf("%s: %+v after %d runs, want a failure after %d", test.name, o, l.Runs-before, test.runs)
		}
	}
}

func TestOnlyASpentLabGoesOn(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	l, s := newLab(ctx), new(scenario.Scenario)
	l.SeedRate(s, 2)
	cancel()
	if got := l.SeedRate(s, 4); got != (Rate{1, 2}) || !l.Spent() {
		t.Errorf("after the budget: %v, %v", got, l.Err())
	}
	l.SetBudget(t.Context())
	if got := l.SeedRate(s, 8); got != (Rate{2, 4}) || l.Runs != 4 {
		t.Errorf("with a new budget: %v after %d runs", got, l.Runs)
	}
	l.SetBudget(t.Context())
	if got := l.SeedRate(s, 2); got.Runs != 0 || !errors.Is(l.Err(), errBroken) {
		t.Errorf("after an error: %v, %v", got, l.Err())
	}
}

func TestSeedsSkipTheScenariosOwn(t *testing.T) {
	var got []uint64
	for n := range 3 {
		got = append(got, Rating.Of(&scenario.Scenario{Seed: 10}, n).Seed)
	}
	if want := []uint64{9, 11, 12}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
