package repro

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A failure of nodes is stored as a scenario, because bytes change their meaning when the harness gets another
// operation.

// HasScenarios reports whether the failures of a target are scenarios.
func HasScenarios(d *wire.Description) bool { return d.IsCluster() || d.IsNodes() }

// Lasting returns the bytes of nodes as the text of their scenario, and any other input as it is.
func (h Harness) Lasting(ctx context.Context, input []byte) ([]byte, error) {
	if !h.IsNodes() {
		return input, nil
	}
	s, err := h.ToScenario(ctx, input)
	if s == nil {
		return input, err
	}
	return s.Format(), nil
}

// randomSteps returns n lists of steps that the harness allows with the settings of a scenario. Extend appends the
// events of one list to the header of a byte input.
func (h Harness) randomSteps(ctx context.Context, s *scenario.Scenario, n int, extend func(mutate.Maker, []byte) []byte) (all [][]scenario.Step, err error) {
	header, err := read(ctx, h, firstSteps(s, 0).Format())
	if err != nil {
		return nil, err
	}
	for input := range h.generate(n, func(m mutate.Maker, buf []byte) []byte { return extend(m, append(buf, header.Input...)) }) {
		random, _, err := Read(ctx, h, input)
		if random == nil {
			return nil, cmp.Or(err, errors.New("the harness does not work with the settings of the scenario"))
		}
		all = append(all, random.Steps)
	}
	return all, nil
}

// continuations yields the text of the first n steps of a scenario with each of some ends.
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

// withoutStep returns a scenario that lacks step i, and the time that the step waits.
func withoutStep(s *scenario.Scenario, i int) *scenario.Scenario {
	c := s.Clone()
	c.Steps = slices.Delete(c.Steps, i, i+1)
	return c
}

// untilFatalStep turns the timeline of the first n steps into that of the run which dies in step n. That step takes
// the place of the recovery.
func untilFatalStep(timeline []string, s *scenario.Scenario, n int) []string {
	lead := fmt.Sprintf("%4d > ", n)
	recovery := slices.IndexFunc(timeline, func(line string) bool { return strings.HasPrefix(line, lead) })
	if recovery < 0 || n == len(s.Steps) {
		return timeline
	}
	return append(timeline[:recovery], lead+s.Steps[n].String())
}

// RandomChecks makes up to n random runs with the settings of a scenario, and yields the checks of each.
func (h Harness) RandomChecks(ctx context.Context, s *scenario.Scenario, n int) iter.Seq2[[]string, error] {
	const events = 400
	return func(yield func([]string, error) bool) {
		runs, err := h.randomSteps(ctx, s, n, func(m mutate.Maker, header []byte) []byte { return m.Grow(header, events) })
		if err != nil {
			yield(nil, err)
			return
		}
		for o, err := range h.Each(ctx, continuations(s, 0, runs), false) {
			played := cmp.Or(o.Played, new(wire.Played))
			if !yield(played.Checks, err) || o.Fault == wire.Hang {
				return
			}
		}
	}
}
