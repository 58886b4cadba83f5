package repro

import (
	"bytes"
	"context"
	"iter"

	"github.com/ijongo/ijongo/cmd/internal/failure/edit"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Similar runs n mutants of a byte input, or a scenario with the n seeds after its own.
func (h Harness) Similar(ctx context.Context, input Input, n int) iter.Seq2[wire.Outcome, error] {
	if s := input.Scenario; s != nil {
		return h.Each(ctx, func(yield func([]byte) bool) {
			for i := range n {
				if !yield(lab.Seeds(s.Seed).Of(s, i).Format()) {
					return
				}
			}
		}, false)
	}
	parent := &mutate.Parent{Data: input.Data}
	return h.Each(ctx, h.generate(n, func(m mutate.Maker, buf []byte) []byte {
		return m.Mutate(append(buf, input.Data...), parent, mutate.None)
	}), false)
}

// Random runs n random inputs, of the lengths that a search tries.
func (h Harness) Random(ctx context.Context, n int) iter.Seq2[wire.Outcome, error] {
	k := 0
	return h.Each(ctx, h.generate(n, func(m mutate.Maker, buf []byte) []byte {
		k++
		return m.Fresh(buf, m.Lengths()[k%len(m.Lengths())])
	}), false)
}

// MutantRate measures how many of n mutants of a byte input fail with key, so that a fix can be judged later.
// fault is the fault with which the input itself fails.
func (h Harness) MutantRate(ctx context.Context, input []byte, key string, fault wire.Fault, n int) (lab.Rate, error) {
	if Fatal(fault) { // each costs a process
		n /= 10
	}
	return count(func(yield func(wire.Outcome, error) bool) {
		for o, err := range h.Similar(ctx, Input{Data: input}, n) {
			if o.Fault == wire.Hang || !yield(o, err) { // after a hang, others may take as long
				return
			}
		}
	}, withKey(key))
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

// reseeded returns s with other seeds for the steps from i on. Each salt gives different ones.
func reseeded(s *scenario.Scenario, i int, salt uint64) *scenario.Scenario {
	return edit.Reseeded(s, i, 1000*salt)
}

// count returns the rate of the runs that fail.
func count(runs iter.Seq2[wire.Outcome, error], fails func(wire.Outcome) bool) (r lab.Rate, err error) {
	for o, err := range runs {
		if err != nil {
			return lab.Rate{}, err
		}
		r.Add(fails(o))
	}
	return r, nil
}

func withKey(key string) func(wire.Outcome) bool {
	return func(o wire.Outcome) bool { return o.FailsWith(key) }
}
