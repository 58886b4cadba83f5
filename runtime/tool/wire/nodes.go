//go:build go1.27

package wire

import (
	"bytes"
	"fmt"
	"time"
)

// DraftMark begins a draft: the binary form in which a run of nodes writes its steps to [Shared] while it draws them. A
// [Request] with Read converts a draft to a scenario. Only the same binary can do so, so a draft is never stored.
const DraftMark = "\x00ijongo draft\x00"

// IsDraft reports whether an input begins with DraftMark.
func IsDraft(input []byte) bool { return bytes.HasPrefix(input, []byte(DraftMark)) }

// NodesMechanisms are the parts of the search of nodes that [Config].Without can name.
var NodesMechanisms = []string{"rare", "chains", "accepted", "favorites",
	"climbs", "restarts", "edits", "variations", "repetitions", "parts", "learning", "margins",
	"stragglers", "delays", "shortcuts"}

// NoFeedback, as the only channel in [Config].Feedback, selects random bytes for a harness of nodes. Without any
// channel, the search draws the runs of such a harness step by step.
const NoFeedback = "none"

// A NodesAccount is what the runs of a harness of nodes have done, beside their faults and checks.
type NodesAccount struct {
	Decisions uint64         // slots and keys that got a value
	Messages  uint64         // that have arrived
	Away      uint64         `json:",omitempty"` // runs that have recovered while some nodes stayed away
	Requests  []RequestCount `json:",omitempty"`
	Alone     uint64         `json:",omitempty"` // runs with a single node, which needs no messages

	LongestTimer time.Duration `json:",omitempty" sum:"max"` // that a node has set
	Full         uint64        `json:",omitempty"`           // runs whose steps ended early, because they held much memory
	Spared       uint64        `json:",omitempty"`           // runs in which Tolerated has kept a node without files from crashing
	Abandoned    uint64        `json:",omitempty"`           // runs that the search has ended, because they had missed their suspicion
	Mild         uint64        `json:",omitempty"`           // runs with only a few brief faults, if the harness asks for that
	Streamed     uint64        `json:",omitempty"`           // bytes that checked streams have read
	Watched      bool          `json:",omitempty"`           // the race detector has seen code outside the harness

	// Of a harness with liars:
	Faulty      uint64       `json:",omitempty"` // runs with a faulty node
	Twins       uint64       `json:",omitempty"` // those among them with twins
	Breakdowns  uint64       `json:",omitempty"` // panics and hangs of faulty nodes
	Fields      []FieldCount `json:",omitempty"` // of the messages that faulty nodes send or receive
	HasDecoded  bool         `json:",omitempty"` // the harness has decoded a message
	DecodeError string       `json:",omitempty"` // one of its errors in that
	MoreFields  bool         `json:",omitempty"` // the messages have too many fields, so the others are not changed
}

// A FieldCount counts the lies about a field of a kind of message.
type FieldCount struct {
	Name              string `sum:"key"` // such as "Commit.Votes[].Round"
	Changed, Accepted uint64 // messages
	Refused           uint64 `json:",omitempty"` // messages that the harness has said the wire cannot carry
	MayChange         bool   `json:",omitempty"` // the field does not name the sender, or the harness allows lies about that
}

// FaultyNode is the Name of the [NodeAction] that says that a node is faulty.
const FaultyNode = "faulty"

// StagePassed is the Name of the record that says that a node or a machine has passed a stage of a suspicion.
const StagePassed = "stage"

// IsStage reports whether a record is about a stage.
func (r Record) IsStage() bool {
	return r.Name == StagePassed && (r.Kind == NodeAction || r.Kind == Annotation)
}

// Stages says how many stages of a suspicion a run has passed. It converts to the type of package scenario.
type Stages struct {
	Suspicion  string
	Passed, Of int
}

// A RequestCount counts the calls of an operation of nodes. Many operations need no response.
type RequestCount struct {
	Name                       string `sum:"key"`
	Called, Answered, Rejected uint64
	Taken                      uint64 `json:",omitempty"` // calls that have returned without a response, on a node that ran to the end
}

