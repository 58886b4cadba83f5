package repro

import (
	"bytes"
	"context"
	"iter"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Similar runs n mutants of a byte input, or a scenario with the n seeds after its own.
func (h Harness) Similar(ctx context.Context, input []byte, n int) iter.Seq2[wire.Outcome, error] {
	if s := ScenarioOf(input, h.Description); s != nil {
		return h.Each(ctx, withSeeds(s, otherSeeds(s.Seed, s.Seed, n)), false)
	}
	parent := &mutate.Parent{Data: input}
	return h.eachFrom(ctx, input, h.generate(n, func(m mutate.Maker, buf []byte) []byte {
		return m.Mutate(append(buf, input...), parent, mutate.None)
	}))
}

// Random runs n random inputs, of the lengths that a search tries.
func (h Harness) Random(ctx context.Context, n int) iter.Seq2[wire.Outcome, error] {
	k := 0
	return h.Each(ctx, h.generate(n, func(m mutate.Maker, buf []byte) []byte {
		k++
		return m.Fresh(buf, m.Lengths()[k%len(m.Lengths())])
	}), false)
}

// MutantRate measures how many mutants of a byte input fail with key, so that a fix can be judged later.
// fault is the fault with which the input itself fails.
func (h Harness) MutantRate(ctx context.Context, input []byte, key string, fault wire.Fault) (Rate, error) {
	n := Others(h.Description)
	if Fatal(fault) { // each costs a process
		n /= 10
	}
	return count(func(yield func(wire.Outcome, error) bool) {
		for o, err := range h.Similar(ctx, input, n) {
			if o.Fault == wire.Hang || !yield(o, err) { // after a hang, others may take as long
				return
			}
		}
	}, withKey(key))
}

// SeedRate measures with how many of n seeds a scenario fails. Shrink uses none of these seeds to compare
// candidates, so its choices do not bias the rate.
func SeedRate(ctx context.Context, r Runner, s *scenario.Scenario, n int, fails func(wire.Outcome) bool) (Rate, error) {
	return count(r.Each(ctx, withSeeds(s, ratingSeeds(s, n)), false), fails)
}

func ratingSeeds(s *scenario.Scenario, n int) []uint64 {
	const first = 9
	return otherSeeds(s.Seed, first, n)
}

// generate returns n inputs that a mutator makes, in memory that has room for the longest.
func (h Harness) generate(n int, with func(m mutate.Maker, buf []byte) []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		m := mutate.New(mutate.NewRNG(1, 0, 0), h.Declared(), wire.MaxInput, mutate.Vocabulary{})
		buf := make([]byte, 0, wire.MaxInput+h.Header+h.Record)
		for n > 0 {
			if !yield(bytes.Clone(with(m, buf))) {
				return
			}
			n--
		}
	}
}

// eachFrom runs inputs that share a prefix with a schedule, as Each does. In a cluster they continue from
// snapshots of that prefix.
func (h Harness) eachFrom(ctx context.Context, schedule []byte, inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
	if !h.IsCluster() {
		return h.Each(ctx, inputs, false)
	}
	return h.Branches(ctx, func(yield func([]byte, wire.Shortcut) bool) {
		inputs(func(input []byte) bool { return yield(input, wire.Shortcut{Shared: h.sharedSteps(input, schedule)}) })
	})
}

// sharedSteps returns how many cues two schedules have in common. The cue of an event follows from the header
// and the events before it.
func (h Harness) sharedSteps(a, b []byte) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	if n < h.Header {
		return 0
	}
	return (n-h.Header)/h.Record + 1
}

// otherSeeds returns n seeds from first on, without own.
func otherSeeds(own, first uint64, n int) (seeds []uint64) {
	for seed := first; len(seeds) < n; seed++ {
		if seed != own {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// withSeed returns the text of a scenario with another seed.
func withSeed(s *scenario.Scenario, seed uint64) []byte {
	other := *s
	other.Seed = seed
	return other.Format()
}

func withSeeds(s *scenario.Scenario, seeds []uint64) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, seed := range seeds {
			if !yield(withSeed(s, seed)) {
				return
			}
		}
	}
}

// reseeded returns s with other seeds for the steps from i on. Each salt gives different ones.
func reseeded(s *scenario.Scenario, i int, salt uint64) *scenario.Scenario {
	c := s.Clone()
	for ; i < len(c.Steps); i++ {
		c.Steps[i].Seed = 1000*salt + uint64(i)
	}
	return c
}
