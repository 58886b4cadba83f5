package judge

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/failure/place"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/nodes/neighbor"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// tryNodes runs a scenario of nodes as written, and then its neighbors.
func (j Judge) tryNodes(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	if err := j.trySeeds(ctx, s, v, n-neighbor.Share(s, n)); err != nil || v.Failed() {
		return err
	}
	written := *v
	r, err := neighbor.Search{
		Scenario:    s,
		Own:         v.Outcome.Played,
		Taken:       v.Result == Fixed,
		Runs:        n,
		Annotations: j.Annotations,
		Items:       j.Items,
		Play:        func(inputs [][]byte) iter.Seq2[wire.Outcome, error] { return j.counted(ctx, inputs, v) },
		Expected:    func(o wire.Outcome) bool { return repro.FailsCheck(s, o) },
		IsRemoved:   func(s *scenario.Scenario, step int) (bool, error) { return j.isRemoved(ctx, s, step) },
	}.Run()
	switch {
	case r.Failed != nil:
		if v.Result == Ineffective { // without the advice to delete the step
			v.Why = fmt.Sprintf("%q has lost its effect", s.Steps[v.Idle[0].Step].Action)
		}
		v.failIn(Variant{Scenario: r.Failed, How: r.How}, r.Outcome)
		v.Idle = nil // the neighbor may have other steps
	case r.Remark != "":
		v.Outcome = r.Outcome
		v.passInstead(r.Remark)
	case v.Result != Fixed: // its message is about the runs as written
		*v = written
	}
	return err
}

// counted is like Each, and adds the runs to a verdict.
func (j Judge) counted(ctx context.Context, inputs [][]byte, v *Verdict) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for o, err := range j.Each(ctx, slices.Values(inputs), false) {
			if v.count(o); !yield(o, err) {
				return
			}
		}
	}
}

// isRemoved reports whether the annotation that a step waits for marks a bad state in a function that still runs.
func (j Judge) isRemoved(ctx context.Context, s *scenario.Scenario, step int) (bool, error) {
	program, err := outline.Read(j.Executable)
	if err != nil {
		return false, err
	}
	for o, err := range j.Ask(ctx, slices.Values([]wire.Request{{Input: s.Format(), Touch: true}})) {
		if err != nil || o.Played == nil {
			return false, err
		}
		return place.NewSurvey(s, step, o, j.Description, program).Follow().Needless, nil
	}
	return false, nil
}
