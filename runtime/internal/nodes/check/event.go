//go:build go1.27

package check

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// An Event is something that has happened in a run. Its kind says which other fields are set.
type Event struct {
	Kind Kind
	At   time.Duration // on the network's clock; Observe sets it
	Node int
	By   Process // the process of Node, if the event is one of its calls

	Peers  course.Set
	Lasted time.Duration

	Request uint64 // its ID, which counts from 1
	Op      int    // an index into the operations
	IsBusy  bool   // the node is in the middle of other work

	Slot       uint64
	Name       string
	Key, Value any
	Record     int // the ID of the event in the timeline, or 0

	End  *End
	Data []byte
	N    int
	Err  error
	Ends []error

	// The history adds these to Decided.
	statement statement
	isFirst   bool // no node has decided the slot before
}

// A Kind is a kind of event. The kinds are bits, so that they form sets.
type Kind uint32

// The kinds of event. Faulty nodes make no calls that state anything.
const (
	Started    Kind = 1 << iota // a process of Node begins
	Serving                     // its c.Start has returned
	Exited                      // it calls Exit, and so is about to crash
	Crashed                     // it has ended
	AllStarted                  // each node has had its first start
	Worked                      // Node has handled a message, a request or a timer
	Ended                       // the run is over, with or without a recovery

	Heard      // Node gets something from Peers, or time passes in which nobody can tell
	Sent       // Node sends a message, in a period; Name is that of the message, if the period asks for names
	Period     // a period begins in which the nodes ought to be quiet
	TimePassed // the time Lasted has passed for the network and all nodes, and no node has acted on that yet

	Proposed // Value may be decided
	Decided  // Node gives Slot the Value
	Restored // Node has the effect of all decisions up to Slot
	Agreed   // Node says that the Name of Key is Value

	Requested // Node gets a Request for Op
	Returned  // the function of that operation has returned
	Answered  // Node answers Request as of Slot
	Wrote     // it answers that Request has written the register Name
	Read      // it answers that the register Name has the value Slot, which is the ID of a write or 0
	Rejected  // it rejects Request

	GaveUp // the library has given up with Err; Name says what it does, such as "gives up"

	WriteBegan      // a Write of Data to End
	WriteEnded      // has returned N and Err
	ReadEnded       // a Read of End has returned Data and Err
	CloseBegan      // a Close of End
	CloseWriteBegan // or of its output alone
	CloseEnded      // the first of these has returned Err
	StreamEnded     // the input of End has ended with Err; only the check of streams makes this event
	HungUp          // Node closes its session with Peers, whose streams have to end with one of Ends
	Broken          // what Node has written to Peers may be lost, as after a reset
)

// A Process is the life of a node from a start to a crash.
type Process interface {
	ID() int
	IsFaulty() bool
	HasEnded() bool
	// Attends returns how many bytes it has read from its connections to a peer, and whether it still uses one.
	Attends(peer int) (read int, ok bool)
}

// A Poll asks the checks of liveness whether they are true now.
type Poll struct {
	Stage    Stage
	Present  course.Set // the nodes that take part in this phase of the recovery
	Members  course.Set // the honest ones among them that belong to the cluster
	SomeAway bool       // Present lacks a node
	Passed   []Part     // that have ended in a known failure in this phase

	// These fields are for the stage Work. They separate earlier work from the new work that is demanded.
	Demands      *Demands
	FirstNewSlot uint64 // each member has to decide this slot or a later slot
	OldDecisions int    // the number of earlier decisions, all of which each member has to know
	OldRequests  int    // the number of earlier requests, whose answers do not count

	// HadSubject is set by a check of the stage FinalState that has had something to judge.
	HadSubject bool
}

// A Stage is a part of the recovery.
type Stage uint8

// The stages, in their order.
const (
	Work       Stage = 1 + iota // the recovery makes requests
	FinalState                  // the requests have ended
	Idle                        // a period has ended
)

// HasPassed reports whether a part of a check has ended in a known failure, so that nobody waits for it any longer.
func (p *Poll) HasPassed(check string, part int) bool {
	return slices.Contains(p.Passed, Part{check, part})
}

// A Part is a check, or the part of it that is about one operation, stream, node or condition.
type Part struct {
	Check string
	Index int
}

// A Stall is a check of liveness that is not true yet. Most stalls end by themselves, so its message is made later.
type Stall struct {
	Part
	State string // tells the failures of one check apart
	Why   func() string

	NeedsAll bool // a node that is not up is a better explanation than Why
	IsSlow   bool // the protocol may only need more time
}

// A Failure is a check that is violated.
type Failure struct {
	Check, State string // the state tells the failures of one check apart, and may be empty
	Text         string

	By         Process // in whose call it has been noticed, if that call must not return; or nil
	Own, Rival int     // the records of two statements that contradict each other, or 0
}
