package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A cluster is the failure of a simulated cluster.
type cluster struct{ stepped }

func (f cluster) Judge(ctx context.Context, n int) (*rules.Verdict, error) {
	if f.in.Scenario == nil {
		return f.bytes.Judge(ctx, n)
	}
	return clusters.Search{Scenario: f.in.Scenario, Runs: n, Build: &build{Harness: f.Harness, ctx: ctx}}.Judge(f.Player(ctx))
}

// Trace has no substitute for the timeline of a process that dies, because a prefix of the steps recovers and passes.
func (f cluster) Trace(ctx context.Context) (wire.Outcome, error) { return f.Run(ctx, f.in.Data, true) }

func (f cluster) Chances(ctx context.Context, key string, runs int) ([]int, error) {
	if f.in.Scenario == nil {
		return f.Harness.Chances(ctx, f.in, key, runs, repro.MostPrefixes)
	}
	l := lab.New(ctx, f, func(o wire.Outcome) bool { return o.FailsWith(key) })
	return repro.StepChances(l, f.in.Scenario, runs), l.Err()
}
