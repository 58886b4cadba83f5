package shrink

import (
	"cmp"
	"context"
	"fmt"
	"runtime"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Lanes returns how many processes share the branches of a cluster. Each plays a shared prefix
// once for itself, and has memory of its own for the snapshots.
func Lanes() int { return min(runtime.GOMAXPROCS(0), 4) }

// A Goal says how an input is shrunk, and who hears of the results.
type Goal struct {
	Admits func(*scenario.Scenario) bool // reports whether a failing candidate may be a result; nil admits all

	Fault wire.Fault
	Flaky bool // some runs of a library's input have passed

	Fixed []string // the settings of nodes that keep their values, as NAME=VALUE

	Lanes int // how many candidates of a scenario run at a time; 0 is [Lanes]

	// Each of these may be nil.
	Progress func(size int) // is called with each smaller [repro.Harness.Size] that fails
	Better   func(Result)   // is called with each result that is better than the one before
	Status   func(Status)   // is called after each run
}

// Result is the smallest input that has failed.
type Result struct {
	repro.Input
	Text   string // the message of the failure; empty if the input has not run
	Passes []Pass // in the order of their first runs; only in the last result
}

// A Status says how far shrinking has got.
type Status struct {
	Size  int      // the size of the best result
	Rate  lab.Rate // how often that result fails with other seeds; zero before the first run
	Runs  int      // the number of runs so far
	Doing string   // what the next runs are for
}

// String returns the status for a progress line.
func (s Status) String() string {
	text := fmt.Sprintf("size %d", s.Size)
	if s.Rate.Runs > 0 {
		text += fmt.Sprintf(", failing with %d of %s", s.Rate.Hits, plural.Of(s.Rate.Runs, "seed"))
	}
	return fmt.Sprintf("%s, run %d: %s", text, s.Runs, s.Doing)
}

// Bytes looks for a smaller input with the failure of a lab. When ctx ends, it returns its error and the best so
// far.
func Bytes(ctx context.Context, h repro.Harness, l *lab.Lab, input []byte, g Goal) (Result, error) {
	return minimize(h, l, repro.Input{Data: input}, g, func(m *minimizer) error { return m.bytes(ctx) })
}

// Nodes is like Bytes for a scenario of nodes. It looks for a short one that fails with most seeds.
func Nodes(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, g Goal) (Result, error) {
	return minimize(h, l, repro.InputOf(s), g, func(m *minimizer) error { return m.nodes(ctx, s) })
}

// Cluster is like Nodes for the scenario of a cluster.
func Cluster(ctx context.Context, h repro.Harness, l *lab.Lab, s *scenario.Scenario, g Goal) (Result, error) {
	return minimize(h, l, repro.InputOf(s), g, func(m *minimizer) error { return m.steps(ctx, s) })
}

func minimize(h repro.Harness, l *lab.Lab, in repro.Input, g Goal, shrink func(*minimizer) error) (Result, error) {
	m := &minimizer{Harness: h, Goal: g, lab: l, best: Result{Input: in}, size: h.Size(in)}
	m.status.Size = m.size
	progress := l.Progress
	defer func() { l.Progress = progress }()
	l.Progress = m.count
	err := shrink(m)
	m.best.Passes = m.passes
	return m.best, err
}

// A minimizer is the state of one call of minimize.
type minimizer struct {
	repro.Harness
	Goal
	lab  *lab.Lab
	best Result // it has failed
	size int    // the least size that was reported

	status Status
	passes []Pass
}

func (m *minimizer) lanes() int { return cmp.Or(m.Goal.Lanes, Lanes()) }

// count charges a run to the pass in hand, and tells the caller.
func (m *minimizer) count(doing string, runs int) {
	m.status.Doing, m.status.Runs = doing, runs
	m.pass().Runs++
	if m.Status != nil {
		m.Status(m.status)
	}
}

// publish makes a result the best, and tells the caller.
func (m *minimizer) publish(s Result) {
	m.best = s
	m.status.Size = m.Size(s.Input)
	if m.status.Size < m.size {
		m.size = m.status.Size
		if m.Progress != nil {
			m.Progress(m.size)
		}
	}
	if m.Better != nil {
		m.Better(s)
	}
}
