package flake

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"time"
)

// DefaultMaxDelay divides races from stalls. An idle machine delays a goroutine by so
// much now and then; a longer delay takes an overloaded one.
const DefaultMaxDelay = 2 * time.Millisecond

// Late returns the sum of the delays that the failure needs.
func (f *Flake) Late() time.Duration { return totalDelay(f.Needed) }

func totalDelay(list []Disturbance) (sum time.Duration) {
	for _, d := range list {
		sum += d.For
	}
	return sum
}

// sameCause reports whether two explanations of one failure are one finding. All stalls are: a
// timeout does not care where the time went. Races are if they share a function.
func (f *Flake) sameCause(g *Flake, maxDelay time.Duration) bool {
	stalls := f.Late() > maxDelay
	conditions := slices.EqualFunc(f.Conditions, g.Conditions, func(a, b Condition) bool { return a.Name == b.Name })
	switch {
	case f.Failure.Outcome != Fail && f.FirstError != nil && g.FirstError != nil && f.FirstError.Pos != g.FirstError.Pos:
		return false // any error may end in the same hang
	case conditions && len(f.Conditions) > 0 && slices.Equal(f.With, g.With):
		return true // a delay only widens the window
	case stalls != (g.Late() > maxDelay):
		return false
	case stalls:
		return true
	case (f.Kind == Racy || g.Kind == Racy) && len(f.With)+len(g.With) == 0 && len(f.Needed)+len(g.Needed) == 0:
		return true // a condition also changes the order of goroutines, which is known to suffice
	case f.unscheduled() || g.unscheduled():
		return slices.Equal(f.With, g.With) && conditions
	case len(f.Needed) == 0 || len(g.Needed) == 0:
		return true
	}
	return slices.ContainsFunc(f.funcs, func(name string) bool { return slices.Contains(g.funcs, name) })
}

// unscheduled reports whether other tests or conditions explain the failure without a disturbance.
func (f *Flake) unscheduled() bool {
	return len(f.With) > 0 || len(f.Conditions) > 0 && len(f.Needed) == 0
}

// involved returns the user's functions in the stacks of the disturbed goroutines.
func (b *Binary) involved(list []Disturbance) (funcs []string) {
	for _, d := range list {
		funcs = append(funcs, d.Where.Func)
		for _, call := range d.Stack {
			if b.isOwn(call) {
				funcs = append(funcs, call.Func)
			}
		}
	}
	return funcs
}

// simpler reports whether f is the simpler explanation of a cause.
func (f *Flake) simpler(g *Flake, maxDelay time.Duration) bool {
	if (f.Kind == Loose) != (g.Kind == Loose) {
		return g.Kind == Loose
	}
	if (f.Late() > maxDelay) != (g.Late() > maxDelay) {
		return f.Late() < g.Late()
	}
	if f.Kind == Racy && g.Kind == Racy && (f.Choice == "") != (g.Choice == "") {
		return g.Choice == ""
	}
	return cmp.Or(cmp.Compare(len(f.Needed)+len(f.Conditions), len(g.Needed)+len(g.Conditions)), cmp.Compare(f.Late(), g.Late()),
		cmp.Compare(len(g.Race), len(f.Race))) < 0
}

// quietSeed returns the first seed after one whose world has no delays.
func (t *Test) quietSeed(after uint64) uint64 {
	for after++; t.World(after, nil).Delays > 0; after++ {
	}
	return after
}

// The search for a race behind a stall ends after so many runs, or so much CPU time.
const (
	probeRuns = 200
	probeTime = 3 * time.Second
)

// probe looks for a run that fails in the same way without a stall. It tries seeds that only
// reorder goroutines, every second one with a short hold. It returns nil if there is none.
func (t *Test) probe(ctx context.Context, failure Failure, maxDelay time.Duration) (*Run, error) {
	const first = 1_000_000 // the search itself has tried the low ones
	var spots []Spot
	seed, left := uint64(first), probeTime
	for n := 0; n < probeRuns && left > 0; n++ {
		seed = t.quietSeed(seed)
		var recipe Recipe
		if n%2 == 1 && len(spots) > 0 && maxDelay >= shortestDelay {
			r := rand.New(rand.NewPCG(seed, 3))
			s := spots[r.IntN(len(spots))]
			length := max(maxDelay>>(2*r.IntN(4)), shortestDelay).Truncate(time.Microsecond)
			recipe = Recipe{{Spot: s.Name, Visit: 1 + r.Uint32N(max(s.Visits, 1)), For: length}}
		}
		r, err := t.seed(ctx, seed, recipe)
		if err != nil || r.fails(failure) {
			return r, err
		}
		if r.Outcome == Killed {
			break // so might the others be
		}
		spots, left = r.Spots, left-r.CPU
	}
	return nil, nil
}
