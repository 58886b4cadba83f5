package engine

import "github.com/ijongo/ijongo/runtime/tool/wire"

// A Case is a failure that ijongo explain is asked about. Its run has not timed out.
type Case struct {
	wire.Outcome
	HasEvents   bool // its input is a list of events or steps
	HasScenario bool

	// The flags:
	AsWritten, ForPrograms, Long bool
}

// An Inquiry is a part of the work that explains a failure.
type Inquiry int

const (
	ContinueEvents Inquiry = iota // measures how often random continuations fail after each event
	ContinueSteps                 // measures how often the run fails if the steps after each one have other seeds
	Shorten                       // shrinks a long scenario
	FollowValues                  // finds what has become of the values that a check misses
	FindCause                     // makes the experiments of [Scenarios.Diagnose]
	StudySeeds                    // measures the rate with other seeds, without each step
)
