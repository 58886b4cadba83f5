package explain

import (
	"cmp"
	"context"
	"errors"
	"iter"

	"github.com/ijongo/ijongo/internal/base/source"
	"github.com/ijongo/ijongo/internal/command/stored"
	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/internal/failure/explain/life"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Report is one failing run, and what other runs say of it.
type Report struct {
	Test      string      // the fuzz function
	Key, Text string      // of the failure
	Check     string      // that it violates, or ""
	Facts     *wire.Facts // the facts of the failure, or nil

	Sources *source.Finder

	// Of a cluster:
	Cluster   bool
	Diagnosis *experiment.Diagnosis // nil if the run has ended its executor
	Scenario  *scenario.Scenario    // that makes the failing run; nodes have one too
	Summary   []string              // sentences on what the failure needs with other seeds, and on the main suspect
	Study     *cause.Study          // nil if none was made

	Shared           []trait.Shared // what failing runs have and the nearest passing ones lack, in order of time
	Failing, Passing int            // runs that were compared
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

	Progress func(doing string, runs int) // is called after each run
}

// ErrPasses is the error of [Of] for an input that does not fail.
var ErrPasses = errors.New("the input does not fail")

// Of explains the failure of an input. A scenario gets a seed with which it fails.
func Of(ctx context.Context, in *stored.Input, opt Options) (*Report, error) {
	r := &Report{Test: in.Target.Name, Runs: cmp.Or(opt.Runs, repro.Others(in.Description)), Spare: -1, Cluster: in.IsCluster()}
	l, runner := lab.New(ctx, in.Runner, r.isFailure), in.Runner
	l.Progress, l.Doing = opt.Progress, "looking for a seed that fails"
	in.Runner = counter{runner, l}
	defer func() { in.Runner = runner }()
	var err error
	if in.IsScenario() {
		_, err = in.Reseed(ctx)
	} else if in.Draws && !in.IsNodes() {
		err = in.Redraw(ctx)
	} else { // bytes stand for one run, so their scenario keeps its seed
		err = in.UseScenario(ctx)
	}
	if err != nil {
		return nil, err
	}
	if in.IsScenario() {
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
	r.Facts, r.Sources = o.Facts, in.Target.Sources(ctx)
	switch {
	case o.Fault == wire.Hang: // each other run would take as long as the timeout
	case !r.Cluster:
		l.Doing = "continuing the run after each " + r.Unit()
		err = r.measureEvents(ctx, in)
	case repro.Fatal(o.Fault):
		r.measureSteps(l)
	default:
		err = r.findCause(ctx, in, o, opt, l)
	}
	return r, cmp.Or(err, l.Err())
}

// A counter adds the runs that are not made in a lab to its count, so that they show progress too.
type counter struct {
	repro.Runner
	lab *lab.Lab
}

func (c counter) Each(ctx context.Context, inputs iter.Seq[[]byte], trace bool) iter.Seq2[wire.Outcome, error] {
	return c.Runner.Each(ctx, func(yield func([]byte) bool) {
		inputs(func(input []byte) bool {
			c.lab.Count()
			return yield(input)
		})
	}, trace)
}

// findCause adds what experiments say of the failure of a cluster. A study follows if it is asked for.
func (r *Report) findCause(ctx context.Context, in *stored.Input, failing wire.Outcome, opt Options, l *lab.Lab) (err error) {
	r.Diagnosis, err = experiment.Diagnose(l, r.Scenario, experiment.WithSuspects)
	if err != nil {
		return err
	}
	r.takeSuspects(failing.Played)
	if opt.Long {
		if err := r.study(l, failing, opt); err != nil {
			return err
		}
	}
	return r.follow(ctx, in, failing)
}

// measureSteps adds the chances of a scenario.
func (r *Report) measureSteps(l *lab.Lab) {
	l.Doing, r.Events = "continuing the run after each step", len(r.Scenario.Steps)
	r.Chances = repro.StepChances(l, r.Scenario, r.Runs)
}

// measureEvents adds the chances of a library's input, if it has events or steps.
func (r *Report) measureEvents(ctx context.Context, in *stored.Input) (err error) {
	if in.Record == 0 {
		return nil
	}
	r.Events = repro.Size(in.Data, in.Description)
	if r.Events <= r.Runs {
		if r.Spare, err = in.Spare(ctx, in.Data, r.Key); err != nil {
			return err
		}
	}
	r.Chances, err = in.Chances(ctx, in.Data, r.Key, r.Runs)
	return err
}
