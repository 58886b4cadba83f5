package repro

import (
	"cmp"
	"context"
	"fmt"
	"runtime"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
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
	Progress func(size int) // is called with each smaller [Size] that fails
	Better   func(Shrunk)   // is called with each result that is better than the one before
	Status   func(Status)   // is called after each run
}

// Shrunk is the smallest input that has failed.
type Shrunk struct {
	Input    []byte
	Scenario *scenario.Scenario // nil unless the input is a scenario
	Text     string             // the message of the failure; empty if the input has not run
	Passes   []Pass             // in the order of their first runs; only in the last result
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

// Shrink looks for a smaller input with the failure of a lab: for a scenario, a short one that fails with most
// seeds. The bytes of a cluster or of nodes become a scenario. When ctx ends, Shrink returns its error and the
// best so far.
func Shrink(ctx context.Context, h Harness, l *lab.Lab, input []byte, g Goal) (Shrunk, error) {
	m := &minimizer{Harness: h, Goal: g, lab: l, best: Shrunk{Input: input}, size: Size(input, h.Description)}
	m.status.Size = m.size
	progress := l.Progress
	defer func() { l.Progress = progress }()
	l.Progress = m.count
	s, err := h.ToScenario(ctx, input)
	switch {
	case s != nil && h.IsNodes():
		err = m.nodes(ctx, s)
	case s != nil:
		err = m.steps(ctx, s)
	case err == nil:
		err = m.bytes(ctx)
	}
	m.best.Passes = m.passes
	return m.best, err
}

// A minimizer is the state of one call of Shrink.
type minimizer struct {
	Harness
	Goal
	lab  *lab.Lab
	best Shrunk // it has failed
	size int    // the least size that was reported

	status Status
	passes []Pass
}

func (m *minimizer) lanes() int { return cmp.Or(m.Goal.Lanes, Lanes()) }

// count charges a run to the pass in hand, and tells the caller of Shrink.
func (m *minimizer) count(doing string, runs int) {
	m.status.Doing, m.status.Runs = doing, runs
	m.pass().Runs++
	if m.Status != nil {
		m.Status(m.status)
	}
}

// publish makes a result the best, and tells the caller of Shrink.
func (m *minimizer) publish(s Shrunk) {
	m.best, m.status.Size = s, Size(s.Input, m.Description)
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
