//go:build go1.26

package target

import (
	"fmt"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/internal/strike"
	"github.com/ijongo/ijongo/runtime/internal/world"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// searchedEvents bounds the number of events in the byte inputs that a search makes.
const searchedEvents = 4000

// A Target runs the inputs of one fuzz function for the engine. It implements [run.Nodes].
type Target struct {
	name    string // of the fuzz function
	world   *world.World
	layout  ijon.Layout
	latest  *translation
	account wire.Account

	// These fields are used only if the target draws its own runs.
	redrawn wire.Request // the arguments of the call of Redraw that has created the search
	search  *strike.Search
	mirror  mirror
	goal    string
}

// New returns the target of a fuzz function.
func New(name string, w *world.World) *Target {
	t := &Target{name: name, world: w, layout: w.Format.Layout()}
	t.layout.OfNodes = true
	t.layout.Most = searchedEvents
	return t
}

// Fuzz takes the place of f.Fuzz.
func Fuzz(f *testing.F, w *world.World) {
	config, err := run.ReadConfig()
	if err != nil {
		fuzz.Fatal(f, err.Error())
	}
	if err := w.CanRun(); err != nil && config.Mode != "" {
		fuzz.Refuse(f, err)
	}
	w.Searching = config.Mode == wire.Search && config.Mutant == 0
	t := New(f.Name(), w)
	ijon.Schedule(t.layout)
	tests := &goTest{Target: t, f: f}
	fuzz.HookNodes(f, t, config, tests.addSaved, tests.run)
}

// IsText reports whether an input is a scenario.
func (t *Target) IsText(input []byte) bool { return scenario.Is(input) }

// Run plays an input. The error is a mistake of the harness.
func (t *Target) Run(input []byte, o *run.Outcome) error {
	if err := t.world.CanRun(); err != nil {
		return err
	}
	v, err := t.play(input)
	if err != nil {
		return err
	}
	t.conclude(v, o)
	return nil
}

// conclude counts the latest run, and gives it its outcome.
func (t *Target) conclude(v *sim.Violation, o *run.Outcome) {
	w := t.world
	t.count()
	if v == nil {
		o.Workloads = t.doubts()
		return
	}
	// The run has failed only because nothing was ever decided or answered. A searching world excuses such runs itself.
	// A campaign with AFL++ needs the doubts to do the same.
	if !w.Searching && w.NeverBegan(v.Oracle) {
		o.Workloads = t.doubts()
	}
	ijon.Logf("violated: %s: %s", v.Key(), v.Detail)
	o.Failure = &run.Failure{Check: v.Oracle, State: v.State, Text: v.Detail}
}

// play runs a scenario or a byte input. A byte input needs no translation, unless a timeline has to name its steps.
func (t *Target) play(input []byte) (*sim.Violation, error) {
	w := t.world
	if !t.IsText(input) && !ijon.Tracing() {
		return w.Run(t.bounded(input))
	}
	x, err := t.translate(input)
	if err != nil {
		return nil, err
	}
	if x.refused != nil { // only a seed gets here, because all other scenarios are checked before their run
		return nil, fmt.Errorf("a seed of the search is a scenario, or a mutation of one (move it to testdata/scenarios/%s): %w", t.name, x.refused)
	}
	w.Plan = x.plan
	defer func() { w.Plan = nil }()
	if t.IsText(input) {
		return w.Follow(x.course)
	}
	return w.Run(t.bounded(input))
}

// bounded cuts a byte input to the number of events that a scenario can hold. Other fuzzers may make longer inputs.
func (t *Target) bounded(input []byte) []byte {
	return input[:min(len(input), t.layout.Header+step.MaxEvents*t.layout.Record)]
}
