package edit

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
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
