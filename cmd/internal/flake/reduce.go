package flake

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A reduction looks for the fewest and shortest disturbances with which a run still fails
// in the same way.
type reduction struct {
	test *Test
	from *Run          // the failing run
	runs int           // that may still be made
	time time.Duration // that they may use of a processor

	failing, passing *Run // the smallest that fails, and the nearest to it that does not
	endless          bool // a run with fewer disturbances was killed
}

// A reduction is given up after so many runs, and so much processor time. Most need
// about twenty runs.
const (
	reduceRuns = 300
	reduceTime = 30 * time.Second
)

// mostKept is the length of the longest [Set] that a world is given. A test that spins may have far more disturbances,
// but Linux limits a variable of the environment to 128 KiB, and each number takes up to 11 bytes of it.
const mostKept = 4096

func reduceFrom(t *Test, failed *Run) *reduction {
	return &reduction{test: t, from: failed, runs: reduceRuns, time: reduceTime, failing: failed}
}

func (r *reduction) more() bool { return r.runs > 0 && r.time > 0 }

// run makes one of the runs.
func (r *reduction) run(ctx context.Context, w World) (*Run, error) {
	run, err := r.test.run(ctx, w)
	if err != nil {
		return nil, err
	}
	r.runs--
	r.time -= run.CPU
	return run, nil
}

// try reports whether the run still fails in a world, and then goes on from there.
func (r *reduction) try(ctx context.Context, w World) (bool, error) {
	run, err := r.run(ctx, w)
	if err != nil {
		return false, err
	}
	if run.fails(r.from.Failure) {
		r.failing = run
		return true, nil
	}
	if !run.Failed() {
		r.passing = run
	}
	r.endless = r.endless || run.Outcome == Killed
	return false, nil
}

// fails reports whether the run still fails with these disturbances alone.
func (r *reduction) fails(ctx context.Context, keep Set) (bool, error) {
	w := r.failing.World
	w.Keep = &keep
	return r.try(ctx, w)
}

// reduce leaves out as many disturbances as it can, and returns the rest.
func (r *reduction) reduce(ctx context.Context) (Set, error) {
	if none, err := r.fails(ctx, Set{}); none || err != nil {
		return Set{}, err
	}
	needed, err := r.fewest(ctx)
	if err != nil {
		return nil, err
	}
	return needed, r.shorten(ctx)
}

// fewest returns the disturbances that are left when no other can be left out.
func (r *reduction) fewest(ctx context.Context) (Set, error) {
	if one, err := r.single(ctx); one != nil || err != nil {
		return one, err
	}
	all := r.failing.numbers()
	if len(all) > mostKept {
		if fails, err := r.fails(ctx, all[:mostKept]); !fails {
			return all, err
		}
		all = all[:mostKept]
	}
	last, err := r.last(ctx, all)
	if err != nil || last == 0 {
		return all, err
	}
	return r.thin(ctx, all[:last-1], all[last-1])
}

// numbers returns the disturbances of a run as a set.
func (r *Run) numbers() Set {
	all := make(Set, len(r.Disturbances))
	for i, d := range r.Disturbances {
		all[i] = d.Number
	}
	return all
}

// shorten bisects for the shortest delays that fail, to within a sixteenth. It ignores the
// budget, as the verdict depends on it.
func (r *reduction) shorten(ctx context.Context) error {
	passes, fails := time.Duration(0), time.Duration(0)
	for _, d := range r.failing.Disturbances {
		fails = max(fails, d.For)
	}
	for fails > shortestDelay && fails-passes > fails/16 {
		w := r.failing.World
		w.DelayCap = shortestDelay
		if passes > 0 { // the geometric mean, as delays span four orders of magnitude
			w.DelayCap = time.Duration(math.Sqrt(float64(passes) * float64(fails))).Round(time.Microsecond)
		}
		if w.DelayCap <= passes || w.DelayCap >= fails {
			break
		}
		still, err := r.try(ctx, w)
		if err != nil {
			return err
		}
		if still {
			fails = w.DelayCap
		} else {
			passes = w.DelayCap
		}
	}
	return nil
}

// single finds one disturbance that is enough. Long delays come first.
func (r *reduction) single(ctx context.Context) (Set, error) {
	const most = 20
	list := slices.Clone(r.failing.Disturbances)
	slices.SortStableFunc(list, func(a, b Disturbance) int { return cmp.Compare(b.For, a.For) })
	for _, d := range ordered.Head(list, most) {
		if one := (Set{d.Number}); r.more() {
			if fails, err := r.fails(ctx, one); err != nil {
				return nil, err
			} else if fails {
				return one, nil
			}
		}
	}
	return nil, nil
}

// last is the smallest n so that the run fails with the first n disturbances.
// Each of these runs is the failing one until it leaves out the first.
func (r *reduction) last(ctx context.Context, all Set) (int, error) {
	low, high := 0, len(all) // passes with low, fails with high
	for low+1 < high && r.more() {
		middle := (low + high) / 2
		fails, err := r.fails(ctx, all[:middle])
		if err != nil {
			return 0, err
		}
		if fails {
			high = middle
		} else {
			low = middle
		}
	}
	return high, nil
}

// thin leaves out parts of before, large ones first, as long as the run fails
// with the rest and last. When one could be left out, so may be others that were needed
// with it.
func (r *reduction) thin(ctx context.Context, before Set, last int) (Set, error) {
	with := func(s Set) Set { return append(slices.Clone(s), last) }
	for size := len(before); size > 0 && r.more(); {
		had := len(before)
		for at := 0; at < len(before) && r.more(); {
			rest := slices.Concat(before[:at], before[min(at+size, len(before)):])
			fails, err := r.fails(ctx, with(rest))
			if err != nil {
				return with(before), err
			}
			if fails {
				before = rest
			} else {
				at += size
			}
		}
		if size > 1 || len(before) == had {
			size /= 2
		}
	}
	return with(before), nil
}
