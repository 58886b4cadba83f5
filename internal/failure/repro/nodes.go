package repro

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A failure of nodes is stored as a scenario, because bytes change their meaning when the harness gets another
// operation.

// HasScenarios reports whether the failures of a target are scenarios.
func HasScenarios(d *wire.Description) bool { return d.IsCluster() || d.IsNodes() }

// Lasting returns an input in the form in which it is stored. For a harness of nodes, that is the text of its scenario.
// Any other input is returned unchanged.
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

// randomSteps returns n random lists of steps that the harness allows with the settings of s. Each list is decoded
// from a byte input: a header with these settings, to which extend appends random events.
func (h Harness) randomSteps(ctx context.Context, s *scenario.Scenario, n int, extend func(mutate.Maker, []byte) []byte) (all [][]scenario.Step, err error) {
	header, err := read(ctx, h, firstSteps(s, 0).Format())
	if err != nil {
		return nil, err
	}
	makeInput := func(m mutate.Maker, buf []byte) []byte { return extend(m, append(buf, header.Input...)) }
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

// untilFatalStep makes a timeline for a run whose process dies in step n, and so reports none. It takes the timeline
// of a run of the first n steps, and replaces the recovery at its end by step n.
func untilFatalStep(timeline []wire.Record, s *scenario.Scenario, n int) []wire.Record {
	recovery := slices.IndexFunc(timeline, func(r wire.Record) bool { return r.Kind == wire.RecoveryPhase })
	if recovery < 0 || n == len(s.Steps) {
		return timeline
	}
	return append(timeline[:recovery], wire.Record{At: timeline[recovery].At, Kind: wire.StepAction, Step: n, Text: s.Steps[n].String()})
}

// RandomChecks makes up to n random runs with the settings of s, and yields the names of the checks of each run.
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
