//go:build go1.27

package wire

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// An Experiment asks a simulated cluster for a run in which one thing is changed that a scenario has no words
// for. Until that change, the run equals that of any other experiment with the same window. The zero value
// changes nothing.
type Experiment struct {
	Trail bool `json:",omitempty"` // answer the points of the run

	// The window. The other fields say what happens in it.
	Machine     string        `json:",omitempty"`
	From, Until time.Duration `json:",omitempty"`

	// Sites makes the statements that Machine runs in the window points, too.
	Sites bool `json:",omitempty"`

	// If Point is not 0, Step acts on Machine when that has reached the point with this number, and not at
	// its cue. The run ends at Until if the point has not come by then. It is the machine of the step's trigger.
	Step, Point int    `json:",omitempty"`
	It          string `json:",omitempty"`

	// The system calls of all machines in the window are spared some faults, unless the hash of their stack is
	// among the first MaxExceptions of Except.
	Spare  Spare    `json:",omitempty"`
	Except []uint32 `json:",omitempty"`

	// Selective spares all calls the faults of links and disks by Step and by the steps in Also, apart from the calls
	// that begin in the window. If Machine is set, these have to be from that machine and from a stack in Except.
	// The faults also meet each call whose Point.Began is among the first MaxExceptions of Chosen.
	Selective bool            `json:",omitempty"`
	Also      []int           `json:",omitempty"`
	Chosen    []time.Duration `json:",omitempty"`

	// If runs share a process, a Selective run is the first of its process. With Warm it follows a plain run.
	Warm bool `json:",omitempty"`

	// Delayed is a goroutine of Machine. Once it reaches a point or a system call in the window, it sleeps until the
	// window ends.
	Delayed uint32 `json:",omitempty"`

	// Salt changes all that is random from Step on, except what its power cut loses. With SaltAt it does so only
	// from that later instant on.
	Salt   uint64        `json:",omitempty"`
	SaltAt time.Duration `json:",omitempty"`

	// A harness of nodes knows only these fields:
	//   - Trail answers its sends, writes and syncs, the marks of steps, and the messages that steps meet. The kind of
	//     such a point is the verb of what happens to the message.
	//   - Sites answers Played.Deeds and Played.Waiters.
	//   - With Point, the crash of Step comes before that call of Machine, or with AfterWork when the node has
	//     finished the work in which it makes the call.
	//   - With Selective, the fault of Step meets only the messages with the names in Messages, or with OtherMessages
	//     all others.
	//   - With SyncAfter, all disks are synced once the nodes have made so many writes together.
	//   - No goroutine is preempted in the functions in Unpreempted.
	//   - A recovery that passes goes on until it has lasted for Until, and with Requests makes requests meanwhile.
	Messages      []string `json:",omitempty"`
	Unpreempted   []string `json:",omitempty"`
	SyncAfter     int      `json:",omitempty"`
	OtherMessages bool     `json:",omitempty"`
	AfterWork     bool     `json:",omitempty"`
	Requests      bool     `json:",omitempty"`

	// The timeline of nodes can do without their String methods, and can show only the kind of each message.
	WithoutStates   bool `json:",omitempty"`
	WithoutContents bool `json:",omitempty"`
}

const (
	NoPoint       = 1<<31 - 1 // a Point that never comes
	MaxExceptions = 256
)

// A Spare is a set of faults that a system call is spared.
type Spare = abi.Spare

// The faults that a call can be spared.
const (
	SpareLoss       = abi.SpareLoss       // what it changes on the disk survives a power cut
	SpareDiskError  = abi.SpareDiskError  // the disk neither fails nor is full
	SpareBrokenPipe = abi.SpareBrokenPipe // a write to a connection that has been reset seems to succeed
)

// A Point is something that a goroutine has just done in the run of an [Experiment], or a mark of a step.
type Point struct {
	At        time.Duration
	Began     time.Duration `json:",omitempty"` // when a system call began; some nanoseconds are added to make it unique
	Kind      string        // one of the constants below, "connect", a call that changes or syncs a disk, or another that has failed
	Machine   string
	Goroutine uint32 `json:",omitempty"`

	// Number counts the points of the machine at which a step can act, from 1. These are its statements, and
	// the calls by which it has changed or synced its disk, or has sent something. The other points have 0.
	Number int `json:",omitempty"`

	Name, To string `json:",omitempty"` // the file, the other machine or the statement; the new name of a rename
	Data     string `json:",omitempty"` // a quoted excerpt of a message that a Selective experiment selects
	Err      string `json:",omitempty"` // of a call that has failed
	Stack    int    `json:",omitempty"` // 1 + an index into Played.Stacks
	Hash     uint32 `json:",omitempty"` // of that stack
	Step     int    `json:",omitempty"` // of a mark

	// OfName is set if the write of a node renames, links or removes a file, or makes a directory. For a rename,
	// Name is the new name.
	OfName bool `json:",omitempty"`

	// Of a message:
	Packet int           `json:",omitempty"` // its number on its link, while a step counts packets
	Late   time.Duration `json:",omitempty"` // by how much faults delay it
}

// IsMessage reports whether a point has sent something to another machine, or has asked it for a connection.
func (p Point) IsMessage() bool {
	return (p.Kind == PointSend || p.Kind == "connect") && p.Name != "" && p.Err == ""
}

// IsOfDisk reports whether a point is a call that changes or syncs a disk.
func (p Point) IsOfDisk() bool {
	return p.Number > 0 && p.Kind != PointSend && p.Kind != PointSite && p.Kind != "connect"
}

// IsSync reports whether a point is a call that syncs a file or a disk.
func (p Point) IsSync() bool { return p.Kind == "fsync" || p.Kind == "sync" }

// The kinds of Point that are not named after a system call.
const (
	PointSend    = abi.CallSend
	PointPrint   = abi.CallPrint
	PointSite    = "site"    // the statement Name has run; at the entry of a function Name is empty
	PointTrigger = "trigger" // a mark: the goroutine visits the state for which Step waits
	PointActed   = "acted"   // a mark: Step acts on Machine, and its trigger has come on the machine Name

	// Of nodes:
	PointPreempted = "preempted" // a goroutine is preempted in the function Name, for the first time
	PointKilled    = "killed"    // the process of Machine has ended, and its disk has lost nothing
	PointLost      = "lost"      // the crash of Machine has lost some change in its env.Dir
)

// RecordFailed is the kind of a record in the census of an Experiment: the system call Name has failed with
// the error Text, for the first time with this stack since Step steps had acted.
const RecordFailed RecordKind = "failed"

// CallersOf returns the calls of a point outside the standard library, innermost first, or nil.
func (p *Played) CallersOf(point Point) []Frame { return p.StackOf(Record{Stack: point.Stack}) }
