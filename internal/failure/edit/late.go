package edit

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// Jitters returns the steps with jitter.
func Jitters(s *scenario.Scenario) []int {
	return slices.DeleteFunc(Acting(s), func(i int) bool { return s.Steps[i].Verb != scenario.Jitter })
}

// LatePackets returns the steps that delay a single packet of a link.
func LatePackets(s *scenario.Scenario) []int {
	return slices.DeleteFunc(Acting(s), func(i int) bool { return s.Steps[i].Packet == 0 })
}

// WithLaterPackets returns s with the delays of single packets and of jitter multiplied by a factor.
func WithLaterPackets(s *scenario.Scenario, factor float64) *scenario.Scenario {
	longer := func(step *scenario.Step) { scale(&step.By, factor, OrdinaryFault) }
	return Steps(s, longer, slices.Concat(LatePackets(s), Jitters(s))...)
}

// Renumbered returns s with other numbers for its single late packets.
func Renumbered(s *scenario.Scenario, number func(int) int) *scenario.Scenario {
	return Steps(s, func(step *scenario.Step) { step.Packet = min(max(number(step.Packet), 1), math.MaxUint16) }, LatePackets(s)...)
}

// WithSlowLinks returns s with all packets late on the links on which a single packet is.
func WithSlowLinks(s *scenario.Scenario) *scenario.Scenario {
	return Steps(s, func(step *scenario.Step) { step.Packet = 0 }, LatePackets(s)...)
}

// WithJitter returns s with jitter in place of its single late packets: on their links, and around their delays.
func WithJitter(s *scenario.Scenario) *scenario.Scenario {
	c := s.Clone()
	first := map[string]*scenario.Step{} // of each link
	for _, i := range LatePackets(s) {
		step := &c.Steps[i]
		scale(&step.By, 2, OrdinaryFault)
		link := scenario.Action{Verb: scenario.Slow, Target: step.Target, Other: step.Other}.String()
		if jitter := first[link]; jitter != nil {
			jitter.By = max(jitter.By, step.By)
			step.Action = scenario.Action{}
			step.Achieved = 0
			continue
		}
		step.Verb = scenario.Jitter
		step.Packet = 0
		step.For = max(step.For, OrdinaryFault)
		first[link] = step
	}
	return c
}
