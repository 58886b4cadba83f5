package replay

import (
	"context"
	"fmt"
	"iter"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A model is a Player whose outcomes are a function of the scenario.
type model struct {
	run    func(s *scenario.Scenario) wire.Outcome
	census func(s *scenario.Scenario) []wire.Record
	runs   int
}

func (m *model) Each(_ context.Context, inputs iter.Seq[[]byte], _ bool) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for input := range inputs {
			m.runs++
			if !yield(m.run(parse(string(input))), nil) {
				return
			}
		}
	}
}

func (m *model) Branches(ctx context.Context, trials iter.Seq[Trial]) iter.Seq2[wire.Outcome, error] {
	return m.Each(ctx, func(yield func([]byte) bool) {
		for t := range trials {
			if !yield(t.Input) {
				return
			}
		}
	}, false)
}

func (m *model) Census(_ context.Context, input []byte) (wire.Outcome, error) {
	return wire.Outcome{Played: &wire.Played{Machines: []string{"a", "b", "c"}, Records: m.census(parse(string(input)))}}, nil
}

func parse(text string) *scenario.Scenario {
	s, err := scenario.Parse([]byte(text))
	if err != nil {
		panic(fmt.Sprintf("%v in\n%s", err, text))
	}
	return s
}

// outcome returns that of a run which fails with key, or passes if key is empty.
func outcome(key string) wire.Outcome {
	o := wire.Outcome{Key: key, Played: &wire.Played{Hash: 1}}
	if key != "" {
		o.Fault = wire.Violated
	}
	return o
}

// missed returns the outcome of a run in which the trigger of a step never came.
func missed(s *scenario.Scenario, step int) wire.Outcome {
	o, at := outcome(""), s.Steps[step].When.Pos
	o.Played.Missed = &wire.Mistake{Line: at.Line, Col: at.Col, Text: "never"}
	return o
}

// idle returns the outcome of a run that passes, in which some steps had no effect.
func idle(steps ...wire.Idle) wire.Outcome {
	o := outcome("")
	o.Played.Idle = steps
	return o
}

func TestJudge(t *testing.T) {
	const text = "ijongo scenario 1\nseed 2\n# why\nwhen x: wait\n  when   y: wait\nexpect lost\nrun 1"
	for name, test := range map[string]struct {
		run  func(s *scenario.Scenario) wire.Outcome
		want Verdict
	}{
		"the recorded run": {
			func(*scenario.Scenario) wire.Outcome { return outcome("data is lost") },
			Verdict{Result: Fails, Seed: 2, Exact: true, Tried: 1, Step: -1},
		},
		"the expected failure after another one": {
			func(s *scenario.Scenario) wire.Outcome {
				return outcome(map[uint64]string{1: "other", 4: "lost"}[s.Seed])
			},
			Verdict{Result: Fails, Seed: 4, Exact: true, Tried: 4, Applied: 2, Effective: 2, Step: -1},
		},
		"only another one": {
			func(s *scenario.Scenario) wire.Outcome { return outcome(map[uint64]string{3: "other"}[s.Seed]) },
			Verdict{Result: Fails, Seed: 3, Unexpected: true, Exact: true, Tried: 6, Applied: 5, Effective: 5, Step: -1},
		},
		"one seed takes all steps": {
			func(s *scenario.Scenario) wire.Outcome {
				if s.Seed == 5 {
					return outcome("")
				}
				return missed(s, 0)
			},
			Verdict{Result: Passes, Seed: 2, Exact: true, Tried: 6, Applied: 1, Effective: 1, Why: "never", Pos: scenario.Pos{Line: 4, Col: 6}},
		},
		"each step acts with some seed": {
			func(s *scenario.Scenario) wire.Outcome { return idle(wire.Idle{Step: int(s.Seed % 2)}) },
			Verdict{Result: Passes, Seed: 2, Exact: true, Tried: 6, Applied: 6, Step: -1},
		},
		"one step acts with no seed": {
			func(s *scenario.Scenario) wire.Outcome {
				if s.Seed == 5 {
					return idle(wire.Idle{Step: 1})
				}
				return idle(wire.Idle{Step: 0}, wire.Idle{Step: 1})
			},
			Verdict{Result: Ineffective, Seed: 2, Exact: true, Tried: 6, Applied: 6, Idle: []wire.Idle{{Step: 1}}, Step: -1},
		},
		"there is nothing to repair": {
			func(*scenario.Scenario) wire.Outcome { return idle(wire.Idle{Step: 1, Repair: true}) },
			Verdict{Result: Passes, Seed: 2, Exact: true, Tried: 6, Applied: 6, Effective: 6, Idle: []wire.Idle{{Step: 1, Repair: true}}, Step: -1},
		},
		"no seed takes all steps, and the furthest step is blamed": {
			func(s *scenario.Scenario) wire.Outcome { return missed(s, int(s.Seed%2)) },
			Verdict{Result: Inapplicable, Seed: 2, Exact: true, Tried: 6, Step: 1, Why: "never", Pos: scenario.Pos{Line: 5, Col: 10}},
		},
	} {
		got, err := Judge(t.Context(), &model{run: test.run}, parse(text), 5)
		if err != nil {
			t.Fatal(err)
		}
		if got.Outcome = (wire.Outcome{}); fmt.Sprint(*got) != fmt.Sprint(test.want) {
			t.Errorf("%s:\n got %+v\nwant %+v", name, *got, test.want)
		}
	}
}

