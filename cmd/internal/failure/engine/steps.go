package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A stepped is the failure of a harness that plays scenarios. It has what nodes and clusters do alike.
type stepped struct {
	bytes
	shrinkSteps func(context.Context, repro.Harness, *lab.Lab, *scenario.Scenario, shrink.Goal) (shrink.Result, error)
}

func (f stepped) Steps(ctx context.Context) (*scenario.Scenario, error) {
	if f.in.Scenario != nil {
		return f.in.Scenario.Clone(), nil
	}
	s, _, err := repro.Read(ctx, f, f.in.Data)
	return s, err
}

func (f stepped) Shrink(ctx context.Context, l *lab.Lab, g shrink.Goal) (shrink.Result, error) {
	s, err := f.Steps(ctx)
	switch {
	case err != nil:
		return shrink.Result{Input: f.in}, err
	case s == nil:
		return f.bytes.Shrink(ctx, l, g)
	}
	return f.shrinkSteps(ctx, f.Harness, l, s, g)
}
