package flake

import "context"

// A Choice is a kind of decision that a run draws from its seed.
type Choice string

const (
	Schedule Choice = "schedule" // which goroutine runs next
	MapOrder Choice = "map"      // the order in which a map is iterated
	Select   Choice = "select"   // among ready cases, or among timers that are due together
	Random   Choice = "random"   // math/rand and crypto/rand
)

// So many other seeds are tried from one turn on. More are needed to show that none passes: of
// the orders of a small map, only one in eight may.
const (
	futures     = 6
	sureFutures = 24
)

// lost finds the choice that makes a run fail when nothing disturbs it, or returns "". A passing
// run that differs in that choice alone becomes r.passing.
func (r *reduction) lost(ctx context.Context) (Choice, error) {
	fork, err := r.lastChance(ctx)
	if fork == nil || err != nil {
		return "", err
	}
	// The fork has changed all kinds of choice. Change one at a time, and rule out the schedule
	// first, as any other choice may shift it.
	for seed := range uint64(futures) {
		if ok, err := r.passes(ctx, Fork{fork.Turn, fork.Seed + seed, Schedule}); ok || err != nil {
			return Schedule, err
		}
	}
	for _, c := range []Choice{MapOrder, Select, Random} {
		if ok, err := r.passes(ctx, Fork{fork.Turn, fork.Seed, c}); ok || err != nil {
			return c, err
		}
	}
	return "", nil
}

// lastChance makes runs that are the same up to some turn and go on with other seeds. Early, some
// of them pass; from one turn on none does. It returns the last fork that passes, or nil if there
// is none or the budget is used up.
func (r *reduction) lastChance(ctx context.Context) (last *Fork, err error) {
	low, high := 0, 1 // from low some future passes, from high probably none
	for r.more() {
		turn, tries := (low+high)/2, futures
		if turn == low {
			turn, tries = high, sureFutures
		}
		var fork *Fork
		for seed := 0; seed < tries && fork == nil; seed++ {
			if !r.more() {
				return nil, nil
			}
			f := Fork{Turn: turn, Seed: uint64(seed)}
			if ok, err := r.passes(ctx, f); err != nil {
				return nil, err
			} else if ok {
				fork = &f
			}
		}
		switch {
		case fork == nil && turn == high:
			return last, nil
		case fork == nil:
			high = turn
		case turn == high:
			last, low, high = fork, turn, max(r.failing.Turns, turn)+1
		default:
			last, low = fork, turn
		}
	}
	return nil, nil
}

// passes reports whether the failing run passes with a fork, and then makes that r.passing.
func (r *reduction) passes(ctx context.Context, fork Fork) (bool, error) {
	w := r.failing.World
	w.Fork = &fork
	run, err := r.run(ctx, w)
	if err != nil || run.Failed() {
		return false, err
	}
	r.passing = run
	return true, nil
}
