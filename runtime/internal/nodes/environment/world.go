//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A World plays courses on a harness, one after the other. It only holds its parts together, and begins and ends a run.
// Each part has pointers to the other parts that it needs; see wiring.go.
type World struct {
	// These last for a search.
	*Harness
	Scheduler *goroutines.Scheduler // nil for nodes without goroutines
	Options   Options
	Learned   Learned

	// These make a run.
	current   current
	turn      turn
	clocks    clock.Clocks
	Network   network.Network
	Processes Processes
	messages  messages
	transport transport
	Liars     Liars
	faults    faults
	Triggers  Triggers
	Places    Places
	stepper   stepper
	recovery  recovery

	// These judge and record it.
	checks   check.Set
	watchdog watchdog
	passages passages
	Verdict  Verdict
	Tally    Tally
	Ledger   Ledger
	Trail    Trail
	timeline timeline
}

// New returns a world for a harness.
func New(h *Harness) *World {
	w := &World{Harness: h}
	if h.goroutines {
		w.Scheduler = new(goroutines.Scheduler)
	}
	w.connect()
	w.Learned.States = states.NewTable()
	w.Processes.machines = make([]machine, course.MaxNodes)
	w.messages.init()
	w.Triggers.init()
	w.Places.init()
	return w
}

// Evidence says what the checks of the latest run have had to judge.
func (w *World) Evidence() *check.Evidence { return &w.checks.Evidence }

// Spec returns the harness of the latest run.
func (w *World) Spec() *Spec { return w.current.spec }

// reset lets each part forget the previous run.
func (w *World) reset() {
	spec := w.current.spec
	probe.Run{}.EndAttempts()
	w.current.hasFiles = false
	w.turn.running = nil
	w.clocks.Reset(spec.Nodes, w.current.seed)
	w.Network.Reset(spec.Nodes)
	w.Processes.reset(w)
	w.messages.reset()
	w.transport.reset()
	w.Liars.reset()
	w.faults.reset()
	w.Triggers.reset()
	w.Places.reset()
	w.stepper.reset()
	w.recovery.reset()

	w.passages.reset()
	w.Tally.reset(len(spec.Ops))
	w.Ledger.reset()
	w.Trail.reset()
	w.timeline.reset()
	described := check.Run{Setup: &spec.Setup, Declared: &spec.Checks, Latency: w.current.latency(), Recovery: spec.Recovery}
	w.checks.Begin(described, inspector{w}, inspector{w})
}

// Latency returns the time between two deliveries on a link without faults, in the latest run.
func (w *World) Latency() time.Duration { return w.current.latency() }

// TraceViolation logs the check that has ended the run.
func (w *World) TraceViolation(f *run.Failure) { w.timeline.traceViolation(f) }
