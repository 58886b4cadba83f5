package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Failure is a failing input in the harness that runs it.
type Failure struct {
	repro.Harness
	in   repro.Input
	kind Kind
}

// FailureOf returns the failure of an input.
func FailureOf(h repro.Harness, in repro.Input) Failure {
	if in.Scenario != nil { // a harness of another kind refuses it in its first run
		return Failure{h, in, OfScenario(in.Scenario)}
	}
	return Failure{h, in, Of(h.Description)}
}

// Steps returns the input as a scenario that the caller may change. It converts bytes, and returns nil if they have no
// scenario.
func (f Failure) Steps(ctx context.Context) (*scenario.Scenario, error) {
	switch {
	case f.in.Scenario != nil:
		return f.in.Scenario.Clone(), nil
	case !f.kind.Scenarios:
		return nil, nil
	}
	s, _, err := repro.Read(ctx, f, f.in.Data)
	return s, err
}

// Shrink edits the input, and returns a smaller one with the failure of a lab. That is a scenario if the input has
// steps. When the context ends, Shrink returns its error and the best so far.
func (f Failure) Shrink(ctx context.Context, l *lab.Lab, g shrink.Goal) (shrink.Result, error) {
	s, err := f.Steps(ctx)
	switch {
	case err != nil:
		return shrink.Result{Input: f.in}, err
	case s == nil:
		return shrink.Bytes(ctx, f.Harness, l, f.in.Data, g)
	}
	return f.kind.shrink(ctx, f.Harness, l, s, g)
}

// Trace runs the input, and returns its outcome with the timeline.
func (f Failure) Trace(ctx context.Context) (wire.Outcome, error) { return f.kind.trace(f, ctx) }

// Judge makes the run of a scenario, and about n runs with other seeds or slightly changed steps, until one fails as
// expected.
func Judge(ctx context.Context, h repro.Harness, s *scenario.Scenario, n int) (*rules.Verdict, error) {
	return OfScenario(s).judge(&build{Harness: h, ctx: ctx}, s, n)
}
