package judge

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Variant is a scenario that has been changed, because an edit of the code may have moved its failure.
type Variant struct {
	*scenario.Scenario
	How string // completes "but fails", as "with other waits" does

	// StandsIn is set if the variant is what has become of a scenario that no longer applies as written. It says
	// what the variant uses instead. If such a variant passes and takes all steps, the scenario passes.
	StandsIn string
}

// tryVariants adds a run of each variant of s to its verdict. Only the expected failure counts, because any other
// failure is that of another scenario.
func (j Judge) tryVariants(ctx context.Context, s *scenario.Scenario, variants []Variant, v *Verdict) error {
	var inputs [][]byte
	for _, variant := range variants {
		inputs = append(inputs, variant.Format())
	}
	for o, err := range j.Each(ctx, slices.Values(inputs), false) {
		if err != nil {
			return err
		}
		variant := variants[0]
		variants = variants[1:]
		v.count(o)
		switch {
		case repro.FailsCheck(s, o) && !v.isTooHarsh(o):
			v.failIn(variant, o)
			return nil
		case o.Fault == wire.Hang: // each further run might cost the timeout
			return nil
		case !tookAllSteps(s, o):
		case v.Result == Fixed:
			v.Effective++
		case variant.StandsIn != "":
			v.Effective++
			v.Outcome = o
			v.Seed = variant.Seed
			v.passInstead(variant.StandsIn)
		}
	}
	return nil
}

// isTooHarsh reports whether the faults of a run are worse than both the scenario and the harness allow.
func (v *Verdict) isTooHarsh(o wire.Outcome) bool {
	return o.Played != nil && o.Played.BeyondLimits && !v.beyondLimits
}

// tookAllSteps reports whether a run of s or of a variant has passed, and its steps have had their effects.
func tookAllSteps(s *scenario.Scenario, o wire.Outcome) bool {
	p := o.Played
	if o.Fault != wire.OK || p.Refused != nil || p.Missed != nil || slices.ContainsFunc(p.Idle, isLost) {
		return false
	}
	return mayIdle(s) || !slices.ContainsFunc(p.Idle, isFault)
}

func (v *Verdict) failIn(variant Variant, o wire.Outcome) {
	if v.Result == Fixed && v.Remark == "" { // it passes as written
		v.Why = ""
	}
	v.fail(Fails, variant.Seed, o)
	v.Variant = &variant
	if o.Played != nil {
		variant.Run = o.Played.Hash
	}
}

// passInstead makes a pass of a scenario that has not taken its steps as written. The remark says why that is one.
func (v *Verdict) passInstead(remark string) {
	if v.Result != Fixed {
		v.Result = Fixed
		v.Remark = remark
		v.Idle = nil
	}
}

// unrecorded returns a copy of a scenario with its nth other seed, and without the results of earlier runs.
func unrecorded(s *scenario.Scenario, nth int) *scenario.Scenario {
	c := lab.Verdict.Of(s, nth).Clone()
	c.Run = 0
	c.Fails = 0
	c.Seeds = 0
	return c
}
