package repro

import (
	"context"
	"math"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Chances returns, for each prefix of a failing input, how many of some random continuations fail with key.
func (h Harness) Chances(ctx context.Context, input Input, key string, runs int) (chances []int, err error) {
	s := input.Scenario
	var ends [][]scenario.Step
	if s != nil {
		ends, err = h.RandomSteps(ctx, s, runs)
	}
	chances = bisect(h.Len(input), math.MaxInt, runs, func(n int) int {
		m := h.maker()
		continuation := func(i int) []byte {
			if s == nil {
				return m.extended(h.Prefix(input, n))
			}
			c := edit.Prefix(s, n)
			c.Steps = append(c.Steps, ends[i]...)
			return c.Format()
		}
		var rate lab.Rate
		if err == nil {
			rate, err = count(h.Series(ctx, runs, continuation), withKey(key))
		}
		return rate.Hits
	})
	return chances, err
}

// StepChances is like Chances for a scenario, whose continuations differ in the seeds of the later steps.
func StepChances(l *lab.Lab, s *scenario.Scenario, runs int) []int {
	return bisect(len(s.Steps), mostPrefixes, runs, func(n int) int {
		if n == len(s.Steps) { // that is the failing run
			return runs
		}
		branches := lab.Series(runs, func(i int) lab.Variant { return lab.Branch(edit.Reseeded(s, n, 1000*uint64(i+1)), n+1) })
		return l.Rate(branches...).Hits
	})
}

// mostPrefixes is the most prefixes that are measured for a cluster. It takes 11 to find one jump among 401
// steps.
const mostPrefixes = 14

// bisect returns how many of some runs fail after each prefix up to the last. It measures at most so many prefixes,
// and splits the interval with the largest difference first. Between two close counts it assumes the earlier one.
func bisect(last, most, runs int, measure func(prefix int) int) []int {
	hits, measured := make([]int, last+1), []int{0, last}
	hits[0], hits[last] = measure(0), measure(last)
	for len(measured) < most {
		next, largest := 0, 0
		for i, from := range measured[:len(measured)-1] {
			to := measured[i+1]
			if diff := max(hits[to]-hits[from], hits[from]-hits[to]); to-from >= 2 && 10*diff > runs && diff > largest {
				next, largest = i+1, diff
			}
		}
		if next == 0 {
			break
		}
		middle := (measured[next-1] + measured[next]) / 2
		measured, hits[middle] = slices.Insert(measured, next, middle), measure(middle)
	}
	for i, to := range measured[1:] {
		for n := measured[i] + 1; n < to; n++ {
			hits[n] = hits[measured[i]]
		}
	}
	return hits
}

// Spare leaves out each event of a failing schedule in turn, and counts the runs that still fail with key, and the
// runs that fail in another way.
func (h Harness) Spare(ctx context.Context, input Input, key string) (same, other int, _ error) {
	runs := h.Each(ctx, func(yield func([]byte) bool) {
		for i := range h.Len(input) {
			if !h.idle(input, i) && !yield(h.leaveOut(input, i)) {
				return
			}
		}
	}, false)
	for o, err := range runs {
		switch {
		case err != nil:
			return 0, 0, err
		case o.FailsWith(key):
			same++
		case o.Ending != wire.OK:
			other++
		}
	}
	return same, other, nil
}
