package judge

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestJudge(t *testing.T) {
	const text = "ijongo scenario 3 for a cluster\nseed 2\n# why\nwhen x: wait\n  when   y: wait\nexpect lost\nrun 1"
	for name, test := range map[string]struct {
		run  func(s *scenario.Scenario) wire.Outcome
		want rules.Verdict
	}{
		"the recorded run": {
			func(*scenario.Scenario) wire.Outcome { return outcome("data is lost") },
			rules.Verdict{Result: rules.Fails, Seed: 2, Exact: true, Tried: 1},
		},
		"the expected failure after another one": {
			func(s *scenario.Scenario) wire.Outcome {
				return outcome(map[uint64]string{1: "other", 4: "lost"}[s.Seed])
			},
			rules.Verdict{Result: rules.Fails, Seed: 4, Exact: true, Tried: 4, Effective: 2},
		},
		"only another one": {
			func(s *scenario.Scenario) wire.Outcome { return outcome(map[uint64]string{3: "other"}[s.Seed]) },
			rules.Verdict{Result: rules.FailsOtherwise, Seed: 3, Exact: true, Tried: 6, Effective: 5},
		},
		"one seed takes all steps": {
			func(s *scenario.Scenario) wire.Outcome {
				if s.Seed == 5 {
					return outcome("")
				}
				return missed(s, 0)
			},
			rules.Verdict{Result: rules.Fixed, Seed: 2, Exact: true, Tried: 6, Effective: 1, Why: "never", Pos: scenario.Pos{Line: 4, Col: 6}},
		},
		"each step acts with some seed": {
			func(s *scenario.Scenario) wire.Outcome { return idle(wire.Idle{Step: int(s.Seed % 2)}) },
			rules.Verdict{Result: rules.Fixed, Seed: 2, Exact: true, Tried: 6},
		},
		"one step acts with no seed": {
			func(s *scenario.Scenario) wire.Outcome {
				if s.Seed == 5 {
					return idle(wire.Idle{Step: 1})
				}
				return idle(wire.Idle{Step: 0}, wire.Idle{Step: 1})
			},
			rules.Verdict{Result: rules.Ineffective, Seed: 2, Exact: true, Tried: 6, Idle: []wire.Idle{{Step: 1}}, Pos: scenario.Pos{Line: 5, Col: 3}},
		},
		"there is nothing to repair": {
			func(*scenario.Scenario) wire.Outcome { return idle(wire.Idle{Step: 1, Repair: true}) },
			rules.Verdict{Result: rules.Fixed, Seed: 2, Exact: true, Tried: 6, Effective: 6, Idle: []wire.Idle{{Step: 1, Repair: true}}},
		},
		"no seed takes all steps, and the furthest step is blamed": {
			func(s *scenario.Scenario) wire.Outcome { return missed(s, int(s.Seed%2)) },
			rules.Verdict{Result: rules.Inapplicable, Seed: 2, Exact: true, Tried: 6, Why: "never", Pos: scenario.Pos{Line: 5, Col: 10}},
		},
	} {
		got, err := (&model{run: test.run}).judge().Decide(t.Context(), &Scenario{Scenario: parse(text)}, 5)
		if err != nil {
			t.Fatal(err)
		}
		shown := rules.Verdict{
			Result: got.Result, Tried: got.Tried, Workloads: got.Workloads, Seed: got.Seed, Exact: got.Exact, Effective: got.Effective,
			Idle: got.Idle, Why: got.Why, Pos: got.Pos, Departure: got.Departure, Variant: got.Variant, Remark: got.Remark,
			NeighborRuns: got.NeighborRuns, CheckIsGone: got.CheckIsGone, Doubtful: got.Doubtful,
		}
		if fmt.Sprint(shown) != fmt.Sprint(test.want) {
			t.Errorf("%s:\n got %+v\nwant %+v", name, shown, test.want)
		}
	}
}

