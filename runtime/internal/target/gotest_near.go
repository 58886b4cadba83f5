//go:build go1.26

package target

import (
	"fmt"
	"iter"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/nodes/neighbor"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// furtherRuns is as many as ijongo test makes for a failure that is not rare.
const furtherRuns = 200

// tryFurther gives a scenario that has just passed the other seeds and the neighbors that ijongo test would.
func (g *goTest) tryFurther(t *testing.T, path string, s *scenario.Scenario) {
	own := g.playedLatest(t)
	lost := lostStep(s, own)
	search := neighbor.Search{
		Scenario: s, Own: own, Taken: lost == nil, Runs: furtherRuns, Play: g.playEach,
		Expected: func(o wire.Outcome) bool { return isExpected(s, o) },
	}
	other := s.Clone()
	for seed := range furtherRuns - neighbor.Share(s, furtherRuns) {
		other.Seed = uint64(1 + seed)
		g.play(t, other.Format(), fmt.Sprintf("\n%s fails with seed %d", path, other.Seed))
		search.Taken = search.Taken || lostStep(s, g.playedLatest(t)) == nil
	}
	switch r, err := search.Run(); {
	case err != nil:
		fuzz.Fatal(t, err.Error())
	case r.Failed != nil:
		fuzz.Fatal(t, fmt.Sprintf("%s\n%s passes as written, but fails %s:\n\n%s", r.Outcome.Text, path, r.How, r.Failed.Format()))
	case r.Remark != "":
		t.Log(r.Remark)
	case !search.Taken:
		fuzz.Fatal(t, fmt.Sprintf("%s:%v", path, s.Steps[lost.Step].Pos.Errorf("%s", lost.Why)))
	}
}

// lostStep returns the first step that keeps a run from counting, or nil.
func lostStep(s *scenario.Scenario, p *wire.Played) *wire.Idle {
	mayIdle := s.Seeds > 0 || s.Run != 0 || expectsFault(s, wire.Crash, wire.Exit, wire.Hang)
	i := slices.IndexFunc(p.Idle, func(idle wire.Idle) bool {
		isMissed := p.Missed != nil && p.Missed.Step == idle.Step
		return idle.Lost || isMissed || !idle.Repair && !mayIdle
	})
	if i < 0 {
		return nil
	}
	return &p.Idle[i]
}

func isExpected(s *scenario.Scenario, o wire.Outcome) bool {
	return o.Fault != wire.OK && (strings.Contains(o.Text, s.Expect) || s.Names(o.Oracle) || s.Names(o.Key) || expectsFault(s, o.Fault))
}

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

// outcomeOf makes a run that does not fail the test, because a neighbor may have another bug.
func (g *goTest) outcomeOf(input []byte) (o wire.Outcome, err error) {
	if _, o.Played, err = g.Read(input); err != nil || o.Played.Refused != nil {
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
	if err = g.Run(input, &result); result.Failure != nil {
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
