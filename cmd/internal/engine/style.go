package engine

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Reports says how the failures and searches of an engine are shown.
type Reports interface {
	Style() Style

	// Headline says in one line what has gone wrong.
	Headline(wire.Outcome) string

	// Title is the headline where nothing else says that it is bad news.
	Title(wire.Outcome) string

	// Message returns the text of a failure.
	Message(wire.Outcome) string

	// WithoutTitle removes from a text of a failure with a key what its title says.
	WithoutTitle(key, text string) string

	// Abridge shortens the stacks in a text of a failure.
	Abridge(o wire.Outcome, text string) string

	// MostWaits returns how many lines on who waits for whom are worth their room, at a level of detail.
	MostWaits(detail int) int
}

// A Style lists the sections of each report, in order. Package report prints them.
type Style struct {
	Failure []Section // when a search has found one
	Finding []Section // the same, in the live view and on the coverage page

	// Of ijongo explain:
	Screen      []Section // what has to fit on one screen
	BelowScreen []Section // what follows it, and is never folded
	BugReport   []Section // the title, and what introduces the failure

	Summary  []Section // the parts of the summary and the status of a search that only some engines have, in any order
	Timeline Timeline

	Tool    string // what ijongo is to the reader of a bug report, such as "a fuzzer"
	Counted string // what the status counts beside runs

	NotCounted string // why the summary may have no coverage
	RunMore    string // begins the advice on a function that never ran
}

// A Timeline says how a run is shown.
type Timeline int

const (
	Diagram Timeline = iota // it is short enough to be drawn as a whole
	Lines                   // it has thousands of lines, from which a report chooses
)

// A Section is a part of a report.
type Section int

// The sections on a failure.
const (
	Text         Section = iota // its message, as it is
	InputMessage                // its message without the title, and with the source of its position
	Stacks                      // its message with short stacks
	Doubts                      // why it may come from the harness
	Events                      // the diagram of its run
	Run                         // the whole diagram, with the scenario
	Steps                       // the last steps that act
	Triggers                    // the steps that wait for a state
	Settings
	Waits   // who waits for whom
	Repeats // the messages that repeat in a stall
	Cause   // what experiments have confirmed; a search makes them only if its report has this section
	ShortCause
	Needs    // the faults that it needs
	Value    // what has become of a value that a check misses
	Suspects // the code that only failing runs reach
	Branches // the same, as the branches that they take
	Conclusion
	Flaky
	Remarks

	InputSize        // the length of a byte input
	InputCommands    // its file, and how to go on with it
	TestCommands     // the file of a scenario that plain go test runs, and how to go on with it
	ScenarioCommands // the same for a scenario that only ijongo runs

	TestTitle      // a title with the name of the fuzz function
	SymptomTitle   // a title with the symptom, and the function of the cause
	FailureHeading // a heading above the message
)

// The sections on a search.
const (
	Channels   Section = iota + FailureHeading + 1 // the cells, arms and muted annotations of the feedback
	Readings                                       // what each annotation has seen
	BinCount                                       // how many bins are covered, in place of the crosses
	KeptInputs                                     // when the corpus has last grown
	OwnChecks                                      // that the harness has checks which ijongo cannot count
	States                                         // where faults were injected, and the records of each annotation
	Injections                                     // only where faults were injected, and what that has cost
)

// Shows reports whether the report of a failure, or the summary of a search, has a section.
func (s Style) Shows(section Section) bool {
	return slices.Contains(s.Failure, section) || slices.Contains(s.Summary, section)
}

// ScenarioWords are what messages say of the scenarios of an engine.
type ScenarioWords struct {
	Harness string // as in "FuzzKV is no simulated cluster"
	Call    string // by which a fuzz function chooses the engine

	Injection string // an action at a state

	// The constants for c.Faults that allow each kind of event.
	Crash, PowerCut, Partition string

	FaultLimits string // advice on what else may keep a fault away; it ends with a comma and a space

	// What to do about a trigger that no longer comes, in a scenario without and with the records of a failure.
	TriggerGone, PlaceGone string

	EmptyRunDiffers string // a further reason why a run without steps may differ from the recorded one

	// CountsCompleteRuns says that a pass always states how many runs have taken all steps. Otherwise it does so only if
	// some step waits for a state.
	CountsCompleteRuns bool
}