// A Deed is something that nodes have done in a run, once or often.
type Deed struct {
	Kind DeedKind
	Edge int    `json:",omitempty"` // the number of its counter
	Name string `json:",omitempty"` // of the messages that arrive, or of the place of a wait

	// Stack has the calls of a wait. The command adds the place of an edge, and its kind as Name.
	Stack []Frame `json:",omitempty"`

	First, Last Instant
	Times       int // the number of tasks in which it was done
}

// A Waiter is the goroutines of a node that are blocked in the same calls.
type Waiter struct {
	Stack    []Frame
	IsStuck  bool `json:",omitempty"` // one has waited there for half the time to recover
	IsLeaked bool `json:",omitempty"` // the function of c.Stops has returned
}

// A DeedKind says what a Deed is.
type DeedKind string

// The kinds of deed.
const (
	DeedEdge    DeedKind = "edge"    // a node takes an edge of the control flow
	DeedArrival DeedKind = "arrival" // it gets a message
	DeedWait    DeedKind = "wait"    // a goroutine is blocked at the end of the recovery
)

// An Instant is one task of a node, such as the work for a message or a timer.
type Instant struct {
	Task    int // counts the tasks of all nodes
	At      time.Duration
	Machine string
}

// StepMark follows the number of a step in the timeline of nodes, as in "   3 > deliver a to b". The cue of a step
// has a line of its own, with the same number.
const StepMark = " > "

// LogMark comes before the user's text in a timeline or a diagram, so that no reader takes it for an event.
const LogMark = "log: "

// Recovery follows StepMark in the timeline, in place of a step, where a phase of the recovery begins.
const Recovery = "recovery"

// The kinds of record in the timeline of nodes. It also has the kinds [Annotation] and [Violation], without a Machine.
const (
	StepCue          RecordKind = "cue"       // the cue of Step begins, and the nodes run until it comes
	StepAction       RecordKind = "action"    // Step takes its action
	RecoveryPhase    RecordKind = "recovery"  // a phase of the recovery begins; Step is the number of steps
	FaultExpired     RecordKind = "expired"   // a fault of links has lasted for its time
	TriggerReached   RecordKind = "reached"   // Machine reaches the state for which a trigger waits
	NodeAction       RecordKind = "node"      // Machine does something else, such as starting or deciding
	NodeState        RecordKind = "state"     // the String method of Machine has a new result
	MessageArrived   RecordKind = "arrived"   // a message from Machine arrives at To
	MessageLost      RecordKind = "lost"      // it is lost
	MessageDisturbed RecordKind = "disturbed" // it is postponed, reordered or duplicated, as Name says
	MessageFalsified RecordKind = "falsified" // the same for a lie; Step is only a number that differs between lies
	LoggedLine       RecordKind = "logged"    // a line that the harness or the library has passed to ijon.Logf
)

// nodesRow returns a record of nodes as a row of a timeline, and reports whether it is of such a kind.
func (r Record) nodesRow() (string, bool) {
	const indent = "       "
	message := func() string { return r.Machine + "->" + r.To + " " + r.Text }
	switch r.Kind {
	case StepCue, StepAction, RecoveryPhase:
		return fmt.Sprintf("%4d%s%s", r.Step, StepMark, r.Text), true
	case FaultExpired:
		return indent + r.Text, true
	case TriggerReached, NodeAction:
		return indent + "node " + r.Machine + " " + r.Text, true
	case NodeState:
		return indent + "node " + r.Machine + ": " + r.Text, true
	case MessageArrived:
		return indent + message(), true
	case MessageLost:
		return indent + "lost " + message(), true
	case MessageDisturbed, MessageFalsified:
		return indent + r.Name + " " + message(), true
	case LoggedLine:
		return indent + LogMark + r.Text, true
	case Violation:
		return "violated: " + r.Text, r.Machine == ""
	}
	return r.Text, r.Kind == Annotation && r.Machine == ""
}
