package repro

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// WithoutUntaken cuts the scenario of a cluster at the first trigger that has not come in the failing run p, and ends
// it with a wait. It returns nil if there is no such trigger. The failure does not need that trigger, which might never
// come and would then keep the fixed scenario from passing.
func WithoutUntaken(s *scenario.Scenario, p *wire.Played) *scenario.Scenario {
	taken := min(len(p.Acted), len(s.Steps))
	offset := slices.IndexFunc(s.Steps[taken:], edit.Triggered)
	if offset < 0 {
		return nil
	}
	c := s.Clone()
	wait := edit.Settle
	if offset == 0 { // the run has failed while it waited for this trigger, so the wait must be as long
		waited := time.Duration(p.Digest.Length)
		if taken > 0 {
			waited -= p.Acted[taken-1]
		}
		wait = min(edit.Round(waited+edit.Settle), s.TriggerTimeout())
	}
	c.Steps = append(c.Steps[:taken+offset], scenario.Step{At: wait, Relative: true})
	return c
}
