package cluster

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/cluster/shrinker"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Engine is the [engine.Engine] of clusters.
type Engine struct{}

func (Engine) HasScenarios() bool              { return true }
func (Engine) KeepsBytes() bool                { return true }
func (Engine) RunsInWorker() bool              { return false }
func (Engine) Scenarios() engine.Scenarios     { return scenarios{} }
func (Engine) Calm(*wire.Description) [][]byte { return [][]byte{nil} }
func (Engine) Refuse(engine.Use, string) error { return nil }
func (Engine) MutantGoal() string              { return probe.MutantGoal }

// WarmUp lets the cluster write its masks, which it does in its first run with views.
func (Engine) WarmUp(committed [][]byte) [][]byte {
	return append([][]byte{new(scenario.Scenario).Format()}, committed...)
}

func (Engine) Shrink(ctx context.Context, h repro.Harness, l *lab.Lab, in repro.Input, g shrink.Goal) (shrink.Result, error) {
	return shrinker.Shrink(ctx, h, l, in.Scenario, g)
}

// Trace has no substitute for the timeline of a process that dies, because a prefix of the steps recovers and passes.
func (Engine) Trace(ctx context.Context, h repro.Harness, in repro.Input) (wire.Outcome, error) {
	return h.Run(ctx, in.Data, true)
}

// RunsToPass stops at 1/miss, because each run takes a second.
func (Engine) RunsToPass(before lab.Rate, miss float64) int {
	if before.Runs == 0 {
		return 0
	}
	return min(rules.Enough(rules.Least(before.Hits, before.Runs), miss), int(math.Round(1/miss)))
}

func (Engine) Inquiries(c engine.Case) (all []engine.Inquiry) {
	if repro.Fatal(c.Ending) {
		return []engine.Inquiry{engine.ContinueSteps}
	}
	if c.Check != wire.ExitCheck { // or else no check has looked at values
		all = append(all, engine.FollowValues)
	}
	all = append(all, engine.FindCause)
	if c.Long {
		all = append(all, engine.StudySeeds)
	}
	return all
}

func (Engine) Budget() engine.Budget {
	return engine.Budget{
		Run: time.Second, Similar: 20, GoalSeeds: 4, Differences: 30, Mutant: 12,
		Confirm: 8 * time.Second, ConfirmRuns: wire.DefaultCostLimit, LeastWork: 5 * time.Second,
		Snapshots: wire.MaxSnapshotProcesses,
	}
}

func (Engine) Plan(o engine.Options) (engine.Plan, error) {
	if o.UsesAFL {
		return o.Mutating(), nil
	}
	return o.Drawing(), nil
}

func (Engine) SteeringNote(s *wire.Steering, suggest string) string {
	switch runs := plural.Of(s.Runs, "run"); {
	case s.States == 0 && !slices.ContainsFunc(s.Topics, func(t wire.Topic) bool { return t.Retired }):
		return fmt.Sprintf("no state of a machine was visited in %s, so all faults came at random times (annotate the servers: %s)", runs, suggest)
	case s.Strikes == 0:
		return "no fault was injected at a state in " + runs
	}
	return ""
}
