package repro

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// RecordsFailure reports whether a scenario is known to have failed as it expects. Then all its names were right once.
func RecordsFailure(s *scenario.Scenario) bool {
	return s.Expect != "" && (s.Seeds > 0 || s.Run != 0 || s.Digest != 0)
}

// WithoutUntaken returns the scenario of a cluster with a wait in place of the steps that its failing run has not
// taken. It returns nil if none of those has a trigger. Such a trigger need not come once the failure is fixed.
func WithoutUntaken(s *scenario.Scenario, p *wire.Played) *scenario.Scenario {
	taken := min(len(p.Acted), len(s.Steps))
	untaken := slices.IndexFunc(s.Steps[taken:], edit.Triggered)
	if untaken < 0 {
		return nil
	}
	c := s.Clone()
	wait := settle
	if untaken == 0 { // the run has waited there until it failed
		waited := time.Duration(p.Digest.Length)
		if taken > 0 {
			waited -= p.Acted[taken-1]
		}
		wait = min(round(waited+settle), cmp.Or(s.Timeout, scenario.DefaultTimeout))
	}
	c.Steps = append(c.Steps[:taken+untaken], scenario.Step{At: wait, Relative: true})
	return c
}
