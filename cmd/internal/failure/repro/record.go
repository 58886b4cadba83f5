package repro

import (
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Record writes into a scenario when its cluster was ready in the failing run p, and what its steps have achieved,
// such as "succeeded". These records do not change that run. After an edit of the code, a replay uses them to move the
// steps to the right times, and to notice that a step has lost its effect.
func Record(s *scenario.Scenario, p *wire.Played) {
	if p.Moved != "" { // the old records have moved the steps of this run, so they must stay
		return
	}
	s.Forget()
	s.Ready = p.Ready
	for i := range min(len(s.Steps), len(p.Achieved)) {
		s.Steps[i].Achieved = scenario.Effects(p.Achieved[i])
	}
	recordRejections(s, p)
	if rules.Drawn(s) {
		forgetLuck(s, p.Failed)
	}
}

// recordRejections marks the requests that have got an error, which would otherwise read as if they had been done.
func recordRejections(s *scenario.Scenario, p *wire.Played) {
	for _, i := range p.Failed {
		if i < len(s.Steps) {
			s.Steps[i].Rejected = true
		}
	}
}

// forgetLuck removes the recorded effects that depend on the seed. A scenario that was never shrunk has so many steps
// that no other run would have all their effects. Failed lists the steps whose operation has returned an error.
func forgetLuck(s *scenario.Scenario, failed []int) {
	unreliable := map[string]bool{}
	for _, i := range failed {
		unreliable[s.Steps[i].Name] = true
	}
	for i := range s.Steps {
		step := &s.Steps[i]
		step.Achieved &^= scenario.WasFelt
		if unreliable[step.Name] {
			step.Achieved &^= scenario.Succeeded
		}
		actsAtTrigger := step.When != nil && step.Delay == 0
		if actsAtTrigger { // it cannot wait until its machine is ready
			step.Achieved &^= scenario.WasReady
		}
	}
}

// Moved returns nil unless the records of a scenario have moved its steps in the run o; see [Record]. Otherwise it
// returns the scenario with the times of that run. Edits have to start from there, because they run without records.
func Moved(o wire.Outcome) (*scenario.Scenario, error) {
	if o.Played == nil {
		return nil, nil
	}
	in, err := ParseReport(o.Played.Moved)
	return in.Scenario, err
}

// RecordNodes writes into a scenario of nodes what its steps have achieved in the failing run p, such as "succeeded".
// A later replay can then notice that a step has lost its effect. Effects that other records imply are left out.
func RecordNodes(s *scenario.Scenario, p *wire.Played) {
	s.Forget()
	s.Ready = p.Ready
	s.Saw = nil
	s.Stages = scenario.Stages(p.Stages)
	recordRejections(s, p)
	if !s.IsShrunk() {
		recordLoosely(s, p)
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

// recordLoosely records only whether each step has acted. The scenario has so many steps that the kinds of message which
// they meet, and the work that precedes them, are mostly luck.
func recordLoosely(s *scenario.Scenario, p *wire.Played) {
	for i := range min(len(s.Steps), len(p.Achieved)) {
		s.Steps[i].Achieved = scenario.Effects(p.Achieved[i]) &^ scenario.FollowedWork
		if s.Steps[i].Achieved&scenario.Succeeded != 0 {
			s.Steps[i].Achieved = scenario.Succeeded
		}
	}
	const laterLines = 4096 // such as "fails" and "run"
	if len(s.Format())+laterLines > scenario.MaxSize {
		s.Forget()
	}
}
