package repro

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// HeaderOf returns the header of a byte input with the seed and the settings of s.
func (h Harness) HeaderOf(ctx context.Context, s *scenario.Scenario) ([]byte, error) {
	o, err := read(ctx, h, firstSteps(s, 0).Format())
	return o.Input, err
}

// randomSteps returns n random lists of steps that the harness allows with the settings of s. Each list is decoded
// from a byte input: a header with these settings, followed by random events.
func (h Harness) randomSteps(ctx context.Context, s *scenario.Scenario, n int) (all [][]scenario.Step, err error) {
	header, err := h.HeaderOf(ctx, s)
	if err != nil {
		return nil, err
	}
	makeInput := func(m mutate.Maker, buf []byte) []byte { return m.Extend(append(buf, header...)) }
	for input := range h.generate(n, makeInput) {
		random, _, err := Read(ctx, h, input)
		if random == nil {
			return nil, cmp.Or(err, errors.New("the harness does not work with the settings of the scenario"))
		}
		all = append(all, random.Steps)
	}
	return all, nil
}

// continuations yields the text of one scenario for each of ends: the first n steps of s, followed by that end.
func continuations(s *scenario.Scenario, n int, ends [][]scenario.Step) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, end := range ends {
			c := firstSteps(s, n)
			c.Steps = append(c.Steps, end...)
			if !yield(c.Format()) {
				return
			}
		}
	}
}

// firstSteps returns a scenario that ends after n steps.
func firstSteps(s *scenario.Scenario, n int) *scenario.Scenario {
	c := s.Clone()
	c.Steps = c.Steps[:n]
	return c
}

// withoutStep returns a copy of s without step i. The time for which that step waits is removed too.
func withoutStep(s *scenario.Scenario, i int) *scenario.Scenario {
	c := s.Clone()
	c.Steps = slices.Delete(c.Steps, i, i+1)
	return c
}