func TestDrawnStepsNeedNoEffect(t *testing.T) {
	const converted = "ijongo scenario 1\nmachines a\nat 1s: slow a to a by 1ms for 1s, seed 9\nat 2s: wait, seed 0\n"
	for text, want := range map[string]Result{
		converted:                     Passes,
		converted + "fails 20 of 20":  Ineffective,
		converted + "at 3s: kill a\n": Ineffective,
	} {
		v, err := Judge(t.Context(), &model{run: func(*scenario.Scenario) wire.Outcome { return idle(wire.Idle{}) }}, parse(text), 2)
		if err != nil || v.Result != want {
			t.Errorf("%s\ngot %+v, %v; want the result %d", text, v, err, want)
		}
	}
}

func TestEnough(t *testing.T) {
	for _, test := range []struct{ fails, seeds, want int }{{0, 0, 20}, {20, 20, 20}, {2, 20, 37}, {0, 20, 100}} {
		if got := Enough(&scenario.Scenario{Fails: test.fails, Seeds: test.seeds}); got != test.want {
			t.Errorf("after %d of %d: %d seeds, want %d", test.fails, test.seeds, got, test.want)
		}
	}
}

// election records b being elected at one second, a hot state, and each timed step.
func election(s *scenario.Scenario) (records []wire.Record) {
	records = []wire.Record{
		{At: time.Second, Kind: wire.Changed, Machine: "b", Name: "role", Text: "Leader"},
		{At: 1001 * time.Millisecond, Kind: wire.Capped, Machine: "b", Name: "ticks"},
		{At: 1002 * time.Millisecond, Kind: wire.Visited, Machine: "b", Name: "ticks"},
	}
	last := time.Duration(0)
	for i, step := range s.Steps {
		switch {
		case step.When != nil:
			last = time.Second + reaction + step.Delay
		case step.Relative:
			last += step.At
		default:
			last = step.At
		}
		records = append(records, wire.Record{At: last, Kind: wire.Acted, Step: i})
	}
	return records
}

const found = `ijongo scenario 1
seed 77
at 500ms: wait, seed 3
at 700ms: pause c for 1ms
at 1.00522s: partition b from a c for 1s
at 1.30522s: kill a for 1s`

// With the waits, one seed fails. Without them another one does, among few.
func TestShrinkFindsAnotherSeed(t *testing.T) {
	m := &model{census: election, run: func(s *scenario.Scenario) wire.Outcome {
		if len(s.Steps) == 4 && s.Seed == 77 || len(s.Steps) == 3 && s.Steps[0].Verb != scenario.Wait && s.Seed == firstSpareSeed+9 {
			return outcome("lost")
		}
		return outcome("")
	}}
	got, err := Shrink(t.Context(), m, parse(found), func(o wire.Outcome) bool { return o.FailsWith("lost") })
	if err != nil {
		t.Fatal(err)
	}
	if len(got.Steps) != 3 || got.Seed != firstSpareSeed+9 || got.Fails != 0 {
		t.Errorf("got\n%s", got.Format())
	}
}

func TestShrink(t *testing.T) {
	for name, test := range map[string]struct {
		lucky func(trigger bool, seed uint64) bool
		want  string
		fails int
	}{
		"a state makes it reliable": {
			func(trigger bool, seed uint64) bool { return trigger || seed == 77 },
			"[when role becomes Leader: after 5ms, partition it from peers for 1s after 300ms: kill a for 1s]", 20,
		},
		"the instant fails with more seeds": {
			func(trigger bool, seed uint64) bool { return seed == 77 || !trigger && seed%2 == 0 },
			"[at 1.00522s: partition b from a c for 1s at 1.30522s: kill a for 1s]", 10,
		},
	} {
		m := &model{census: election, run: func(s *scenario.Scenario) wire.Outcome {
			steps := fmt.Sprint(s.Steps)
			if strings.Contains(steps, "partition") && strings.Contains(steps, "kill") && test.lucky(strings.Contains(steps, "when"), s.Seed) {
				return outcome("lost")
			}
			return outcome("")
		}}
		got, err := Shrink(t.Context(), m, parse(found), func(o wire.Outcome) bool { return o.FailsWith("lost") })
		if err != nil {
			t.Fatal(err)
		}
		if fmt.Sprint(got.Steps) != test.want || got.Fails != test.fails || got.Seeds != rateSeeds {
			t.Errorf("%s:\n%s", name, got.Format())
		}
		if most := budget + 3*trialSeeds + rateSeeds; m.runs > most {
			t.Errorf("%s: %d runs, want at most %d", name, m.runs, most)
		}
	}
}
