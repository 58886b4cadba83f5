package shrinker

import (
	"context"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"iter"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A model is a Runner whose outcomes are a function of the scenario.
type model struct {
	run    func(s *scenario.Scenario) wire.Outcome
	visits func(s *scenario.Scenario) []wire.Record
	bytes  func(input []byte) wire.Outcome // for an input that is no scenario
	luck   uint64                          // a seed for the outcomes that depend on chance
	runs   int
}

func (m *model) harness() repro.Harness {
	return repro.Harness{Runner: m, Description: &wire.Description{Record: 1, Scenarios: m.bytes == nil}}
}

func (m *model) Run(ctx context.Context, input []byte, _ bool) (o wire.Outcome, _ error) {
	if err := ctx.Err(); err != nil {
		return o, err
	}
	if m.runs++; m.bytes != nil {
		o = m.bytes(input)
	} else {
		o = m.run(parse(string(input)))
	}
	o.Input = input
	return o, nil
}

func (m *model) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(q wire.Request) bool {
			o, err := m.Run(ctx, q.Input, false)
			if err == nil && q.Census {
				o.Played.Machines, o.Played.Records = []string{"a", "b", "c"}, m.visits(parse(string(q.Input)))
			}
			return yield(o, err)
		})
	}
}

func (m *model) Each(ctx context.Context, inputs iter.Seq[[]byte], _ bool) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		inputs(func(input []byte) bool { return yield(m.Run(ctx, input, false)) })
	}
}

// shrink returns what Shrink makes of a scenario that fails with the key "lost".
func (m *model) shrink(t *testing.T, s *scenario.Scenario) *scenario.Scenario {
	t.Helper()
	got, err := Shrink(t.Context(), m.harness(), lab.New(t.Context(), m, func(o wire.Outcome) bool { return o.FailsWith("lost") }), s.Clone(), shrink.Goal{Lanes: 2})
	if err != nil {
		t.Fatal(err)
	}
	return got.Scenario
}

// mostly wants a property for at least half of 14 seeds. Shrinking decides by a few runs of each candidate,
// so where a failure needs luck, it now and then decides wrongly. Over 200 seeds the least reliable of
// these properties held for 86%, at which half of 14 are missed once in 5,000 times.
func mostly(t *testing.T, holds func(seed uint64) bool) {
	t.Helper()
	const seeds, least = 14, 7
	n := 0
	for seed := uint64(0); seed < seeds && n < least; seed++ {
		if holds(testseed.Of(seed)) {
			n++
		}
	}
	if n < least {
		t.Errorf("the result is right for %d of %d seeds, want at least %d", n, seeds, least)
	}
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
		o.Ending = wire.Violated
	}
	return o
}

// missed returns the outcome of a run in which the trigger of a step never came.
func missed(s *scenario.Scenario, step int) wire.Outcome {
	o, part := outcome(""), slices.Index(s.Steps[step].Positions(), s.Steps[step].When.Pos)
	o.Played.Missed = &wire.Mistake{Step: step, Part: part, Text: "never"}
	return o
}
