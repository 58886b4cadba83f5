package judge

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Editable returns a failing scenario from which edits, such as shrinking, can start, and the run of that scenario.
// The verdict v must say that s fails.
//
// A stored scenario records when its cluster was ready, and what each step achieved. If the servers now start more
// slowly, a replay uses these records to postpone the steps. An edited scenario has no records, so Editable then
// looks for a seed that fails with the postponed times written into the steps.
func (j Judge) Editable(ctx context.Context, s *scenario.Scenario, v *rules.Verdict) (*scenario.Scenario, wire.Outcome, error) {
	if v.Variant != nil {
		s = v.Variant.Scenario
	}
	moved, err := repro.Moved(v.Outcome)
	if err != nil {
		return nil, v.Outcome, err
	}
	if moved != nil {
		seeds := (&Scenario{Scenario: moved}).Runs(engines.ReplayRule, j.Description)
		movedVerdict := rules.NewVerdict(moved)
		if err := movedVerdict.TrySeeds(j.Player(ctx), moved, seeds); err != nil {
			return nil, v.Outcome, err
		}
		if movedVerdict.Result == rules.Fails {
			s = moved
			v = movedVerdict
		}
	}
	s = s.Clone()
	s.Seed = v.Seed
	return s, v.Outcome, nil
}
