package repro

import (
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// RecordNodes writes into a scenario of nodes what its steps have achieved in the failing run p, such as "succeeded".
// A later replay can then notice that a step has lost its effect. Effects that other records imply are left out.
func RecordNodes(s *scenario.Scenario, p *wire.Played) {
	s.Forget()
	s.Ready = p.Ready
	s.Saw = nil
	if !s.IsShrunk() { // the scenario has so many steps that no other run would have all their effects
		return
	}
	var implied scenario.Effects
	for i := range min(len(s.Steps), len(p.Achieved)) {
		step := &s.Steps[i]
		step.Achieved = scenario.Effects(p.Achieved[i]) &^ implied

		// If this step has followed a successful operation, so have all later steps.
		implied |= step.Achieved & scenario.FollowedWork

		// Met names the message or disk call on which the step has acted, which implies its other effects.
		step.Met = p.Met[i]
		if step.Met != "" {
			step.Achieved &= scenario.FollowedWork
		}
		// The success of an operation implies all other effects.
		if step.Achieved&scenario.Succeeded != 0 {
			step.Achieved = scenario.Succeeded
		}
		// Saw lists all kinds of message and all files of the run, so that a replay can recognize a renamed one.
		if step.Met != "" || step.Every != "" {
			s.Saw = p.Saw
		}
	}
}
