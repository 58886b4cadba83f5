package judge

import (
	"context"
	"slices"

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

// A neighborhood is what the judge tries after a scenario has not failed as written.
type neighborhood struct {
	runs    int
	variant func(nth int) Variant // depends only on nth

	// removed is set if the trigger that has not come is a state that a fix has removed, and says so. The
	// scenario then passes unless a variant fails.
	removed string
}

// tryVariants adds the runs of a neighborhood to a verdict. Only the expected failure counts, because any other
// failure is that of another scenario.
func (j Judge) tryVariants(ctx context.Context, near neighborhood, v *Verdict) error {
	inputs := func(yield func([]byte) bool) {
		for run := 0; run < near.runs && yield(near.variant(run).Format()); run++ {
		}
	}
	run := 0
	for o, err := range j.Each(ctx, inputs, false) {
		if err != nil {
			return err
		}
		variant := near.variant(run)
		run++
		v.count(o)
		switch {
		case repro.FailsCheck(variant.Scenario, o):
			v.failIn(variant, o)
			return nil
		case o.Fault == wire.Hang: // each further run might cost the timeout
			return nil
		case variant.StandsIn != "" && tookAllSteps(o):
			v.Effective++
			v.passInstead(variant.StandsIn)
		}
	}
	if near.removed != "" && v.lacksTrigger() {
		v.passInstead(near.removed)
	}
	return nil
}

// tookAllSteps reports whether a run has passed, and each of its faults has had an effect.
func tookAllSteps(o wire.Outcome) bool {
	p := o.Played
	return o.Fault == wire.OK && p.Refused == nil && p.Missed == nil && !slices.ContainsFunc(p.Idle, isFault)
}

func (v *Verdict) failIn(variant Variant, o wire.Outcome) {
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
