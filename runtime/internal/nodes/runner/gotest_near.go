//go:build go1.26

package runner

import (
	"fmt"
	"iter"
	"runtime/debug"
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/nodes/neighbor"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// furtherRuns is the number of runs with other seeds and neighbors. It is the number that ijongo test uses for a
// failure that is not rare.
const furtherRuns = 200

// tryFurther checks that a scenario has not passed by luck. Like ijongo test, it plays the scenario with other seeds,
// and then tries its neighbors, which are small variations of its steps.
func (g *goTest) tryFurther(t *testing.T, path string, s *scenario.Scenario) {
	own := g.playedLatest(t)
	lost := lostStep(s, own)
	search := neighbor.Search{
		Scenario: s,
		Own:      own,
		Taken:    lost == nil, // all steps have had their effects
		Runs:     furtherRuns,
		Play:     g.playEach,
		Expected: func(o wire.Outcome) bool { return isExpected(s, o) },
	}
	g.tryOtherSeeds(t, path, &search)
	r, err := search.Run()
	switch {
	case err != nil:
		fuzz.Fatal(t, err.Error())
	case r.Failed != nil:
		fuzz.Fatal(t, fmt.Sprintf("%s\n%s passes as written, but fails %s:\n\n%s", r.Outcome.Text, path, r.How, r.Failed.Format()))
	case r.Remark != "": // a step has lost its effect, but the search has found a harmless reason
		t.Log(r.Remark)
	case !search.Taken: // no run has tested what the scenario describes
		fuzz.Fatal(t, fmt.Sprintf("%s:%v", path, s.Steps[lost.Step].Pos.Errorf("%s", lost.Why)))
	}
}

// tryOtherSeeds plays a scenario with other seeds, and fails the test if a run fails. It sets search.Taken if all
// steps have their effects in one of the runs.
func (g *goTest) tryOtherSeeds(t *testing.T, path string, search *neighbor.Search) {
	s := search.Scenario
	other := s.Clone()
	seeds := furtherRuns - neighbor.Share(s, furtherRuns)
	for seed := range seeds {
		other.Seed = uint64(1 + seed)
		g.play(t, other.Format(), fmt.Sprintf("\n%s fails with seed %d", path, other.Seed))
		if !search.Taken {
			search.Taken = lostStep(s, g.playedLatest(t)) == nil
		}
	}
}

// lostStep returns the first step that has lacked a required effect in a run, or nil. A run with such a step has not
// tested what the scenario describes.
func lostStep(s *scenario.Scenario, p *wire.Played) *wire.Idle {
	// A scenario that a search has written may have steps that never had an effect. It is recognized by its recorded
	// results, or by a failure that has ended the process before results could be recorded.
	hasResults := s.Seeds > 0 || s.Run != 0
	isFromSearch := hasResults || expectsFault(s, wire.Crash, wire.Exit, wire.Hang)
	for i, idle := range p.Idle {
		triggerMissed := p.Missed != nil && p.Missed.Step == idle.Step
		// Each step that a person has written must have an effect, unless it only ends a fault.
		mustAct := !isFromSearch && !idle.Repair
		if idle.Lost || triggerMissed || mustAct {
			return &p.Idle[i]
		}
	}
	return nil
}

// isExpected reports whether an outcome is the failure that a scenario expects.
func isExpected(s *scenario.Scenario, o wire.Outcome) bool {
	if o.Fault == wire.OK {
		return false
	}
	namesCheck := s.Names(o.Oracle) || s.Names(o.Key)
	return namesCheck || strings.Contains(o.Text, s.Expect) || expectsFault(s, o.Fault)
}

// playedLatest returns the report of the latest run.
func (g *goTest) playedLatest(t *testing.T) *wire.Played {
	_, p, err := g.Read(g.latest.input)
	if err != nil {
		fuzz.Fatal(t, err.Error())
	}
	g.Report(p)
	return p
}

func (g *goTest) playEach(inputs [][]byte) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for _, input := range inputs {
			if !yield(g.outcomeOf(input)) {
				return
			}
		}
	}
}

// outcomeOf runs an input. A violation or a panic does not fail the test, because a neighbor may show another bug.
func (g *goTest) outcomeOf(input []byte) (o wire.Outcome, err error) {
	_, o.Played, err = g.Read(input)
	if err != nil || o.Played.Refused != nil {
		return o, err
	}
	defer func() {
		if value := recover(); value != nil {
			o.Fault = wire.Panic
			o.Text = fmt.Sprintf("panic: %v\n\n%s", value, debug.Stack())
		}
		g.Report(o.Played)
	}()
	var result run.Outcome
	err = g.Run(input, &result)
	if result.Failure != nil {
		o.Fault = wire.Violated
		o.Oracle = result.Failure.Check
		o.Key = ijon.ViolationKey(o.Oracle, result.Failure.State)
		o.Text = violationText(result.Failure)
	}
	return o, err
}

func violationText(f *run.Failure) string {
	return fmt.Sprintf("violated: %s: %s", ijon.ViolationKey(f.Check, f.State), f.Text)
}
