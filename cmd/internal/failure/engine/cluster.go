package engine

import (
	"context"

	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func (b *build) judgeCluster(s *scenario.Scenario, n int) (*rules.Verdict, error) {
	return clusters.Search{Scenario: s, Runs: n, Build: b}.Judge(b.Player(b.ctx))
}

// traceCluster has no substitute for the timeline of a process that dies, because a prefix of the steps recovers and
// passes.
func (f Failure) traceCluster(ctx context.Context) (wire.Outcome, error) {
	return f.Run(ctx, f.in.Data, true)
}
