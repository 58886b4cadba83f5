//go:build go1.27

package wire

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Chronicle says in which order one run of nodes or of a cluster has reached its annotations, has had its faults, and
// has made its checks. Package funnel derives from it what the run shows about a goal.
type Chronicle struct {
	Kinds  []FaultKind
	Faults []PastFault  // in the order of their steps
	Checks []PastCheck  // each once
	Bins   []FirstHit   // in the order of their moments
	Visits []FirstVisit // of the annotations that have left a value or a record

	Waived bool   // the harness has excused the run from some checks, and nothing else has kept it from passing
	IsCut  bool   // the search has ended it before its recovery
	Cost   uint64 // in a unit of the engine
}

// A Moment is a point in a run.
type Moment struct {
	Order int64 // rises during the run, also while no time passes
	Time  time.Duration
	Step  int    // the index of the latest step that has begun, or -1
	Known int    // how many known failures the run has gone past
	Way   uint64 `json:",string"` // a hash of the run so far
}

// A FaultKind is a verb of scenarios that begins a fault, or [Lie].
type FaultKind struct {
	Name   string
	Needed bool          // a search has to try it; the others are variants of a needed kind, or are not allowed
	Limit  time.Duration // how long it may last, if a search has to try that too

	IsAbsence bool // it keeps a node down, paused or cut off
}

// Lie is the name of the one FaultKind that stands for all lies.
const Lie = "lie"

// A PastFault is a step that has injected a fault.
type PastFault struct {
	Kind     int // an index of Chronicle.Kinds
	Began    Moment
	Until    time.Duration // Began.Time if it has no duration
	LastStep int           // the index of the last step during which it was in force
	Idle     bool          // it has had no effect
	IsAtEnd  bool          // the run had no room for it to last longer
}

// A PastCheck is a check that a run has made, or was to make.
type PastCheck struct {
	Name string
	Role CheckRole

	// These are values of Moment.Order.
	Made   int64 // when it has last begun to look at the system, or 0 if it never has
	Closed int64 // it cannot see the harm of what happens from then on; 0 if that is never so
}

// A CheckRole says in which runs a check applies.
type CheckRole uint8

// The roles.
const (
	Ongoing    CheckRole = iota // whenever there is something to judge
	Final                       // at the end of each run that is not excused
	Occasional                  // in a situation of its own, such as a hang-up
)

// A FirstHit is that of a bin in a run.
type FirstHit struct {
	Bin uint32
	At  Moment
}

// A FirstVisit is when an annotation has left a value or a record.
type FirstVisit struct {
	ID probe.ID
	At Moment
}
