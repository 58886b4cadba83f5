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
// operation. Only code that mutates an input needs its bytes, and asks the present harness for them.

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

// ToBytes returns the bytes of a scenario of nodes. If the harness refuses it, the error is a *[scenario.Error].
func (h Harness) ToBytes(ctx context.Context, s *scenario.Scenario) ([]byte, error) {
	o, err := read(ctx, h, s.Format())
	switch {
	case err != nil:
		return nil, err
	case o.Played == nil:
		return nil, errors.New("the harness cannot convert the scenario: " + o.Key)
	case o.Played.Refused != nil:
		return nil, PosOf(s, o.Played.Refused).Errorf("%s", o.Played.Refused.Text)
	}
	return o.Input, nil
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
		header, err := h.ToBytes(ctx, firstSteps(s, 0))
		if err != nil {
			yield(nil, err)
			return
		}
		extend := func(m mutate.Maker, buf []byte) []byte { return m.Grow(append(buf, header...), events) }
		for o, err := range h.Each(ctx, h.generate(n, extend), true) { // bytes report their checks only with a timeline
			played := cmp.Or(o.Played, new(wire.Played))
			if !yield(played.Checks, err) || o.Fault == wire.Hang {
				return
			}
		}
	}
}
