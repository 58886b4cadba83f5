package nodes

import (
	"context"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes/causes"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes/experiments"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/place"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/stages"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// scenarios is the [engine.Scenarios] of nodes.
type scenarios struct{ causes.Finder }

// Diagnose always compares failing and passing runs, because they also say which steps are needed.
func (scenarios) Diagnose(l *lab.Lab, s *scenario.Scenario, _ experiment.Depth) (*experiment.Diagnosis, error) {
	return experiments.Diagnose(l, s)
}

func (scenarios) Judge(ctx context.Context, h repro.Harness, s *scenario.Scenario, n int) (*rules.Verdict, error) {
	search := nodes.Search{Scenario: s, Runs: n, Annotations: h.Annotations, Items: h.Items, IsRemoved: place.NewBuild(ctx, h).IsRemoved}
	if p := stages.Of(h, s.Stages.Suspicion); p != nil && s.Stages.IsComplete() && s.Expect != "" && n > 0 {
		return p.Judge(ctx, search)
	}
	return search.Judge(h.Player(ctx))
}

// linePosition matches the end of the key of a panic.
var linePosition = regexp.MustCompile(` \(\S+\.go:[0-9]+\)$`)

// Expectation leaves out the line of a panic, which moves with any edit above it, and the function of a leak, which may
// be renamed.
func (scenarios) Expectation(key string) string {
	if strings.HasPrefix(key, wire.StoppedCheck) {
		return wire.StoppedCheck
	}
	return linePosition.ReplaceAllString(key, "")
}

// Stamp writes nothing, because the number of nodes is a setting.
func (scenarios) Stamp(*scenario.Scenario, *wire.Played) {}

func (scenarios) Record(s *scenario.Scenario, p *wire.Played) { repro.RecordNodes(s, p) }

func (scenarios) MarkStages(s *scenario.Scenario, passed scenario.Stages) { s.Stages = passed }

// WithoutUntaken leaves that to shrinking, which takes only seconds.
func (scenarios) WithoutUntaken(context.Context, repro.Runner, repro.Input) (*scenario.Scenario, error) {
	return nil, nil
}

func (scenarios) AtTimes(ctx context.Context, r repro.Runner, in repro.Input, which func(*scenario.Trigger) bool) (*scenario.Scenario, error) {
	o, err := r.Run(ctx, in.Data, false)
	if err != nil || o.Played == nil {
		return nil, err
	}
	if timed := repro.AtTimes(in.Scenario, o.Played, which); timed != in.Scenario {
		return timed, nil
	}
	return nil, nil
}

// IsJudged reports false for a run whose checks were excused or undecided.
func (scenarios) IsJudged(o wire.Outcome) bool { return o.Played == nil || o.Played.Workloads == nil }

func (scenarios) Words() engine.ScenarioWords {
	const triggerGone = "if the annotation or its values have changed, correct the trigger; if a fix has removed that state, delete the step or the scenario"
	return engine.ScenarioWords{
		Harness: "harness of nodes", Call: "nodes.Fuzz",
		Injection: "injection", // it may be a call too
		Crash:     "nodes.Crash", PowerCut: "nodes.Crash", Partition: "nodes.Partition",

		TriggerGone: triggerGone, PlaceGone: triggerGone,
		EmptyRunDiffers: ", or nodes keep something in the process from run to run",
	}
}
