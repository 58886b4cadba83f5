package repro

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Record writes into a scenario when its cluster was ready in the failing run p, and what its steps have achieved.
// With these records the scenario makes the same run.
func Record(s *scenario.Scenario, p *wire.Played) {
	if s.OfNodes {
		recordNodes(s, p)
		return
	}
	if p.Moved != "" { // the run depends on the records that it has
		return
	}
	s.Forget()
	s.Ready = p.Ready
	for i := range min(len(s.Steps), len(p.Achieved)) {
		s.Steps[i].Achieved = scenario.Effects(p.Achieved[i])
	}
	if Drawn(s) {
		forgetLuck(s, p.Failed)
	}
}

// forgetLuck removes the effects that depend on the seed from a scenario whose calls at some steps have failed. A drawn
// scenario has so many steps that no other run would have all their effects.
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
		if cannotWait := step.When != nil && step.Delay == 0; cannotWait {
			step.Achieved &^= scenario.WasReady
		}
	}
}

// Moved returns the scenario of a run with the times at which its steps have acted, if its records have moved them, and
// otherwise nil. Edits have to begin with that scenario, because they run without records.
func Moved(o wire.Outcome) (*scenario.Scenario, error) {
	if o.Played == nil || o.Played.Moved == "" {
		return nil, nil
	}
	s, err := scenario.Parse([]byte(o.Played.Moved))
	if err != nil {
		return nil, fmt.Errorf("the harness wrote a scenario that cannot be read: %w", err)
	}
	return s, nil
}
