//go:build go1.27

package nodes

import (
	"fmt"
	"math"
	"math/rand/v2"

	"github.com/ijongo/ijongo/runtime/tool/neighbor"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// LeastRuns is the number of further runs for a scenario that has failed with many seeds, or with an unknown share.
const LeastRuns = 200

// Runs returns how many further runs have to pass before a scenario counts as fixed, given that it has failed with
// hits of some seeds. Miss is the tolerated probability of a pass while the failure is as frequent as before. The rate
// calls for at most 10/miss runs, and the neighbors get as many again.
func Runs(hits, seeds int, miss float64) int {
	if seeds == 0 {
		return 0
	}
	return 2 * min(rules.Enough(rules.Least(hits, seeds), miss), int(math.Round(10/miss)))
}

// A Search judges a scenario of nodes by its runs with other seeds, and by those of its neighbors.
type Search struct {
	Scenario *scenario.Scenario

	// Runs is the number of further runs, which other seeds and near neighbors share. Stronger neighbors get half as
	// many again, and those with more operations as many again. So do near neighbors if a step has lost its effect.
	Runs int

	// The annotations and covergroup items of the program, for triggers whose state has been renamed.
	Annotations []probe.Annotation
	Items       []probe.Item

	// IsRemoved may be nil. It reports whether a fix explains that no run reaches the annotation of a step.
	IsRemoved func(s *scenario.Scenario, step int) (bool, error)
}

// Judge returns the verdict on the scenario. It depends only on the outcomes of the runs.
func (config Search) Judge(play rules.Player) (*rules.Verdict, error) {
	written := config.Scenario
	v := rules.NewVerdict(written)
	nearRuns := share(written, config.Runs)
	if err := v.TrySeeds(play, written, config.Runs-nearRuns); err != nil || v.Failed() || nearRuns == 0 {
		return v, err
	}

	asWritten := *v
	s := &search{
		Search: config, player: play, verdict: v, runsLeft: nearRuns, random: rand.New(rand.NewPCG(0, 0)),
		tried: neighbor.Set{}, namesInUse: map[string]bool{}, evaluated: map[string]bool{},
	}
	err := s.run()
	switch {
	case s.failed != nil:
		if v.Result == rules.Ineffective { // the usual reason advises to delete the step, which would now be wrong
			v.Why = fmt.Sprintf("%q has lost its effect", written.Steps[v.Idle[0].Step].Action)
		}
		v.FailIn(rules.Variant{Scenario: s.failed.withoutResults(), How: s.failed.how()}, s.outcome)
		v.Idle = nil // the neighbor may have other steps
	case s.remark != "": // a neighbor passes in place of the scenario
		v.Outcome = s.outcome
		v.PassInstead(s.remark)
	case v.Result != rules.Fixed: // the neighbors have shown nothing, so the report must not count their runs
		*v = asWritten
		if s.unexplained != nil {
			blame(v, written, *s.unexplained)
		}
	}
	return v, err
}

// blame makes the loss of a step the reason why a scenario does not pass.
func blame(v *rules.Verdict, s *scenario.Scenario, loss wire.Idle) {
	v.Result = rules.Ineffective
	v.Idle = []wire.Idle{loss}
	v.Why = loss.Why
	v.Pos = s.Steps[loss.Step].Pos
	v.Missed = nil
}

// share returns how many of the n further runs of a scenario go to neighbors. The others are for other seeds.
func share(s *scenario.Scenario, n int) int {
	expectsFailure := s.Expect != ""
	if !s.IsForNodes() || !expectsFailure || len(s.Steps) == 0 {
		return 0
	}
	mostSeedsFailed := 2*s.Fails > s.Seeds
	if mostSeedsFailed { // a few seeds are enough to show the failure again
		return n * 3 / 4
	}
	return n / 2
}
