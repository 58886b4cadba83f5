package repro

import (
	"context"
	"iter"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Chances returns, for each prefix of a failing input, how many random continuations fail with key. A prefix
// gets the given number of runs. The prefixes are chosen by bisection, and the count is taken to be constant
// between two prefixes whose counts are close. For a cluster the bisection also ends after mostPrefixes
// prefixes. The continuations of a scenario differ in the seeds of its later steps.
func (h Harness) Chances(ctx context.Context, input []byte, key string, runs int) ([]int, error) {
	c := &chances{Harness: h, input: input, scenario: ScenarioOf(input, h.Description), key: key, runs: runs}
	last := h.events(input)
	if c.scenario != nil {
		last = len(c.scenario.Steps)
	}
	c.of = make([]int, last+1)
	for _, n := range []int{0, last} {
		if err := c.measure(ctx, n); err != nil {
			return nil, err
		}
	}
	return c.of, c.bisect(ctx, last)
}

type chances struct {
	Harness
	input    []byte
	scenario *scenario.Scenario // nil unless the input is a scenario
	key      string
	runs     int
	of       []int
}

// mostPrefixes is the most prefixes that are measured for a cluster. It takes 11 to find one jump among 401
// steps.
const mostPrefixes = 14

// bisect fills in the counts between the first and the last prefix. It splits the interval with the largest
// difference first.
func (c *chances) bisect(ctx context.Context, last int) error {
	measured := []int{0, last}
	for len(measured) < mostPrefixes || !c.IsCluster() {
		next, largest := 0, 0
		for i, from := range measured[:len(measured)-1] {
			to := measured[i+1]
			if diff := max(c.of[to]-c.of[from], c.of[from]-c.of[to]); to-from >= 2 && 10*diff > c.runs && diff > largest {
				next, largest = i+1, diff
			}
		}
		if next == 0 {
			break
		}
		measured = slices.Insert(measured, next, (measured[next-1]+measured[next])/2)
		if err := c.measure(ctx, measured[next]); err != nil {
			return err
		}
	}
	for i, to := range measured[1:] {
		for n := measured[i] + 1; n < to; n++ {
			c.of[n] = c.of[measured[i]]
		}
	}
	return nil
}

// measure sets the chance after the first n events.
func (c *chances) measure(ctx context.Context, n int) error {
	if c.scenario != nil && n == len(c.scenario.Steps) { // that is the failing run
		c.of[n] = c.runs
		return nil
	}
	rate, err := count(c.continuations(ctx, n), withKey(c.key))
	c.of[n] = rate.Hits
	return err
}

// continuations runs inputs that begin with the first n events.
func (c *chances) continuations(ctx context.Context, n int) iter.Seq2[wire.Outcome, error] {
	if c.scenario == nil {
		prefix := c.prefix(c.input, n)
		return c.eachFrom(ctx, prefix, c.generate(c.runs, func(m mutate.Maker, buf []byte) []byte {
			return m.Extend(append(buf, prefix...))
		}))
	}
	return c.Branches(ctx, func(yield func([]byte, wire.Shortcut) bool) {
		for i := 1; i <= c.runs; i++ {
			if !yield(reseeded(c.scenario, n, uint64(i)).Format(), wire.Shortcut{Shared: n + 1}) {
				return
			}
		}
	})
}

// Spare leaves out each event of a failing schedule in turn, and counts the runs that still fail with key.
func (h Harness) Spare(ctx context.Context, input []byte, key string) (int, error) {
	rate, err := count(h.eachFrom(ctx, input, func(yield func([]byte) bool) {
		for i := range h.events(input) {
			if !h.idle(input, i) && !yield(h.leaveOut(input, i)) {
				return
			}
		}
	}), withKey(key))
	return rate.Hits, err
}

// leaveOut returns input without event i. As in shrinking, an idle event takes its place if the harness has
// one, so that the events after it keep their times.
func (h Harness) leaveOut(input []byte, i int) []byte {
	rest, at := slices.Clone(input), h.Header+i*h.Record
	if kind := slices.IndexFunc(h.Kinds, func(k ijon.Kind) bool { return k.Idle }); kind >= 0 {
		rest[at] = byte(kind)
		return rest
	}
	return slices.Delete(rest, at, at+h.Record)
}
