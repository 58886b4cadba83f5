//go:build go1.27

package wire

import "slices"

// ForbiddenCheck is the check that fails when a machine prints a line that the harness has forbidden.
const ForbiddenCheck = "no machine prints a forbidden line"

// The stock checks of nodes that the command treats specially. Scenarios expect these names, so they cannot change.
const (
	SameDecisionCheck = "all nodes decide the same"
	DurableCheck      = "no decision is lost"
	ProgressCheck     = "every member makes progress"
	AnsweredCheck     = "requests are answered"
	ConvergedCheck    = "all replicas converge"
	ReturnedCheck     = "every call returns"                 // its state is the operation
	StoppedCheck      = "a stopped node leaves no goroutine" // its state is a function in which one waits
)

// AgreeCheck is the check that fails when nodes pass different values to Env.Agree.
const AgreeCheck = "all nodes agree"

// The checks that fail when a node is stuck in one event. Their state is the function at fault.
const (
	NodeDeadlockCheck = "no node is deadlocked"
	NodeHangCheck     = "no node hangs"
)

// Facts are what a run knows of its failure, beside the check. Reports use them, and never read the failure's
// text: that is what patterns and the expect lines of scenarios match, so its words cannot change.
type Facts struct {
	Lead string `json:",omitempty"` // the beginning of the text, as far as it only repeats the key or Panicked

	Machine   string  `json:",omitempty"` // the machine that has ended, or has printed Line
	Exited    bool    `json:",omitempty"`
	Panicked  bool    `json:",omitempty"` // the machine has ended by a panic or a fatal error
	Ready     bool    `json:",omitempty"` // its process had printed all that the harness waits for, which is not nothing
	Awaited   string  `json:",omitempty"` // the text that it had yet to print to be ready
	Main      []Frame `json:",omitempty"` // the stack of its main function, if another goroutine has ended the process
	Line      string  `json:",omitempty"` // the forbidden line
	Forbidden string  `json:",omitempty"` // the text that it must not contain
	Recovered bool    `json:",omitempty"` // that line is about a panic, whose stack the text has

	Annotation bool `json:",omitempty"` // an annotation is violated; only a run with a timeline has its values
	Unanswered bool `json:",omitempty"` // a final read of a workload has got an error or no answer
	Missing    bool `json:",omitempty"` // a read lacks a value whose write was acknowledged

	Stalled    bool     `json:",omitempty"` // something has not happened in time, or a client is stuck
	Chained    bool     `json:",omitempty"` // the text says who waits for whom, from its second line on
	Deadlocked []string `json:",omitempty"` // the machines whose requests wait for each other in a cycle

	Repeating []string `json:",omitempty"` // in a stall of nodes: the kinds of message that arrive until the end, sorted
}

// StallsLike reports whether the same messages repeat in two failures, as far as their facts are known. Stalls of nodes
// have few checks and few messages, and that tells most of them apart.
func (f *Facts) StallsLike(other *Facts) bool {
	return f == nil || other == nil || slices.Equal(f.Repeating, other.Repeating)
}
