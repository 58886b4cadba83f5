package repro

import (
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// recordNodes writes into a scenario of nodes what its steps have achieved in the failing run p. With these records
// the scenario makes the same run. It leaves out the effects that others imply.
func recordNodes(s *scenario.Scenario, p *wire.Played) {
	s.Forget()
	s.Ready = p.Ready
	s.Saw = nil
	if !s.IsShrunk() { // no other run would have the effects of all its steps
		return
	}
	var implied scenario.Effects // by an earlier step
	for i := range min(len(s.Steps), len(p.Achieved)) {
		step := &s.Steps[i]
		step.Achieved = scenario.Effects(p.Achieved[i]) &^ implied
		implied |= step.Achieved & scenario.FollowedWork
		if step.Met = p.Met[i]; step.Met != "" {
			step.Achieved &= scenario.FollowedWork
		}
		if step.Achieved&scenario.Succeeded != 0 {
			step.Achieved = scenario.Succeeded
		}
		if step.Met != "" || step.Every != "" {
			s.Saw = p.Saw
		}
	}
}
