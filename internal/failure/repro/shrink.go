package repro

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// These constants limit the runs that shrink a byte input. Shrinking gets as many again if they have halved
// the input.
const (
	shrinkRuns        = 20000
	shrinkFatalRuns   = 1000 // if failing runs end the process
	shrinkClusterRuns = 100  // each takes a second, and the layout bounds the input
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

	// Quick, if not nil, runs the cluster with little time to recover. That makes a failing run several times
	// faster, and most such runs would not have recovered with more time either.
	Quick Runner
}

// Shrunk is the smallest input that has failed.
type Shrunk struct {
	Input    []byte
	Scenario *scenario.Scenario // nil unless the input is a scenario
	Text     string             // the message of the failure; empty if the input has not run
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
	text := fmt.Sprintf("%d left", s.Size)
	if s.Rate.Runs > 0 {
		text += fmt.Sprintf(", failing with %d of %d seeds", s.Rate.Hits, s.Rate.Runs)
	}
	return fmt.Sprintf("%s, run %d: %s", text, s.Runs, s.Doing)
}

// Shrink looks for a smaller input with the same failure: for a scenario, a short one that fails with
// most seeds. When ctx ends, Shrink returns its error and the best so far.
func Shrink(ctx context.Context, h Harness, input []byte, g Goal) (Shrunk, error) {
	m := &minimizer{Harness: h, Goal: g, best: Shrunk{Input: input}, size: Size(input, h.Description), runs: shrinkRuns}
	m.status = Status{Size: m.size, Doing: "leaving out parts"}
	var err error
	switch s := ScenarioOf(input, h.Description); {
	case s != nil:
		err = m.steps(ctx, s)
	case h.IsCluster():
		m.runs = shrinkClusterRuns
		err = m.cluster(ctx)
	case Fatal(g.Fault):
		m.runs = shrinkFatalRuns
		fallthrough
	default:
		err = m.bytes(ctx, h, m.keep)
	}
	return m.best, err
}

// A minimizer is the state of one call of Shrink.
type minimizer struct {
	Harness
	Goal
	best Shrunk // it has failed with the full time to recover
	size int    // the least size that was reported
	runs int

	status Status
}

func (m *minimizer) lanes() int { return cmp.Or(m.Goal.Lanes, Lanes()) }

// observe counts a run, and reports whether it has the failure.
func (m *minimizer) observe(o wire.Outcome) bool {
	m.status.Runs++
	if m.Status != nil {
		m.Status(m.status)
	}
	return m.Same(o)
}

// An accept function is called with each candidate that fails. If it returns an error, shrinking ends.
type accept func(wire.Outcome) error

// keep makes the input of a failing run the best.
func (m *minimizer) keep(o wire.Outcome) error {
	m.publish(Shrunk{Input: bytes.Clone(o.Input), Text: o.Text})
	return nil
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

// errRecovers is the error for a candidate that fails only in [Goal.Quick].
var errRecovers = errors.New("the cluster would have recovered")

// cluster shrinks a schedule of faults. It gives the cluster little time to recover, as long as that does not
// change the outcomes. Each time the schedule has halved, and at the end, the schedule has to fail with the
// full time. If it does not, shrinking goes on from the last schedule that did.
func (m *minimizer) cluster(ctx context.Context) error {
	if m.Quick != nil {
		faultless, err := m.Quick.Run(ctx, m.prefix(m.best.Input, 0), false)
		if err != nil {
			return err
		}
		if faultless.Fault == wire.OK {
			if err := m.quickly(ctx); !errors.Is(err, errRecovers) {
				return err
			}
		}
	}
	return m.bytes(ctx, m.Harness, m.keep)
}

func (m *minimizer) quickly(ctx context.Context) error {
	last := m.best.Input
	verify := func() error {
		if bytes.Equal(last, m.best.Input) {
			return nil
		}
		o, fails, err := m.fails(ctx, m.Runner, last)
		if !fails {
			return cmp.Or(err, errRecovers)
		}
		return m.keep(o)
	}
	err := m.bytes(ctx, Harness{m.Quick, m.Description}, func(o wire.Outcome) error {
		last = bytes.Clone(o.Input)
		if 2*Size(last, m.Description) > m.size {
			return nil
		}
		return verify()
	})
	if err != nil {
		return err
	}
	return verify()
}

// bytes tries smaller and smaller byte inputs in h.
func (m *minimizer) bytes(ctx context.Context, h Harness, take accept) (err error) {
	if h.IsCluster() && m.Tries == 1 {
		return m.speculate(ctx, h, take)
	}
	smaller := m.best.Input
	for {
		before, left := len(smaller), m.runs/m.Tries
		smaller = fuzz.Minimize(smaller, h.Declared(), left, func(input []byte) (fails bool) {
			left--
			if err != nil {
				return false
			}
			var o wire.Outcome
			o, fails, err = m.fails(ctx, h, input)
			if fails {
				err = take(o)
			}
			return fails
		})
		if left > 0 || 2*len(smaller) > before || err != nil {
			return err
		}
	}
}

// speculate shrinks a byte input whose runs are long. Most candidates pass, so beside each candidate it runs
// those that would come next if that one passed.
func (m *minimizer) speculate(ctx context.Context, h Harness, take accept) error {
	first, latest := m.best.Input, m.best.Input
	known := map[string]bool{} // whether a candidate fails
	for {
		var next [][]byte
		fuzz.Minimize(first, h.Declared(), m.runs, func(input []byte) bool {
			fails, there := known[string(input)]
			if !there && len(next) < Lanes() {
				next = append(next, bytes.Clone(input))
				known[string(input)] = false
			}
			return fails
		})
		if len(next) == 0 {
			return nil
		}
		var failing *wire.Outcome
		for o, err := range h.eachFrom(ctx, latest, slices.Values(next)) {
			if err != nil {
				return err
			}
			next = next[1:]
			if m.observe(o) {
				failing = &o
				break
			}
		}
		for _, input := range next { // these candidates did not run to their end
			delete(known, string(input))
		}
		if failing != nil {
			known[string(failing.Input)], latest = true, failing.Input
			if err := take(*failing); err != nil {
				return err
			}
		}
	}
}

// fails runs an input until it has the failure, or has had its tries.
func (m *minimizer) fails(ctx context.Context, r Runner, input []byte) (o wire.Outcome, fails bool, err error) {
	for range m.Tries {
		o, err = r.Run(ctx, input, false)
		if err != nil || m.observe(o) {
			return o, err == nil, err
		}
	}
	return o, false, nil
}
