package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Engine has all that the command does differently for bytes, nodes and clusters. It has no state.
type Engine interface {
	Inputs
	Failures
	Searches
	Reports

	Budget() Budget

	// Refuse returns an error that says what to write instead, if a harness with a name cannot be put to a use.
	Refuse(u Use, harness string) error
}

// Inputs says how an engine stores its runs, and where it makes them.
type Inputs interface {
	// HasScenarios reports whether a run can be written as a scenario.
	HasScenarios() bool

	// KeepsBytes reports whether a byte input keeps its meaning when the harness gains an operation. If not, it becomes a
	// scenario before anything is stored.
	KeepsBytes() bool

	// RunsInWorker reports whether a run is a call of the fuzz function, as in plain go test. Otherwise it has processes of
	// its own, and repeats exactly.
	RunsInWorker() bool

	// Calm returns the inputs of a harness that inject no fault.
	Calm(*wire.Description) [][]byte

	// WarmUp returns the inputs that a harness has to run before it has written all its files to testdata.
	WarmUp(committed [][]byte) [][]byte
}

// Failures has the work on one failing input.
type Failures interface {
	// Shrink returns a smaller input with the failure of a lab. If the engine has scenarios, the input is one, and Shrink
	// may change it. When the context ends, Shrink returns its error and the best result so far.
	Shrink(context.Context, repro.Harness, *lab.Lab, repro.Input, shrink.Goal) (shrink.Result, error)

	// Trace runs an input, and returns its outcome with the timeline.
	Trace(context.Context, repro.Harness, repro.Input) (wire.Outcome, error)

	// RunsToPass returns how many similar inputs have to pass, after a failure has come at some rate. The probability of
	// calling it fixed while it is as frequent as before is then below miss.
	RunsToPass(before lab.Rate, miss float64) int

	// Inquiries returns the work that explains a failure. Cheap work comes first, in case the time ends.
	Inquiries(Case) []Inquiry

	// Scenarios returns the work on failures that are scenarios, or nil unless [Inputs.HasScenarios].
	Scenarios() Scenarios
}

// Scenarios has the work on one scenario.
type Scenarios interface {
	cause.Finder

	// Diagnose makes experiments on a scenario that fails with its own seed. If the budget of the lab ends, the result has
	// what is known by then, and there is no error.
	Diagnose(*lab.Lab, *scenario.Scenario, experiment.Depth) (*experiment.Diagnosis, error)

	// Judge makes the run of a scenario, and about n runs with other seeds or slightly changed steps, until one fails as
	// expected.
	Judge(ctx context.Context, h repro.Harness, s *scenario.Scenario, n int) (*rules.Verdict, error)

	// Expectation returns the line "expect" for a failure with a key.
	Expectation(key string) string

	// Stamp writes into a scenario what it takes from the harness, as a run has reported it.
	Stamp(*scenario.Scenario, *wire.Played)

	// Record writes into a scenario what its steps have achieved in a failing run.
	Record(*scenario.Scenario, *wire.Played)

	// MarkStages writes into a scenario how far its run gets along a suspicion, if a replay can check that.
	MarkStages(*scenario.Scenario, scenario.Stages)

	// WithoutUntaken returns a drawn scenario without the triggers that have not come. It returns nil if it has nothing to
	// remove.
	WithoutUntaken(context.Context, repro.Runner, repro.Input) (*scenario.Scenario, error)

	// AtTimes returns a scenario whose steps come at the times at which some of their triggers have come, or nil if that
	// makes no other run.
	AtTimes(ctx context.Context, r repro.Runner, in repro.Input, which func(*scenario.Trigger) bool) (*scenario.Scenario, error)

	// IsJudged reports whether the checks have judged a run that passes.
	IsJudged(wire.Outcome) bool

	// Words returns what messages say of such scenarios.
	Words() ScenarioWords
}

// A Use is something that not every engine can do with a harness.
type Use int

const (
	SearchNear   Use = iota // the flag -near
	KnowScenario            // a scenario for the flag -known
	SaveGoal                // the scenarios of a goal
	Debug                   // the flag -debug
	MeasureTimes            // ijongo init -measure
)
