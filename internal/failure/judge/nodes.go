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

// tryNodes adds the runs of a scenario of nodes to v. The scenario as written shares n runs with its neighbors,
// which are slightly changed copies.
func (j Judge) tryNodes(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	if err := j.trySeeds(ctx, s, v, n-neighbor.Share(s, n)); err != nil || v.Failed() {
		return err
	}
	asWritten := *v
	search := neighbor.Search{
		Scenario:    s,
		Own:         v.Outcome.Played,
		Taken:       v.Result == Fixed,
		Runs:        n,
		Annotations: j.Annotations,
		Items:       j.Items,
		Play:        func(inputs [][]byte) iter.Seq2[wire.Outcome, error] { return j.counted(ctx, inputs, v) },
		Expected:    func(o wire.Outcome) bool { return repro.FailsCheck(s, o) },
		IsRemoved:   func(s *scenario.Scenario, step int) (bool, error) { return j.isRemoved(ctx, s, step) },
	}
	r, err := search.Run()
	switch {
	case r.Failed != nil: // a neighbor fails as expected
		if v.Result == Ineffective { // the usual reason advises to delete the step, which would now be wrong
			v.Why = fmt.Sprintf("%q has lost its effect", s.Steps[v.Idle[0].Step].Action)
		}
		v.failIn(Variant{Scenario: r.Failed, How: r.How}, r.Outcome)
		v.Idle = nil // the neighbor may have other steps
	case r.Remark != "": // a neighbor passes in place of the scenario
		v.Outcome = r.Outcome
		v.passInstead(r.Remark)
	case v.Result != Fixed: // the neighbors have shown nothing, so the report must not count their runs
		*v = asWritten
	}
	return err
}

// counted runs the inputs and yields their outcomes. It counts each run in v.
func (j Judge) counted(ctx context.Context, inputs [][]byte, v *Verdict) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for o, err := range j.Each(ctx, slices.Values(inputs), false) {
			v.count(o)
			v.NeighborRuns++
			if !yield(o, err) {
				return
			}
		}
	}
}

// isRemoved reports whether a fix explains that the trigger of a step no longer comes. That is so if its annotation
// marks a bad state, in a function that still runs.
func (j Judge) isRemoved(ctx context.Context, s *scenario.Scenario, step int) (bool, error) {
	program, err := outline.Read(j.Executable)
	if err != nil {
		return false, err
	}
	request := wire.Request{Input: s.Format(), Touch: true}
	for o, err := range j.Ask(ctx, slices.Values([]wire.Request{request})) {
		if err != nil || o.Played == nil {
			return false, err
		}
		return place.NewSurvey(s, step, o, j.Description, program).Follow().Needless, nil
	}
	return false, nil
}
