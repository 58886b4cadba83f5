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
	How string // describes the change in a report, such as "with other waits"

	// StandsIn is set if the variant replaces a scenario that no longer applies as written. It tells the user what
	// was replaced. If such a variant passes and takes all steps, the scenario passes.
	StandsIn string
}

// tryVariants runs each variant of s once, and adds the runs to v. It ignores failures other than the expected one,
// because they say nothing about the bug that s tests.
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
			continue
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
	if o.Fault != wire.OK {
		return false
	}
	if p.Refused != nil || p.Missed != nil || slices.ContainsFunc(p.Idle, isLost) {
		return false
	}
	return mayIdle(s) || !slices.ContainsFunc(p.Idle, isFault)
}

// failIn records that a variant has failed as expected in the run o.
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

// passInstead lets a scenario pass although no run has taken its steps as written. The remark gives the reason.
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
