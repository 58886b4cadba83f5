//go:build go1.27

package edit

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Jitters returns the indexes of the steps with jitter, which delays the packets of a link by random times.
func Jitters(s *scenario.Scenario) []int {
	return Where(s, func(step scenario.Step) bool { return step.Verb == scenario.Jitter })
}

// LatePackets returns the indexes of the steps that delay a single packet of a link, as with "only 3rd packet".
func LatePackets(s *scenario.Scenario) []int {
	return Where(s, func(step scenario.Step) bool { return step.Packet != 0 })
}

// WithLaterPackets returns s with the delays of single packets and of jitter multiplied by a factor.
func WithLaterPackets(s *scenario.Scenario, factor float64) *scenario.Scenario {
	longer := func(step *scenario.Step) { scale(&step.By, factor, OrdinaryFault) }
	return Steps(s, longer, slices.Concat(LatePackets(s), Jitters(s))...)
}

// Renumbered returns s with other late packets: a step that delays packet n now delays packet number(n).
func Renumbered(s *scenario.Scenario, number func(int) int) *scenario.Scenario {
	renumber := func(step *scenario.Step) { step.Packet = min(max(number(step.Packet), 1), math.MaxUint16) }
	return Steps(s, renumber, LatePackets(s)...)
}

// WithSlowLinks returns a copy of s in which each step that delays a single packet delays all packets of its link.
func WithSlowLinks(s *scenario.Scenario) *scenario.Scenario {
	return Steps(s, func(step *scenario.Step) { step.Packet = 0 }, LatePackets(s)...)
}

// WithJitter returns s with one step of jitter for each link that has single late packets. The jitter delays
// packets by up to twice the longest delay that it replaces.
func WithJitter(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	jitterOf := map[string]*scenario.Step{} // by link
	for _, i := range LatePackets(s) {
		step := &c.Steps[i]
		scale(&step.By, 2, OrdinaryFault)
		link := scenario.Action{Verb: scenario.Slow, Target: step.Target, Other: step.Other}.String()
		if jitter := jitterOf[link]; jitter != nil { // merge the step into the link's jitter
			jitter.By = max(jitter.By, step.By)
			step.Action = scenario.Action{}
			step.Achieved = 0
			continue
		}
		step.Verb = scenario.Jitter
		step.Packet = 0
		step.For = max(step.For, OrdinaryFault)
		jitterOf[link] = step
	}
	return c
}
