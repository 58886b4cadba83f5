package explain

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/command/stored"
	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/internal/failure/explain/life"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Report is one failing run, and what other runs say of it.
type Report struct {
	Test      string // the fuzz function
	Key, Text string // of the failure
	Check     string // that it violates, or ""

	Sources *source.Finder

	// Of a cluster:
	Cluster   bool
	Diagnosis *experiment.Diagnosis // nil if the run has ended its executor
	Scenario  *scenario.Scenario    // that makes the failing run
	Bytes     bool                  // the input is a schedule, from which Scenario was converted
	Summary   []string              // sentences on what the failure needs with other seeds, and on the main suspect
	Study     *cause.Study          // nil if none was made

	Shared           []trait.Shared // what failing runs have and the nearest passing ones lack, in order of time
	Failing, Passing int            // runs that were compared
	Alike            bool           // most of the failing ones have one seed, and differ only from some step on
	Moments          []trait.Moment // of the faults that the failure needs
	OtherRun         bool           // the times in Shared and Moments are not those of Records
	NearRun          bool           // the other run has the same seed, and its steps act at nearly the same times

	Lives      []life.Life // of the values that a check misses or sees twice
	OtherLives bool        // their times are not those of Records

	Cycle      *wire.Cycle // of transactions, if the failure is one
	OtherCycle bool        // the cycle is from another run than Text and Records

	// Chances[n] is how many of Runs runs fail if they share their first n events with this run. For a
	// scenario, these runs differ in the seeds of the later steps. Chances is empty for an input without
	// events.
	Chances []int
	Runs    int

	Events int // the number of events of a schedule, or of steps of a scenario
	Spare  int // events of a schedule that can be left out; -1 if that is not known

	Records  []wire.Record // of a cluster's run
	Timeline []string

	Details // only after [Report.AddDetails]
}

// Options bound the work of [Of].
type Options struct {
	Runs int // the number of runs for each rate; 0 is [repro.Others]

	// Long asks a cluster for the chances of its failure and for a study with other seeds, which take many runs.
	Long bool

	Progress func(doing string, runs int) // is called after each run; may be nil
}

// ErrPasses is the error of [Of] for an input that does not fail.
var ErrPasses = errors.New("the input does not fail")

// Of explains the failure of an input. A scenario gets a seed with which it fails.
func Of(ctx context.Context, in *stored.Input, opt Options) (*Report, error) {
	r := &Report{Test: in.Target.Name, Runs: cmp.Or(opt.Runs, repro.Others(in.Description)), Spare: -1, Cluster: in.IsCluster()}
	runs := &counter{Runner: in.Runner, report: opt.Progress, doing: "looking for a seed that fails"}
	in.Runner = runs
	defer func() { in.Runner = runs.Runner }()
	if in.IsScenario() {
		if _, err := in.Reseed(ctx); err != nil {
			return nil, err
		}
		r.Scenario = in.Scenario.Scenario
	}
	o, err := in.Trace(ctx, in.Data)
	if err != nil {
		return nil, err
	}
	if o.Fault == wire.OK {
		return nil, ErrPasses
	}
	r.Key, r.Text, r.Check, r.Records, r.Timeline = o.Key, o.Text, o.Oracle, o.Records(), o.Timeline
	r.Sources = in.Target.Sources(ctx)
	switch {
	case o.Fault == wire.Hang: // each other run would take as long as the timeout
	case !r.Cluster || repro.Fatal(o.Fault):
		runs.doing = "continuing the run after each " + r.Unit()
		err = r.measureChances(ctx, in)
	default:
		err = r.findCause(ctx, in, o, opt, runs)
	}
	return r, err
}

// findCause adds what experiments say of the failure of a cluster. A study follows if it is asked for, or if
// nothing else points to any code.
func (r *Report) findCause(ctx context.Context, in *stored.Input, failing wire.Outcome, opt Options, runs *counter) (err error) {
	if r.Bytes = !in.IsScenario(); r.Bytes {
		if r.Scenario, _, err = in.Convert(ctx, in.Data); err != nil {
			return err
		}
		r.Scenario.Expect = r.Key
	}
	progress := func(doing string, _ int) { runs.doing = doing; runs.count(wire.Outcome{}, nil) }
	if r.Diagnosis, err = in.Diagnose(ctx, experiment.Subject{Scenario: r.Scenario, Same: r.isFailure, Progress: progress}); err != nil {
		return err
	}
	if opt.Long || !r.pointsToCode() {
		if err := r.study(ctx, in, failing, opt, runs); err != nil {
			return err
		}
	}
	return r.follow(ctx, in, failing)
}

// pointsToCode reports whether the report has a cause, a suspect or a stack.
func (r *Report) pointsToCode() bool {
	return len(r.Diagnosis.Confirmed())+len(r.Suspects())+len(r.Waits()) > 0 || strings.Contains(r.Text, ".go:")
}

// study adds what the failure of a cluster needs with other seeds, and what its runs share.
func (r *Report) study(ctx context.Context, in *stored.Input, failing wire.Outcome, opt Options, runs *counter) (err error) {
	if opt.Runs == 0 && (isLong(r.Scenario) || !opt.Long) {
		r.Runs /= 2
	}
	var steps []int
	if opt.Long {
		runs.doing, runs.keeps = "continuing the run after each step", true
		if err := r.measureChances(ctx, in); err != nil {
			return err
		}
		runs.keeps, steps = false, r.worthRemoving()
	}
	runs.doing = "measuring what the failure needs"
	if r.Study, err = cause.MeasureSteps(ctx, in.Harness, r.Scenario, r.isFailure, r.seeds(failing), steps); err != nil {
		return err
	}
	runs.doing = "comparing failing and passing runs"
	if err := r.compare(ctx, runs, failing, runs.kept); err != nil {
		return err
	}
	if opt.Long {
		r.Summary = r.summarize()
	}
	return nil
}

func (r *Report) measureChances(ctx context.Context, in *stored.Input) (err error) {
	if in.Record == 0 {
		return nil
	}
	r.Events = repro.Size(in.Data, in.Description)
	if r.Events <= r.Runs && !in.IsScenario() {
		if r.Spare, err = in.Spare(ctx, in.Data, r.Key); err != nil {
			return err
		}
	}
	r.Chances, err = in.Chances(ctx, in.Data, r.Key, r.Runs)
	return err
}
