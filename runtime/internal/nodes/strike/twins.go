//go:build go1.27

package strike

import (
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file keeps each faulty node and its twin on different sides of a partition, so that they come to say different
// things. The sides change with the rounds of the protocol.

// roundTopic is the name of the annotation that has the round.
const roundTopic = "round"

// strikeTwins is called at the first visit of a state in a run. If that begins a round, it may give the twins new sides.
// It reports whether it has.
func (s *Search) strikeTwins(at *stateStats, node int) bool {
	r := &s.run
	if r.lying.splitChance == 0 || s.setup().Twins == 0 {
		return false
	}
	if at.Topic.Name == roundTopic {
		r.hasRounds = true
	} else if len(s.world.Learned.States.Named(roundTopic)) > 0 {
		return false
	}
	isDue := s.chance(r.lying.splitChance)
	if r.lying.swapsTwins { // a twin that is first in a round knows something that the others do not
		isDue = s.setup().Faulty.Has(node) && s.chance(repeatChance+(1-repeatChance)*r.lying.splitChance)
	}
	if !isDue || !s.canStrike() {
		return false
	}
	s.strikeSteps = s.appendSplit(s.strikeSteps[:0])
	s.world.Triggers.Strike(at.State, node, s.strikeSteps)
	at.strikes++
	return true
}

// appendSplit appends steps that replace all partitions by one that separates the twins, or sometimes by none.
func (s *Search) appendSplit(steps []course.Step) []course.Step {
	setup := s.setup()
	all := course.AllOf(setup.Nodes)
	side := all & course.Set(s.RNG.Next())
	for twin := setup.Identities(); twin < setup.Nodes; twin++ {
		side &^= course.Only(twin)
		if !side.Has(setup.Identity(twin)) {
			side |= course.Only(twin)
		}
	}
	swaps := s.run.lying.swapsTwins && s.run.side != 0
	if swaps {
		side = s.run.side ^ setup.Faulty
	}
	s.run.side = side
	split := course.Step{Verb: nemesis.Partition, Nodes: side, To: all &^ side, Ends: true, For: setup.LongestFault}
	if setup.Twins == 0 || !s.allows(&split) {
		return steps
	}
	if len(steps) > 0 || s.world.Tally.Events > 0 {
		steps = append(steps, course.Step{Verb: nemesis.Heal})
	}
	if !swaps && s.chance(unsplitShare) {
		return steps
	}
	return append(steps, split)
}