func TestDrawnStepsNeedNoEffect(t *testing.T) {
	const converted = "ijongo scenario 3 for a cluster\nmachines a\nat 1s: slow a to a by 1ms for 1s, seed 9\nat 2s: wait, seed 0\n"
	for text, want := range map[string]rules.Result{
		converted:                     rules.Fixed,
		converted + "fails 20 of 20":  rules.Ineffective,
		converted + "at 3s: kill a\n": rules.Ineffective,
	} {
		m := &model{run: func(*scenario.Scenario) wire.Outcome { return idle(wire.Idle{}) }}
		v, err := m.judge().Decide(t.Context(), &Scenario{Scenario: parse(text)}, 2)
		if err != nil || v.Result != want {
			t.Errorf("%s\ngot %+v, %v; want the result %d", text, v, err, want)
		}
	}
}

func TestJudgeBytes(t *testing.T) {
	const input = "input"
	for name, test := range map[string]struct {
		key, own, mutants string // the recorded key, and those of the runs
		want              rules.Result
		tried             int
	}{
		"as before":            {"lost", "lost", "", rules.Fails, 1},
		"no key is recorded":   {"", "other", "", rules.Fails, 1},
		"with another key":     {"lost", "other", "", rules.FailsOtherwise, 1},
		"only a mutant":        {"lost", "", "lost", rules.Fails, 2},
		"mutants hit more":     {"lost", "", "other", rules.Fixed, 6},
		"nothing fails at all": {"lost", "", "", rules.Fixed, 6},
	} {
		m := new(model)
		m.bytes = func([]byte) wire.Outcome {
			if m.runs == 1 {
				return outcome(test.own)
			}
			return outcome(test.mutants)
		}
		v, err := m.judge().Decide(t.Context(), Input{Data: []byte(input), Key: test.key}, 5)
		if err != nil || v.Result != test.want || v.Tried != test.tried {
			t.Errorf("%s: got %+v, %v; want the result %d after %d runs", name, v, err, test.want, test.tried)
		}
	}
}

func TestRecords(t *testing.T) {
	const text = "ijongo scenario 3 for a cluster\nexpect lost\n"
	for name, test := range map[string]struct {
		Record
		failing  int // the number of the run that fails
		accepted bool
		want     rules.Result
		runs     int // for two verdicts
	}{
		"bytes that fail":    {Record{Data: []byte("x"), Key: "lost"}, 1, false, rules.Fails, 2},
		"bytes that pass":    {Record{Data: []byte("x")}, 0, false, rules.Fixed, 1},
		"flaky bytes":        {Record{Data: []byte("x"), Unconfirmed: true}, 100, false, rules.Fails, 101},
		"fixed flaky bytes":  {Record{Data: []byte("x"), Rate: lab.Rate{Hits: 1, Runs: 20}}, 0, false, rules.Fixed, 100},
		"another seed fails": {Record{Data: []byte(text), Parsed: parse(text)}, 22, false, rules.Fails, 23},
		"all seeds pass":     {Record{Data: []byte(text), Parsed: parse(text)}, 0, false, rules.Fixed, 22},
		"a known failure":    {Record{Data: []byte(text), Parsed: parse(text)}, 1, true, rules.Known, 2},
		"a damaged scenario": {Record{Data: []byte(text), Malformed: errors.New("1:1: empty scenario")}, 0, false, rules.Inapplicable, 1},
	} {
		m := new(model)
		m.bytes = func([]byte) wire.Outcome {
			if test.failing > 0 && m.runs >= test.failing {
				return outcome("lost")
			}
			return outcome("")
		}
		j, ctx := m.judge(), Remember(t.Context())
		j.Scenarios = test.Parsed != nil || test.Malformed != nil
		j.IsKnown = func(context.Context, wire.Outcome) (bool, error) { return test.accepted, nil }
		for range 2 {
			if v, err := j.Decide(ctx, test.Record, test.Runs(engines.ReplayRule, j.Description)); err != nil || v.Result != test.want {
				t.Errorf("%s: got %+v, %v; want the result %d", name, v, err, test.want)
			}
		}
		if m.runs != test.runs {
			t.Errorf("%s: %d runs, want %d", name, m.runs, test.runs)
		}
	}
}

func TestScenarioInUTF16(t *testing.T) {
	wide := []byte("\xff\xfe")
	for _, c := range []byte("ijongo scenario 3 for nodes\r\nseed 7\r\n") {
		wide = append(wide, c, 0)
	}
	if s, err := ParseScenario("a.scenario", wide); err != nil || s.Seed != 7 {
		t.Errorf("got %v, %v; want the seed 7", s, err)
	}
}
