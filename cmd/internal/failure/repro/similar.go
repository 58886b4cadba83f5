package repro

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"iter"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Similar runs n variants of a byte input, or a scenario with the n seeds after its own.
func (h Harness) Similar(ctx context.Context, input Input, n int) iter.Seq2[wire.Outcome, error] {
	if s := input.Scenario; s != nil {
		return h.Series(ctx, n, func(i int) []byte { return rules.OtherSeed(s, s.Seed, i).Format() })
	}
	m, parent := h.maker(), &mutate.Parent{Data: input.Data}
	return h.Series(ctx, n, func(int) []byte { return bytes.Clone(m.Mutate(append(m.buf, input.Data...), parent, mutate.None)) })
}

// Random runs n random inputs, of the lengths that a search tries.
func (h Harness) Random(ctx context.Context, n int) iter.Seq2[wire.Outcome, error] {
	m := h.maker()
	return h.Series(ctx, n, func(i int) []byte { return bytes.Clone(m.Fresh(m.buf, m.Lengths()[(i+1)%len(m.Lengths())])) })
}

// VariantRate measures how many of n variants of a byte input fail with key, so that a fix can be judged later.
// fault is the fault with which the input itself fails.
func (h Harness) VariantRate(ctx context.Context, input []byte, key string, ending wire.Ending, n int) (lab.Rate, error) {
	if Fatal(ending) { // each costs a process
		n /= 10
	}
	return count(func(yield func(wire.Outcome, error) bool) {
		for o, err := range h.Similar(ctx, Input{Data: input}, n) {
			if o.Ending == wire.Hang || !yield(o, err) { // after a hang, others may take as long
				return
			}
		}
	}, withKey(key))
}

// A maker makes byte inputs. Each new maker makes the same ones.
type maker struct {
	mutate.Maker
	buf []byte // empty, with room for the longest input
}

func (h Harness) maker() maker {
	m := mutate.New(mutate.NewRNG(1, 0, 0), h.Declared(), wire.MaxInput, mutate.Vocabulary{})
	return maker{m, make([]byte, 0, wire.MaxInput+h.Header+h.Record)}
}

// extended returns a prefix with random events after it.
func (m maker) extended(prefix []byte) []byte { return bytes.Clone(m.Extend(append(m.buf, prefix...))) }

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

// HeaderOf returns the header of a byte input with the seed and the settings of s.
func (h Harness) HeaderOf(ctx context.Context, s *scenario.Scenario) ([]byte, error) {
	o, err := read(ctx, h, edit.Prefix(s, 0).Format())
	return o.Input, err
}

// RandomSteps returns n random lists of steps that the harness allows with the settings of s. Each list is decoded
// from a byte input: a header with these settings, followed by random events.
func (h Harness) RandomSteps(ctx context.Context, s *scenario.Scenario, n int) (all [][]scenario.Step, err error) {
	header, err := h.HeaderOf(ctx, s)
	if err != nil {
		return nil, err
	}
	m := h.maker()
	for range n {
		random, _, err := Read(ctx, h, m.extended(header))
		if random == nil {
			return nil, cmp.Or(err, errors.New("the harness does not work with the settings of the scenario"))
		}
		all = append(all, random.Steps)
	}
	return all, nil
}

// Rate measures how often a byte input has a failure. It makes n runs, and at least 100 if one of them passes.
func (h Harness) Rate(ctx context.Context, input []byte, n int, same func(wire.Outcome) bool) (rate lab.Rate, err error) {
	const flakyRuns = 100
	for rate.Runs < n || (rate.Hits < rate.Runs && rate.Runs < flakyRuns) {
		o, err := h.Run(ctx, input, false)
		if err != nil {
			return rate, err
		}
		rate.Add(same(o))
	}
	return rate, nil
}
