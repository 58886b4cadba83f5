//go:build go1.27

package sim

import (
	"fmt"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/tool/hook"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A Harness drives the nodes of the system under test. It calls [ijon.Node] before
// acting on a node, so that each node draws from its own random stream.
type Harness interface {
	// Begin starts a fresh cluster from the configuration bytes of an input. It may reuse
	// the memory of the previous run.
	Begin(config []byte)

	// Play applies one event and checks the oracles. A non-nil result ends the run.
	Play(e Event) *Violation

	// Settle runs the quiet phase after the last event. It heals all faults and returns
	// nil if the cluster then makes progress within a bound, or is not required to. A
	// search with a goal skips it in most runs that start from a snapshot.
	Settle() *Violation
}

// A Saver is a Harness that can snapshot all state that later events and oracles
// depend on.
type Saver interface {
	Harness

	// CanSave reports whether Save and Load work in this build.
	CanSave() bool

	// Save returns a snapshot between two events. It may reuse the memory of old, which is
	// a discarded snapshot or nil.
	Save(old any) any

	// Load restores a snapshot from this or another run, without modifying it. See
	// [ijon.System].
	Load(state any)
}

// A Violation is an oracle that did not hold.
type Violation struct {
	Oracle string // its name, by which failures are grouped
	State  string // optional; distinguishes failures of one oracle, see ijon.ViolatedIn
	Detail string // what was seen
	Event  int    // number of the event; the number of events for the quiet phase
}

func (v *Violation) Error() string {
	return fmt.Sprintf("event %d: %s: %s", v.Event, v.Key(), v.Detail)
}

// Key returns the key by which failures are grouped.
func (v *Violation) Key() string { return ijon.ViolationKey(v.Oracle, v.State) }

// A Player plays inputs on a harness.
type Player struct {
	format  *Format
	harness Harness
	config  []byte
}

// NewPlayer returns a player for inputs of the given format. If the harness is a
// [Saver], it is registered with the worker.
func NewPlayer(f *Format, h Harness) *Player {
	if s, ok := h.(Saver); ok && s.CanSave() {
		probe.Snapshots(s)
	}
	return &Player{format: f, harness: h, config: make([]byte, f.Config)}
}

// Play plays an input to its end or its first violation, starting from a snapshot if
// the worker chose one.
func (p *Player) Play(data []byte) *Violation {
	if !draw.On() { // a test is playing the input, and not the worker
		draw.Begin(0)
		defer draw.End()
	}
	first := probe.Resume()
	if first == 0 {
		p.format.Configuration(data, p.config)
		probe.Seed(p.format.Seed(data))
		p.harness.Begin(p.config)
	}
	n := p.format.Events(data)
	for i := first; i < n; i++ {
		e := p.format.Event(data, i)
		if ijon.Tracing() {
			p.traceEvent(i, e)
		}
		v := p.harness.Play(e)
		probe.Step()
		if v != nil {
			v.Event = i
			return v
		}
	}
	if probe.Hasty() {
		return nil
	}
	if ijon.Tracing() {
		traceQuiet(n)
	}
	v := p.harness.Settle()
	if v != nil {
		v.Event = n
	}
	return v
}

// Fuzz searches for a schedule that violates an oracle. A fuzz function calls it after
// adding any seed inputs.
func Fuzz(f *testing.F, format *Format, h Harness) {
	ijon.Schedule(format.Layout())
	p := NewPlayer(format, h)
	hook.Fuzz(f)(func(t *testing.T, data []byte) { run(t, p, data) })
}

// T is the part of testing.TB that Run needs.
type T interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Run plays an input and fails the test if an oracle is violated. It is for a fuzz
// function that calls ijon.Schedule and f.Fuzz itself; [Fuzz] does all three.
func Run(t T, p *Player, data []byte) {
	if v := p.verdict(data); v != nil {
		t.Helper()
		t.Fatalf("%v", v)
	}
	refuseUnjudged(t)
}

// run is Run without a position in this package before the message.
func run(t testing.TB, p *Player, data []byte) {
	if v := p.verdict(data); v != nil {
		worker.Fatal(t, v.Error())
	}
	refuseUnjudged(t)
}

// verdict plays an input, and reports a violation to the worker.
func (p *Player) verdict(data []byte) *Violation {
	v := p.Play(data)
	if v == nil {
		return nil
	}
	ijon.ViolatedIn(v.Oracle, v.State)
	if ijon.Tracing() {
		ijon.Logf("violated: %v", v)
	}
	return v
}
