package edit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// Acts reports whether a step does anything. A wait does not, nor does what [Without] leaves of a step.
func Acts(s scenario.Step) bool {
	clients := []string{scenario.Clients}
	return s.Verb != scenario.Wait && !(slices.Equal(s.Target.Names, clients) && slices.Equal(s.Other.Names, clients))
}

// Acting returns the indexes of the steps that act.
func Acting(s *scenario.Scenario) (steps []int) {
	for i, step := range s.Steps {
		if Acts(step) {
			steps = append(steps, i)
		}
	}
	return steps
}

// IsFault reports whether a step acts, and is neither a call nor a view.
func IsFault(s scenario.Step) bool {
	return Acts(s) && s.Verb != scenario.Do && s.Verb != scenario.View
}

// Triggered reports whether a step holds up the later ones until a state comes. A step with a window does not.
func Triggered(s scenario.Step) bool { return s.When != nil && !s.When.Window() }

// WithRelativeCues returns a scenario of nodes with after in place of at, whose steps keep their order with any waits.
func WithRelativeCues(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	var now time.Duration
	for i := range c.Steps {
		step := &c.Steps[i]
		if !step.Relative && step.When == nil { // no trigger comes before it
			step.At -= now
			step.Relative = true
		}
		now += step.At
	}
	return c
}
