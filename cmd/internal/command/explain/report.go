package explain

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Report is one failing run, and what other runs say of it.
type Report struct {
	Test      string      // the fuzz function
	Key, Text string      // of the failure
	Check     string      // that it violates, or ""
	Facts     *wire.Facts // the facts of the failure, or nil

	Engine  engine.Engine
	Sources *source.Finder

	Unfinished *Unfinished // nil if all runs were made

	// Of a cluster, and in part of nodes:
	Diagnosis *experiment.Diagnosis // nil if the run has ended its executor, or if there was no time for it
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

	Events     int // the number of events of a schedule, or of steps of a scenario
	ShrunkFrom int // the steps of a scenario of nodes, if the report is about a shorter one; or 0
	Spare      int // events of a schedule that can be left out; -1 if that is not known

	// Shortens says that a long scenario is shrunk before it is explained.
	Shortens bool

	reseedsSteps   bool // the runs of Chances differ in the seeds of the later steps, and not in the steps
	failsOtherwise bool // without one of its events, the schedule has another failure

	Records  []wire.Record // of a run of a cluster or of nodes
	Timeline []string

	Details // only after [Report.AddDetails]
}

// HasLines reports whether the run has the timeline from which [Report.Lines] chooses. That of bytes or nodes is drawn as
// a whole, and a cluster that hangs has none.
func (r *Report) HasLines() bool {
	return r.Engine.Style().Timeline == engine.Lines && len(r.Records) > 0
}

// Options bound the work of [Of].
type Options struct {
	Runs int // the number of runs for each rate; 0 is [engine.Budget.Similar]

	// Long asks a cluster for the chances of its failure and for a study with other seeds, which take many runs.
	Long bool

	// AsWritten keeps a long scenario of nodes, which is otherwise shrunk first.
	AsWritten bool

	// ForPrograms also measures the chances of a failure of nodes. They say little, but are a field of [Record].
	ForPrograms bool

	// Time limits the runs, unless it is 0. The one run that shows the failure may go beyond it.
	Time time.Duration

	Progress func(doing string, runs int) // is called after each run
}

// ErrPasses is the error of [Of] for an input that does not fail.
var ErrPasses = errors.New("the input does not fail")

// Of explains the failure of an input. A scenario gets a seed with which it fails. If ctx or the time ends, the
// report has what is known by then, and there is no error.
func Of(ctx context.Context, in *stored.Input, opt Options) (*Report, error) {
	budget, stop := withLimit(ctx, opt.Time)
	defer stop()
	r := &Report{Test: in.Target.Name, Runs: cmp.Or(opt.Runs, in.Engine.Budget().Similar), Spare: -1, Engine: in.Engine}
	l, runner := lab.New(budget, in.Runner, r.isFailure), in.Runner
	l.Progress, l.Doing = opt.Progress, "looking for a seed that fails"
	in.Runner = counter{runner, l}
	defer func() { in.Runner = runner }()

	o, err := reproduce(ctx, budget, in)
	switch {
	case err != nil && budget.Err() != nil:
		return Unreproduced(budget, in.File)
	case err != nil:
		return nil, err
	case o.Ending == wire.OK:
		return nil, ErrPasses
	}
	if in.IsScenario() {
		r.Scenario = in.Scenario.Scenario
	}
	r.show(o)
	r.Sources = in.Target.Sources(context.WithoutCancel(ctx))
	return r, r.complete(budget, r.tasks(budget, in, o, opt, l))
}

// show makes a failing run that of the report.
func (r *Report) show(o wire.Outcome) {
	r.Key, r.Text, r.Check, r.Records, r.Timeline = o.Key, o.Text, o.Check, o.Records(), o.Timeline
	r.Facts = o.Facts
}

