package repro

import (
	"context"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Runner runs inputs, as a process.Runner does.
type Runner interface {
	Run(ctx context.Context, input []byte, trace bool) (wire.Outcome, error)
	Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error]
	lab.Runner
}

// A Harness is a fuzz function that is ready to run.
type Harness struct {
	Runner
	*wire.Description

	Executable string // the path of the test binary, or ""
}

// Player returns the player of the rules for scenarios.
func (h Harness) Player(ctx context.Context) rules.Player {
	return func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] { return h.Each(ctx, inputs, false) }
}

// Touching returns the harness with a runner whose outcomes say what their runs have touched.
func (h Harness) Touching() Harness {
	h.Runner = touching{h.Runner}
	return h
}

type touching struct{ Runner }

func (t touching) Ask(ctx context.Context, requests iter.Seq[wire.Request]) iter.Seq2[wire.Outcome, error] {
	return t.Runner.Ask(ctx, func(yield func(wire.Request) bool) {
		requests(func(r wire.Request) bool {
			r.Touch = true
			return yield(r)
		})
	})
}

func (t touching) Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error] {
	return t.Ask(ctx, func(yield func(wire.Request) bool) {
		inputs(func(input []byte) bool { return yield(wire.Request{Input: input, Trace: trace}) })
	})
}

func (t touching) Run(ctx context.Context, input []byte, trace bool) (wire.Outcome, error) {
	return AskOne(ctx, t, wire.Request{Input: input, Trace: trace})
}

// Read asks a harness for the scenario of an input, and for its settings and machines. That takes no run, so a hang
// has a scenario too. The scenario is nil if the harness does not work with the settings of the input.
func Read(ctx context.Context, r lab.Runner, input []byte) (*scenario.Scenario, *wire.Played, error) {
	o, err := read(ctx, r, input)
	if err != nil {
		return nil, nil, err
	}
	in, err := Reported(o)
	if in.Scenario == nil {
		return nil, nil, err
	}
	return in.Scenario, o.Played, nil
}

func read(ctx context.Context, r lab.Runner, input []byte) (wire.Outcome, error) {
	return AskOne(ctx, r, wire.Request{Input: input, Read: true})
}

// AskOne makes one request. Such requests all go to the same process.
func AskOne(ctx context.Context, r lab.Runner, request wire.Request) (wire.Outcome, error) {
	for o, err := range r.Ask(ctx, slices.Values([]wire.Request{request})) {
		return o, err
	}
	return wire.Outcome{}, nil
}

// Fatal reports whether a run with the fault f ends the process.
func Fatal(f wire.Ending) bool {
	return f == wire.Crash || f == wire.Exit || f == wire.Hang || f == wire.Memory
}

// Series runs n inputs in order, and yields their outcomes. The function nth makes each input just before its run.
func (h Harness) Series(ctx context.Context, n int, nth func(i int) []byte) iter.Seq2[wire.Outcome, error] {
	return h.Each(ctx, func(yield func([]byte) bool) {
		for i := 0; i < n && yield(nth(i)); i++ {
		}
	}, false)
}
