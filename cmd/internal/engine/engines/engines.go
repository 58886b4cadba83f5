// Package engines returns the engine of a harness, a scenario, a run or a search. It also has the functions that are the
// same for each engine, such as turning bytes into a scenario.
package engines

import (
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/bytes"
	"github.com/ijongo/ijongo/cmd/internal/engine/cluster"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The engines. Outside this package, only tests and help texts name one.
var (
	Bytes   engine.Engine = bytes.Engine{}
	Nodes   engine.Engine = nodes.Engine{}
	Cluster engine.Engine = cluster.Engine{}
)

// Of returns the engine of a harness.
func Of(d *wire.Description) engine.Engine { return choose(d.IsNodes(), d.IsCluster()) }

// OfScenario returns the engine that can play a scenario. That of nil is [Bytes].
func OfScenario(s *scenario.Scenario) engine.Engine {
	return choose(s != nil && s.IsForNodes(), s != nil)
}

// OfRun returns the engine that has made a failing run.
func OfRun(o wire.Outcome) engine.Engine {
	return choose(o.Played != nil && o.Played.NodesTimeout > 0, o.Played != nil)
}

// OfSearch returns the engine whose own search has made a report. That of nil is [Bytes].
func OfSearch(s *wire.Steering) engine.Engine { return OfSummary(s, false) }

// OfSummary is like [OfSearch], and also knows a cluster whose bytes were searched, by its machines.
func OfSummary(s *wire.Steering, hasMachines bool) engine.Engine {
	return choose(s.OfNodes(), s != nil || hasMachines)
}

// For returns the work on a scenario, which is not nil.
func For(s *scenario.Scenario) engine.Scenarios { return OfScenario(s).Scenarios() }

func choose(hasNodes, hasScenarios bool) engine.Engine {
	switch {
	case hasNodes:
		return Nodes
	case hasScenarios:
		return Cluster
	}
	return Bytes
}
