//go:build go1.27

package clusters

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Shrinking leaves the weakest faults and the least work that show a bug, so half a fix survives them. A write without
// a sync survives a kill, and one more retry survives one fault. A variant that exceeds the limits of the harness does
// not count; see isTooHarsh.

// stronger returns variants of s that undo what shrinking has weakened. The run p is of the current code.
func stronger(s *scenario.Scenario, p *wire.Played) []Variant {
	if isHarsh(s, p) || len(p.Manual) > 0 { // the checks need not hold if such an operation meets other faults
		return nil
	}
	return slices.Concat(
		variantsOf("with a power cut in place of a kill", withPowerCuts(s)),
		variantsOf("with a repeated fault", withRepeatedFault(s)),
		variantsOf("with more operations", withMoreOperations(s)),
	)
}

func withPowerCuts(s *scenario.Scenario) *scenario.Scenario {
	return edit.Steps(s, func(step *scenario.Step) {
		if step.Verb == scenario.Kill {
			step.Verb = scenario.PowerCut
		}
	}, edit.Acting(s)...)
}

// withRepeatedFault repeats the last fault that has a duration twice, at its trigger or after its end.
func withRepeatedFault(s *scenario.Scenario) *scenario.Scenario {
	for i, step := range slices.Backward(s.Steps) {
		if !edit.IsFault(step) || step.For < 0 || step.Outage || step.When.Window() {
			continue
		}
		again := scenario.Step{Relative: true, At: step.For + 100*time.Millisecond, Action: step.Action}
		if step.When != nil {
			next := *step.When
			next.Nth = 1
			again = scenario.Step{When: &next, Delay: step.Delay, Action: step.Action}
		}
		return withCopies(s, i, again, 2)
	}
	return s
}

// withMoreOperations makes each call four times, and lets the clients work between the steps too.
func withMoreOperations(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	c.NearSteps = false
	for i, step := range slices.Backward(s.Steps) {
		if step.Verb == scenario.Do && !step.When.Window() {
			c = withCopies(c, i, scenario.Step{Relative: true, At: 10 * time.Millisecond, Action: step.Action}, 3)
		}
	}
	return c
}

// withCopies returns s with n copies of a step after step i, if it has room for them.
func withCopies(s *scenario.Scenario, i int, step scenario.Step, n int) *scenario.Scenario {
	c := s.Clone()
	if len(c.Steps)+n <= scenario.MaxSteps {
		c.Steps = slices.Insert(c.Steps, i+1, slices.Repeat([]scenario.Step{step}, n)...)
	}
	return c
}