// reproduce makes the failing run of an input, with its timeline. The search for a seed ends with budget, and the
// input then still gets one run as it is.
func reproduce(ctx, budget context.Context, in *stored.Input) (wire.Outcome, error) {
	var seen wire.Outcome // it has no timeline
	var unseeded error
	switch {
	case in.IsScenario():
		seen, unseeded = in.Reseed(budget)
	case in.Draws && in.Engine.KeepsBytes():
		unseeded = in.Redraw(budget)
	default: // bytes stand for one run, so their scenario keeps its seed
		unseeded = in.UseScenario(budget)
	}
	if unseeded != nil && budget.Err() == nil {
		return seen, unseeded
	}
	o, err := in.Trace(ctx, in.Flat)
	if err != nil && ctx.Err() != nil && unseeded == nil && seen.Ending != wire.OK {
		return seen, nil
	}
	isExpected := o.Ending != wire.OK && (!in.IsScenario() || rules.Expected(in.Scenario.Scenario, o))
	if err == nil && !isExpected {
		return o, unseeded
	}
	return o, err
}

// tasks returns the work that explains a failing run. Cheap tasks come first, in case the time ends.
func (r *Report) tasks(budget context.Context, in *stored.Input, failing wire.Outcome, opt Options, l *lab.Lab) (all []task) {
	if failing.Ending == wire.Hang { // each other run would take as long as the timeout
		return nil
	}
	continuing := "continuing the run after each " + r.Unit()
	tasks := map[engine.Inquiry]task{
		engine.ContinueEvents: {continuing, func() error { return r.measureEvents(budget, in) }},
		engine.ContinueSteps:  {continuing, func() error { return r.measureSteps(l) }},
		engine.Shorten:        {"shrinking the scenario", func() error { return r.shorten(budget, in, failing, l) }},
		engine.FollowValues:   {"following the values", func() error { return r.follow(budget, in, failing) }},
		engine.FindCause:      {"looking for the cause", func() error { return r.findCause(l, failing) }},
		engine.StudySeeds:     {"measuring the rates with other seeds", func() error { return r.study(l, failing, opt) }},
	}
	inquiries := r.Engine.Inquiries(engine.Case{
		Outcome: failing, HasEvents: in.Record > 0, HasScenario: r.Scenario != nil,
		AsWritten: opt.AsWritten, ForPrograms: opt.ForPrograms, Long: opt.Long,
	})
	r.Shortens = slices.Contains(inquiries, engine.Shorten)
	for _, inquiry := range inquiries {
		t := tasks[inquiry]
		all = append(all, task{t.doing, func() error {
			l.Doing = t.doing
			return t.do()
		}})
	}
	return all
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

// findCause adds what experiments say of the failure of a cluster or of nodes.
func (r *Report) findCause(l *lab.Lab, failing wire.Outcome) (err error) {
	r.Diagnosis, err = engines.For(r.Scenario).Diagnose(l, r.Scenario, experiment.WithSuspects)
	if err != nil {
		return err
	}
	r.takeSuspects(failing.Played)
	if r.Diagnosis.Unfinished {
		return partlyDone(r.Diagnosis.Untried)
	}
	return nil
}

// measureSteps adds the chances of a scenario, if it has steps.
func (r *Report) measureSteps(l *lab.Lab) error {
	l.Doing, r.Events = "continuing the run after each step", len(r.Scenario.Steps)
	chances := repro.StepChances(l, r.Scenario, r.Runs)
	if l.Err() == nil && r.Events > 0 {
		r.Chances, r.reseedsSteps = chances, true
	}
	return l.Err()
}

// measureEvents adds the chances of an input that has events or steps.
func (r *Report) measureEvents(ctx context.Context, in *stored.Input) error {
	input := in.Flat
	r.Events = in.Size(input)
	if r.Events <= r.Runs {
		spare, other, err := in.Spare(ctx, input, r.Key)
		if err != nil {
			return err
		}
		r.Spare = spare
		r.failsOtherwise = other > 0
	}
	chances, err := in.Chances(ctx, input, r.Key, r.Runs)
	if err != nil {
		return err
	}
	r.Chances = chances
	return nil
}
