package judge

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A model is a runner whose outcomes are a function of the input.
type model struct {
	run   func(*scenario.Scenario) wire.Outcome
	bytes func([]byte) wire.Outcome // takes the place of run
	runs  int
}

func (m *model) judge() Judge {
	d := &wire.Description{Record: 1, Scenarios: m.bytes == nil}
	return Judge{Runner: m, Description: d}
}

func (m *model) Run(_ context.Context, input []byte, _ bool) (wire.Outcome, error) {
	m.runs++
	if m.bytes != nil {
		return m.bytes(input), nil
	}
	return m.run(parse(string(input))), nil
}

func (m *model) Each(ctx context.Context, inputs iter.Seq[[]byte], _ bool) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		inputs(func(input []byte) bool { return yield(m.Run(ctx, input, false)) })
	}
}

func (m *model) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		requests(func(r wire.Request) bool { return yield(m.Run(ctx, r.Input, false)) })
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

// idle returns the outcome of a run that passes, in which some steps had no effect.
func idle(steps ...wire.Idle) wire.Outcome {
	o := outcome("")
	o.Played.Idle = steps
	return o
}
