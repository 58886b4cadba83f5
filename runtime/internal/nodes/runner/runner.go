//go:build go1.27

package runner

import (
	"cmp"
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// maxSearchedEvents bounds the number of events in the byte inputs that a search makes.
const maxSearchedEvents = 4000

// A Runner runs the inputs of one fuzz function for the worker. It implements [run.Nodes].
type Runner struct {
	name    string // the name of the fuzz function
	world   *environment.World
	layout  probe.Layout                // how a byte input divides into a header and events
	latest  *translation                // the input that was translated last, which Report describes
	account wire.Account                // what the runs have tested since the last call of TakeAccount
	fields  map[string]*wire.FieldCount // the lies since then, by the name of their field
	traits  []wire.Trait                // of the latest run

	isPlainGoTest bool

	// These fields are used only if the runner generates its own runs; see search.go.
	search     *strike.Search
	goal       string // the value of -goal, or ""
	trials     trials
	mirror     mirror       // copies the generated steps to shared memory, in case the process dies
	lastRedraw wire.Request // the arguments of the latest call of Redraw or Seek
}

// New returns the runner of a fuzz function.
func New(name string, w *environment.World) *Runner {
	r := &Runner{name: name, world: w, layout: w.Harness.Layout}
	r.layout.OfNodes = true
	r.layout.Most = maxSearchedEvents
	return r
}

// Fuzz takes the place of f.Fuzz. A search of bytes, which the command asks for by naming its channels of feedback, has
// the driver that ofBytes returns.
func Fuzz(f *testing.F, w *environment.World, ofBytes func(*worker.Worker) (worker.Driver, error)) {
	config, err := run.ReadConfig()
	if err != nil {
		worker.Fatal(f, err.Error())
	}
	// Plain go test has no mode. There, goTest decides for each scenario what to do if this build cannot run it.
	isPlainGoTest := config.Mode == ""
	if err := w.Harness.CanRun(); err != nil && !isPlainGoTest {
		worker.Refuse(f, err)
	}
	// A searching world does not blame nodes without progress. In mutation testing that would hide the planted bug.
	testsMutant := config.Mutant != 0
	w.Options.Searching = config.Mode == wire.Search && !testsMutant
	f.Cleanup(background.Exclude())
	w.Options.LongestEvent = longestEvent(config.Timeout)
	w.Options.IsKnown = run.KnownBy(os.Getenv(wire.EnvKnown))
	r := New(f.Name(), w)
	r.isPlainGoTest = isPlainGoTest
	probe.Schedule(r.layout)
	tests := &goTest{Runner: r, f: f}
	newDriver := func(w *worker.Worker) (worker.Driver, error) { return r.newDriver(w, ofBytes) }
	worker.HookNodes(f, worker.Engine{Nodes: r, NewDriver: newDriver}, config, tests.addSaved, tests.run)
}

// longestEvent returns the CPU time for which a node may stay in a loop, given the timeout of a run. It is well below
// that, so that the loop is ended before the process is.
func longestEvent(timeout time.Duration) time.Duration {
	return max(timeout/10, min(timeout/2, time.Second))
}

// SetExperiment implements [run.Nodes].
func (r *Runner) SetExperiment(x *wire.Experiment) {
	r.world.Options.Experiment = wire.Experiment{}
	if x != nil {
		r.world.Options.Experiment = *x
	}
}

// IsText reports whether an input is a scenario.
func (r *Runner) IsText(input []byte) bool { return scenario.Is(input) }

// Run plays an input. The error is a mistake of the harness.
func (r *Runner) Run(input []byte, o *run.Outcome) error {
	if err := r.world.Harness.CanRun(); err != nil {
		return err
	}
	defer r.notePassed(o)
	play := r.playBytes
	if r.IsText(input) {
		play = r.playScenario
	}
	v, err := play(input)
	if err != nil {
		return err
	}
	r.conclude(v, o)
	return nil
}

// notePassed stores the known failures and the traits of the latest run in o. Defer it, because the run may go on to
// a panic.
func (r *Runner) notePassed(o *run.Outcome) {
	o.Passed, o.Traits, o.Faults = r.world.Verdict.Passed, r.listTraits(), r.world.Tally.Among
	o.Chronicle = r.trials.chronicler.Chronicle()
	if r.search != nil {
		o.Origin = r.drawnCourse().Seed
	}
}

// conclude adds the latest run to the account, and stores its result in o. The violation is nil if no check has failed.
func (r *Runner) conclude(v *run.Failure, o *run.Outcome) {
	r.countRun(v)
	o.NoWork = !r.world.HasWorked() || v == nil && (r.world.HasGivenUp() || r.world.Tally.AwaitsAnnotation())
	if v == nil && r.world.Tally.NoVerdict == environment.MissedGoal {
		// The run tells nothing. But that is the search's choice, and so no reason to doubt the runs that pass.
		o.NoWork, o.Waived = true, true
		return
	}
	if v == nil {
		o.Waived = r.world.Tally.Waived != ""
		o.Workloads = r.undecidedReport()
		return
	}
	// If a check fails only because the nodes have never decided or answered anything, the harness may be unfinished.
	// A searching world has already considered that. Otherwise, as with AFL++, the campaign needs the report to do so.
	if !r.world.Options.Searching && r.world.Tally.NeverBegan(v.Check) {
		o.Workloads = r.undecidedReport()
	}
	r.world.TraceViolation(v)
	o.Failure = new(*v)
	if facts := r.world.Verdict.Facts; facts.Stalled {
		o.Failure.Facts = &facts
	}
}

// undecidedReport says why a check has reached no verdict in the latest run. It returns nil if all checks have a
// verdict. The report has the type in which clusters of servers say the same of their workloads.
func (r *Runner) undecidedReport() *wire.Workloads {
	why := r.world.Unjudged()
	reason := cmp.Or(r.world.Tally.NoVerdict, r.world.Tally.Waived)
	if why == "" && reason == "" {
		return nil
	}
	report := &wire.Workloads{Why: why}
	if why != "" {
		report.Undecided = 1
	}
	if reason != "" {
		notChecked := wire.ExcusedRecovery + reason
		report.Allowed = []wire.Note{{Key: notChecked, Runs: 1}}
	}
	return report
}

// playScenario runs the text of a scenario.
func (r *Runner) playScenario(text []byte) (*run.Failure, error) {
	translated, err := r.translateValid(text)
	if err != nil {
		return nil, err
	}
	r.world.Options.Plan = translated.plan // lets a timeline quote the scenario's steps
	r.world.Options.Sought = translated.scenario.Stages.Suspicion
	defer func() { r.world.Options.Plan, r.world.Options.Sought = nil, "" }()
	if known := translated.scenario.Build.Known; known != "" && r.isPlainGoTest { // no command has read that line
		defer func(before func(*run.Failure) bool) { r.world.Options.IsKnown = before }(r.world.Options.IsKnown)
		r.world.Options.IsKnown = run.KnownBy(known)
	}
	return r.world.Follow(translated.course)
}

// playBytes runs a byte input. It translates the input to a scenario only if a timeline has to quote its steps.
func (r *Runner) playBytes(input []byte) (*run.Failure, error) {
	if probe.Tracing() {
		translated, err := r.translateValid(input)
		if err != nil {
			return nil, err
		}
		r.world.Options.Plan = translated.plan
		defer func() { r.world.Options.Plan = nil }()
	}
	return r.world.PlayBytes(input)
}
