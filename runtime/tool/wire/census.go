//go:build go1.27

package wire

// The kinds of record by which censuses are compared. None of them is a visit that a census counts.
const (
	// Reached is the first visit of a site by the process of Machine since Step steps had acted: that
	// of the function Name after the statement Text, at Pos. Step moves on with each step of a scenario
	// of up to CensusSteps. In a longer one it does so only with the first that is no wait.
	Reached RecordKind = "reached"

	// Logged is the line Text, the first with the key Name that the process of Machine has printed since
	// Step steps had acted. A key is a line without its data.
	Logged RecordKind = "logged"

	// LastSite and LastCall are like Reached and Called. They are the last of Machine before Step
	// acted on it, or if that is -1, before it ended.
	LastSite RecordKind = "last site"
	LastCall RecordKind = "last call"

	Interrupted RecordKind = "interrupted" // a goroutine had Stack when Machine crashed, if that has a process of its own
	Ended       RecordKind = "ended"       // the process of Machine has; Name is "exit" if it has exited
	Restarted   RecordKind = "restarted"   // Machine has a new one
	Recovering  RecordKind = "recovering"  // the faults are over
	Checking    RecordKind = "checking"    // an attempt of the final check Name begins
	Checked     RecordKind = "checked"     // it has returned
)

// CensusSteps bounds the steps after each of which a census records sites again.
const CensusSteps = 8

// A Frame is a call in a stack.
type Frame struct {
	Func string // as a stack trace names it
	Pos  string // file:line, relative to the main module or after MODULE@VERSION
}

// StackOf returns the calls of a record outside the standard library, innermost first, or nil.
func (p *Played) StackOf(r Record) []Frame {
	if r.Stack < 1 || r.Stack > len(p.Stacks) {
		return nil
	}
	return p.Stacks[r.Stack-1]
}
