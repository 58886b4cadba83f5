package repro

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// These constants limit the runs that shrink a byte input. Shrinking gets as many again if they have halved
// the input.
const (
	shrinkRuns      = 20000
	shrinkFatalRuns = 1000 // if failing runs end the process
)

// Lanes returns how many processes share the branches of a cluster. Each plays a shared prefix
// once for itself, and has memory of its own for the snapshots.
func Lanes() int { return min(runtime.GOMAXPROCS(0), 4) }

// A Goal is the failure that a smaller input has to keep.
type Goal struct {
	Same  func(wire.Outcome) bool // reports whether a run has the failure
	Fault wire.Fault
	Tries int // runs of a byte input before it counts as passing; see [Rate.Tries]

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
	Size  int    // the size of the best result
	Rate  Rate   // how often that result fails with other seeds; zero before the first run
	Runs  int    // the number of runs so far
	Doing string // what the next runs are for
}

// String returns the status for a progress line.
func (s Status) String() string {
	text := fmt.Sprintf("size %d", s.Size)
	if s.Rate.Runs > 0 {
		text += fmt.Sprintf(", failing with %d of %d seeds", s.Rate.Hits, s.Rate.Runs)
	}
	return fmt.Sprintf("%s, run %d: %s", text, s.Runs, s.Doing)
}

// Shrink looks for a smaller input with the same failure: for a scenario, a short one that fails with
// most seeds. The bytes of a cluster become a scenario. When ctx ends, Shrink returns its error and the best so far.
func Shrink(ctx context.Context, h Harness, input []byte, g Goal) (Shrunk, error) {
	m := &minimizer{Harness: h, Goal: g, best: Shrunk{Input: input}, size: Size(input, h.Description), runs: shrinkRuns}
	m.status = Status{Size: m.size, Doing: "leaving out parts"}
	s, err := m.scenario(ctx)
	switch {
	case err != nil:
	case s != nil:
		err = m.steps(ctx, s)
	case Fatal(g.Fault):
		m.runs = shrinkFatalRuns
		fallthrough
	default:
		err = m.bytes(ctx)
	}
	m.best.Passes = m.passes
	return m.best, err
}

// A minimizer is the state of one call of Shrink.
type minimizer struct {
	Harness
	Goal
	best Shrunk // it has failed
	size int    // the least size that was reported
	runs int

	status Status
	passes []Pass
}

// scenario returns the input as a scenario, or nil if it has none. The bytes of a cluster are converted, unless
// their run ends before it can tell its steps.
func (m *minimizer) scenario(ctx context.Context) (*scenario.Scenario, error) {
	if s := ScenarioOf(m.best.Input, m.Description); s != nil || !m.IsCluster() {
		return s, nil
	}
	s, _, err := Convert(ctx, m.Harness, m.best.Input)
	if errors.Is(err, errNoScenario) {
		return nil, nil
	} else if err == nil {
		m.best.Input = s.Format()
	}
	return s, err
}

func (m *minimizer) lanes() int { return cmp.Or(m.Goal.Lanes, Lanes()) }

// observe counts a run, and reports whether it has the failure.
func (m *minimizer) observe(o wire.Outcome) bool {
	m.status.Runs++
	m.pass().Runs++
	if m.Status != nil {
		m.Status(m.status)
	}
	return m.Same(o)
}

// publish makes a result the best, and tells the caller of Shrink.
func (m *minimizer) publish(s Shrunk) {
	size, pass := Size(s.Input, m.Description), m.pass()
	pass.Better, pass.Removed = pass.Better+1, pass.Removed+m.status.Size-size
	m.best, m.status.Size = s, size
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

// bytes tries smaller and smaller byte inputs.
func (m *minimizer) bytes(ctx context.Context) (err error) {
	smaller := m.best.Input
	for {
		before, left := len(smaller), m.runs/m.Tries
		smaller = fuzz.Minimize(smaller, m.Declared(), left, func(input []byte) (fails bool) {
			left--
			if err != nil {
				return false
			}
			var o wire.Outcome
			o, fails, err = m.fails(ctx, input)
			if fails {
				m.publish(Shrunk{Input: bytes.Clone(o.Input), Text: o.Text})
			}
			return fails
		})
		if left > 0 || 2*len(smaller) > before || err != nil {
			return err
		}
	}
}

// fails runs an input until it has the failure, or has had its tries.
func (m *minimizer) fails(ctx context.Context, input []byte) (o wire.Outcome, fails bool, err error) {
	for range m.Tries {
		o, err = m.Run(ctx, input, false)
		if err != nil || m.observe(o) {
			return o, err == nil, err
		}
	}
	return o, false, nil
}
