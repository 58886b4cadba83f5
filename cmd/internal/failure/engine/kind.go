package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Kind has the properties of an engine.
type Kind struct {
	Name string // as in "FuzzKV is no simulated cluster"
	Call string // by which a fuzz function chooses the engine

	Scenarios bool // failures are stored as scenarios, and their runs report records
	Converts  bool // bytes become a scenario before they are confirmed, since a new operation would change their meaning
	Servers   bool // a run has whole servers on simulated machines. Otherwise it is a call in the worker's process
	Costly    bool // a run takes about a second
	Causes    bool // experiments find the cause of a failure, which tells it from others of the same check
	Salts     bool // an experiment can change the random numbers from a step on. Otherwise it changes the seed
	Edits     bool // the search can begin at scenarios, and edit them
	Strikes   bool // the search draws steps while a run goes on, and has no channels, arms or cells

	Others int // how many similar inputs are worth running to judge one input

	runs  func(hits, runs int, miss float64) int
	trace func(Failure, context.Context) (wire.Outcome, error)

	// Only engines with scenarios have these:
	record func(*scenario.Scenario, *wire.Played)
	judge  func(b *build, s *scenario.Scenario, runs int) (*rules.Verdict, error)
	shrink func(context.Context, repro.Harness, *lab.Lab, *scenario.Scenario, shrink.Goal) (shrink.Result, error)
}

// The kinds.
var (
	Bytes = Kind{
		Others: 200, runs: runsOfBytes,
		trace: Failure.traceBytes,
	}
	Nodes = Kind{
		Name: "harness of nodes", Call: "nodes.Fuzz", Scenarios: true, Converts: true, Causes: true, Strikes: true,
		Others: nodes.LeastRuns, runs: nodes.Runs, record: repro.RecordNodes,
		trace: Failure.traceNodes, judge: (*build).judgeNodes, shrink: shrink.Nodes,
	}
	Cluster = Kind{
		Name: "simulated cluster", Call: "cluster.Fuzz", Scenarios: true, Servers: true, Costly: true, Causes: true,
		Salts: true, Edits: true,
		Others: 20, runs: runsOfCluster, record: repro.Record,
		trace: Failure.traceCluster, judge: (*build).judgeCluster, shrink: shrink.Cluster,
	}
)

// Of returns the kind of a target.
func Of(d *wire.Description) Kind { return choose(d.IsNodes(), d.IsCluster()) }

// OfScenario returns the kind that can play a scenario, which may be nil.
func OfScenario(s *scenario.Scenario) Kind { return choose(s != nil && s.OfNodes, s != nil) }

// OfRun returns the kind that has made a failing run.
func OfRun(o wire.Outcome) Kind {
	return choose(o.Played != nil && o.Played.NodesTimeout > 0, o.Played != nil)
}

// OfSearch returns the kind whose own search has made a report, which may be nil.
func OfSearch(s *wire.Steering) Kind { return choose(s.OfNodes(), s != nil) }

func choose(hasNodes, hasScenarios bool) Kind {
	switch {
	case hasNodes:
		return Nodes
	case hasScenarios:
		return Cluster
	}
	return Bytes
}
