package judge

import (
	"context"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Editable returns the scenario and the run behind the verdict that s fails. Edits run without records, so if those
// have moved the steps, it looks for a seed with which the moved steps fail by themselves.
func (j Judge) Editable(ctx context.Context, s *scenario.Scenario, v *Verdict) (*scenario.Scenario, wire.Outcome, error) {
	if v.Variant != nil {
		s = v.Variant.Scenario
	}
	moved, err := repro.Moved(v.Outcome)
	if err != nil {
		return nil, v.Outcome, err
	}
	if moved != nil {
		again := &Verdict{Result: Inapplicable}
		err := j.trySeeds(ctx, moved, again, (&Scenario{Scenario: moved}).Runs(repro.ReplayRule, j.Description))
		if err != nil {
			return nil, v.Outcome, err
		}
		if again.Result == Fails {
			s = moved
			v = again
		}
	}
	s = s.Clone()
	s.Seed = v.Seed
	return s, v.Outcome, nil
}
