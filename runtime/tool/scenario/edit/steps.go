//go:build go1.27

package edit

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Acts reports whether a step does anything. A wait does not, nor does what [Without] leaves of a step.
func Acts(s scenario.Step) bool {
	clients := []string{scenario.Clients}
	return s.Verb != scenario.Wait && !(slices.Equal(s.Target.Names, clients) && slices.Equal(s.Other.Names, clients))
}

// Acting returns the indexes of the steps that act.
func Acting(s *scenario.Scenario) []int { return Where(s, Acts) }

// Where returns the indexes of the steps that act, and that a function selects.
func Where(s *scenario.Scenario, selects func(scenario.Step) bool) (steps []int) {
	for i, step := range s.Steps {
		if Acts(step) && selects(step) {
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

// Round keeps three digits of a duration.
func Round(d time.Duration) time.Duration {
	unit := time.Microsecond
	for d >= 1000*unit {
		unit *= 10
	}
	if d < 0 { // not a duration
		return d
	}
	return d.Round(unit)
}

// SetWait makes a step come d after the previous step.
func SetWait(s *scenario.Step, d time.Duration) {
	s.At = d
	s.Relative = true
	s.AtOnce = d == 0
}

// UsesIt reports whether the nodes of an action depend on the latest trigger.
func UsesIt(a scenario.Action) bool {
	has := func(k scenario.TargetKind) bool { return a.Target.Kind == k || a.Other.Kind == k }
	meansPeersOfIt := has(scenario.Peers) && !has(scenario.Named) // and not the peers of a named node
	return has(scenario.It) || meansPeersOfIt
}

// Settle is enough time for the effects of most steps of a cluster.
const Settle = 500 * time.Millisecond

// Wait is the action of a step of nodes that only waits.
var Wait = scenario.Action{Verb: scenario.Wait, For: scenario.Open}
