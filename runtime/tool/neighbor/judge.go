//go:build go1.26

package neighbor

import (
	"fmt"
	"iter"
	"math"
	"math/rand"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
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

// Judge returns the verdict on s.Scenario, which shares s.Runs further runs with its neighbors. It sets the fields Own,
// Taken, Play and Expected itself.
func (s Search) Judge(play rules.Player) (*rules.Verdict, error) {
	written := s.Scenario
	v := rules.NewVerdict(written)
	if err := v.TrySeeds(play, written, s.Runs-Share(written, s.Runs)); err != nil || v.Failed() {
		return v, err
	}
	asWritten := *v
	s.Own = v.Outcome.Played
	s.Taken = v.Result == rules.Fixed
	s.Play = func(inputs [][]byte) iter.Seq2[wire.Outcome, error] { return counted(play(slices.Values(inputs)), v) }
	s.Expected = func(o wire.Outcome) bool { return rules.FailsCheck(written, o) }
	r, err := s.Run()
	switch {
	case r.Failed != nil: // a neighbor fails as expected
		if v.Result == rules.Ineffective { // the usual reason advises to delete the step, which would now be wrong
			v.Why = fmt.Sprintf("%q has lost its effect", written.Steps[v.Idle[0].Step].Action)
		}
		v.FailIn(rules.Variant{Scenario: r.Failed, How: r.How}, r.Outcome)
		v.Idle = nil // the neighbor may have other steps
	case r.Remark != "": // a neighbor passes in place of the scenario
		v.Outcome = r.Outcome
		v.PassInstead(r.Remark)
	case v.Result != rules.Fixed: // the neighbors have shown nothing, so the report must not count their runs
		*v = asWritten
		if r.unexplained != nil {
			blame(v, written, *r.unexplained)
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

// counted yields the outcomes of some runs of neighbors, and counts each in v.
func counted(runs iter.Seq2[wire.Outcome, error], v *rules.Verdict) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for o, err := range runs {
			v.Count(o)
			v.NeighborRuns++
			if !yield(o, err) {
				return
			}
		}
	}
}

// MakesCheck reports whether some random run makes the check that s expects to fail. Env.Answer and its like need no
// declaration, and a fix may keep the scenario itself from calling them. The runs are byte inputs that begin with a
// header, which has the settings of s. Play has to report their checks.
func MakesCheck(play rules.Player, s *scenario.Scenario, layout ijon.Layout, header []byte) (bool, error) {
	const events = 400
	random := rand.New(rand.NewSource(1))
	inputs := func(yield func([]byte) bool) {
		for range LeastRuns {
			input := sim.Random(random, layout, events, nil)
			copy(input, header)
			if !yield(input) {
				return
			}
		}
	}
	for o, err := range play(inputs) {
		found := o.Played != nil && slices.ContainsFunc(o.Played.Checks, s.Expects)
		if err != nil || found || o.Fault == wire.Hang {
			return found, err
		}
	}
	return false, nil
}
