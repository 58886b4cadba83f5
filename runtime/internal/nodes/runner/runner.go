//go:build go1.26

package runner

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// maxSearchedEvents bounds the number of events in the byte inputs that a search makes.
const maxSearchedEvents = 4000

// A Runner runs the inputs of one fuzz function for the engine. It implements [run.Nodes].
type Runner struct {
	name    string // the name of the fuzz function
	world   *environment.World
	layout  ijon.Layout  // how a byte input divides into a header and events
	latest  *translation // the input that was translated last, which Report describes
	account wire.Account // what the runs have tested since the last call of TakeAccount

	// These fields are used only if the target generates its own runs; see search.go.
	search     *strike.Search
	goal       string       // the value of -goal, or ""
	mirror     mirror       // copies the generated steps to shared memory, in case the process dies
	lastRedraw wire.Request // the arguments of the latest call of Redraw
}

// New returns the target of a fuzz function.
func New(name string, w *environment.World) *Runner {
	t := &Runner{name: name, world: w, layout: w.Format.Layout()}
	t.layout.OfNodes = true
	t.layout.Most = maxSearchedEvents
	return t
}

// Fuzz takes the place of f.Fuzz.
func Fuzz(f *testing.F, w *environment.World) {
	config, err := run.ReadConfig()
	if err != nil {
		fuzz.Fatal(f, err.Error())
	}
	// Plain go test has no mode. There, goTest decides for each scenario what to do if this build cannot run it.
	isPlainGoTest := config.Mode == ""
	if err := w.CanRun(); err != nil && !isPlainGoTest {
		fuzz.Refuse(f, err)
	}
	// A searching world excuses nodes that never make progress. In mutation testing that would hide the planted bug.
	testsMutant := config.Mutant != 0
	w.Searching = config.Mode == wire.Search && !testsMutant
	f.Cleanup(background.Exclude())
	t := New(f.Name(), w)
	ijon.Schedule(t.layout)
	tests := &goTest{Runner: t, f: f}
	fuzz.HookNodes(f, t, config, tests.addSaved, tests.run)
}

// IsText reports whether an input is a scenario.
func (t *Runner) IsText(input []byte) bool { return scenario.Is(input) }

// Run plays an input. The error is a mistake of the harness.
func (t *Runner) Run(input []byte, o *run.Outcome) error {
	if err := t.world.CanRun(); err != nil {
		return err
	}
	play := t.playBytes
	if t.IsText(input) {
		play = t.playScenario
	}
	v, err := play(input)
	if err != nil {
		return err
	}
	t.conclude(v, o)
	return nil
}

// conclude adds the latest run to the account, and stores its result in o. The violation is nil if no check has failed.
func (t *Runner) conclude(v *sim.Violation, o *run.Outcome) {
	t.countRun()
	if v == nil {
		o.Workloads = t.undecidedReport()
		return
	}
	// If a check fails only because the nodes have never decided or answered anything, the harness may be unfinished.
	// A searching world has already considered that. Otherwise, as with AFL++, the campaign needs the report to do so.
	if !t.world.Searching && t.world.NeverBegan(v.Oracle) {
		o.Workloads = t.undecidedReport()
	}
	t.world.TraceViolation(v)
	o.Failure = &run.Failure{Check: v.Oracle, State: v.State, Text: v.Detail}
}

// undecidedReport says why a check has reached no verdict in the latest run. It returns nil if all checks have a
// verdict. The report has the type in which clusters of servers say the same of their workloads.
func (t *Runner) undecidedReport() *wire.Workloads {
	why := t.world.Unjudged()
	if why == "" {
		return nil
	}
	report := &wire.Workloads{Undecided: 1, Why: why}
	if reason := t.world.Tally.Excused; reason != "" {
		notChecked := "the recovery, because " + reason
		report.Excused = []wire.Note{{Key: notChecked, Runs: 1}}
	}
	return report
}

// playScenario runs the text of a scenario.
func (t *Runner) playScenario(text []byte) (*sim.Violation, error) {
	translated, err := t.translateValid(text)
	if err != nil {
		return nil, err
	}
	t.world.Plan = translated.plan // lets a timeline quote the scenario's steps
	defer func() { t.world.Plan = nil }()
	return t.world.Follow(translated.course)
}

// playBytes runs a byte input. It translates the input to a scenario only if a timeline has to quote its steps.
func (t *Runner) playBytes(input []byte) (*sim.Violation, error) {
	if ijon.Tracing() {
		translated, err := t.translateValid(input)
		if err != nil {
			return nil, err
		}
		t.world.Plan = translated.plan
		defer func() { t.world.Plan = nil }()
	}
	return t.world.Run(t.bounded(input))
}

// bounded cuts a byte input to the number of events that a scenario can hold. Other fuzzers may make longer inputs.
func (t *Runner) bounded(input []byte) []byte {
	return input[:min(len(input), t.layout.Header+course.MaxEvents*t.layout.Record)]
}
