//go:build go1.27

package edit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Timed returns s with its faults and waits at the times at which they have acted in a run, and without the steps
// that the run has not reached. Once the faults are removed, the states that they waited for may never come.
func Timed(s *scenario.Scenario, acted []time.Duration) *scenario.Scenario {
	c := s.Clone()
	c.Steps = ordered.Head(c.Steps, len(acted))
	for i, step := range c.Steps {
		if IsFault(step) || !Acts(step) {
			c.Steps[i] = scenario.Step{At: acted[i], Seed: step.Seed, Action: step.Action, Outage: step.Outage}
		}
	}
	return c
}

// CompareMachines is the word of the line "views" that changes nothing between the views.
const CompareMachines = "machines"

// WithoutRestarts returns s without the restarts between its final views. If s names any views, the machines
// are still compared.
func WithoutRestarts(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	switch {
	case s.Views == nil || slices.Contains(s.Views, "none"):
		c.Views = []string{"none"}
	case slices.Contains(s.Views, "leader"): // calls move it
		c.Views = []string{CompareMachines, "leader"}
	default:
		c.Views = []string{CompareMachines}
	}
	return c
}
