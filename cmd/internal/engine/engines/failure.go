package engines

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Failure is a failing input in the harness that runs it.
type Failure struct {
	repro.Harness
	in     repro.Input
	engine engine.Engine
}

// FailureOf returns the failure of an input.
func FailureOf(h repro.Harness, in repro.Input) Failure {
	if in.Scenario != nil { // a harness of another engine refuses it in its first run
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
	case !f.engine.HasScenarios():
		return nil, nil
	}
	s, _, err := repro.Read(ctx, f, f.in.Data)
	return s, err
}

// Shrink returns a smaller input with the failure of a lab. That is a scenario if the input has steps. When the context
// ends, Shrink returns its error and the best result so far.
func (f Failure) Shrink(ctx context.Context, l *lab.Lab, g shrink.Goal) (shrink.Result, error) {
	s, err := f.Steps(ctx)
	switch {
	case err != nil:
		return shrink.Result{Input: f.in}, err
	case s == nil:
		return Bytes.Shrink(ctx, f.Harness, l, f.in, g)
	}
	return f.engine.Shrink(ctx, f.Harness, l, repro.Input{Scenario: s}, g)
}

// Trace runs the input, and returns its outcome with the timeline.
func (f Failure) Trace(ctx context.Context) (wire.Outcome, error) {
	return f.engine.Trace(ctx, f.Harness, f.in)
}

// Ascribe finds which of some causes explains the failure, which has a key; see [cause.Finder].
func (f Failure) Ascribe(ctx, spare context.Context, causes []*cause.Cause, key string) (cause.Ascription, error) {
	s, err := f.Steps(ctx)
	if s == nil {
		return cause.Ascription{}, err
	}
	l := lab.New(ctx, f.Harness, func(o wire.Outcome) bool { return o.FailsWith(key) })
	return For(s).Ascribe(ctx, spare, f.Harness, l, causes, s)
}
