package repro

import (
	"fmt"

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
	if rules.Drawn(s) {
		forgetLuck(s, p.Failed)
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
	if o.Played == nil || o.Played.Moved == "" {
		return nil, nil
	}
	s, err := scenario.Parse([]byte(o.Played.Moved))
	if err != nil {
		return nil, fmt.Errorf("the harness wrote a scenario that cannot be read: %w", err)
	}
	return s, nil
}
