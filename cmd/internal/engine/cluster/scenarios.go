package cluster

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/causes"
	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/experiments"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/place"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// scenarios is the [engine.Scenarios] of clusters.
type scenarios struct{ causes.Finder }

func (scenarios) Diagnose(l *lab.Lab, s *scenario.Scenario, depth experiment.Depth) (*experiment.Diagnosis, error) {
	return experiments.Diagnose(l, s, depth)
}

func (scenarios) Judge(ctx context.Context, h repro.Harness, s *scenario.Scenario, n int) (*rules.Verdict, error) {
	return clusters.Search{Scenario: s, Runs: n, Build: place.NewBuild(ctx, h)}.Judge(h.Player(ctx))
}

func (scenarios) Expectation(key string) string               { return key }
func (scenarios) Stamp(s *scenario.Scenario, p *wire.Played)  { s.Machines = p.Machines }
func (scenarios) Record(s *scenario.Scenario, p *wire.Played) { repro.Record(s, p) }
func (scenarios) IsJudged(wire.Outcome) bool                  { return true }

// MarkStages writes nothing, because the steps of a cluster wait for the stages themselves.
func (scenarios) MarkStages(*scenario.Scenario, scenario.Stages) {}

func (scenarios) WithoutUntaken(ctx context.Context, r repro.Runner, in repro.Input) (*scenario.Scenario, error) {
	if !rules.Drawn(in.Scenario) || len(in.Scenario.States()) == 0 {
		return nil, nil
	}
	o, err := r.Run(ctx, in.Data, false)
	if err != nil || o.Played == nil {
		return nil, err
	}
	return repro.WithoutUntaken(in.Scenario, o.Played), nil
}

// AtTimes returns nil, because Judge tries the recorded times of the steps itself.
func (scenarios) AtTimes(context.Context, repro.Runner, repro.Input, func(*scenario.Trigger) bool) (*scenario.Scenario, error) {
	return nil, nil
}

func (scenarios) Words() engine.ScenarioWords {
	return engine.ScenarioWords{
		Harness: "simulated cluster", Call: "cluster.Fuzz",
		Injection: "fault",
		Crash:     "cluster.Kill", PowerCut: "cluster.Power", Partition: "cluster.Cut",

		FaultLimits: "check c.MostDown and c.FaultsOn, ",
		TriggerGone: `if a fix has removed that state, let the step wait for a state that remains: name fewer callers, or add //ijon:cover NAME and write "when NAME:"`,
		PlaceGone:   `no place that the runs reach can stand in for that one: let the harness reach its code again, mark the new place with //ijon:cover NAME and write "when NAME:", or delete the scenario`,

		CountsCompleteRuns: true,
	}
}
