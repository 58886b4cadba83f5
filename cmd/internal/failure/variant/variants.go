package variant

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Variant is a changed scenario.
type Variant = rules.Variant

// tryVariants runs each variant of s once, and adds the runs to v. It ignores failures other than the expected one,
// because they say nothing about the bug that s tests.
func (f *follower) tryVariants(ctx context.Context, s *scenario.Scenario, variants []Variant, v *rules.Verdict) error {
	var inputs [][]byte
	for _, variant := range variants {
		inputs = append(inputs, variant.Format())
	}
	for o, err := range f.Each(ctx, slices.Values(inputs), false) {
		if err != nil {
			return err
		}
		variant := variants[0]
		variants = variants[1:]
		v.Count(o)
		switch {
		case rules.FailsCheck(s, o) && !isTooHarsh(v, o):
			v.FailIn(variant, o)
			return nil
		case o.Fault == wire.Hang: // each further run might cost the timeout
			return nil
		case !rules.TookAllSteps(s, o):
			continue
		case v.Result == rules.Fixed:
			v.Effective++
		case variant.StandsIn != "":
			v.Effective++
			v.Outcome = o
			v.Seed = variant.Seed
			v.PassInstead(variant.StandsIn)
		}
	}
	return nil
}

// isTooHarsh reports whether the faults of a run are worse than both the scenario and the harness allow.
func isTooHarsh(v *rules.Verdict, o wire.Outcome) bool {
	return o.Played != nil && o.Played.BeyondLimits && !v.BeyondLimits
}

// unrecorded returns a copy of a scenario with its nth other seed, and without the results of earlier runs.
func unrecorded(s *scenario.Scenario, nth int) *scenario.Scenario {
	c := lab.Verdict.Of(s, nth).Clone()
	c.Run = 0
	c.Fails = 0
	c.Seeds = 0
	return c
}
