//go:build go1.27

package wire

import (
	"fmt"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Played is what a simulated cluster reports of a run, beside its outcome.
//
// A harness of nodes reports Scenario, Machines, Settings, Checks and Go with a failure of the search, and for a
// Request that has text, Read, Trace or Census. A requested run adds Hash, Acted, Idle, Workloads, and the checks that
// need no declaration and that it has made. A text that is Refused has no run, and so no Fault.
type Played struct {
	Hash     uint64   // of all decisions of the simulator
	Records  []Record `json:",omitempty"` // for a Request with Trace or Census, in order of time
	Scenario string   `json:",omitempty"` // the input as text, for a Request with Census
	Machines []string // of the harness
	Go       string   // the version that built it; for a cluster with the architecture, unless that is amd64
	Digest   Digest
	Acted    []time.Duration `json:",omitempty"` // when each step did, as far as the run got
	Came     map[int]string  `json:",omitempty"` // of nodes: who came for the trigger of each step
	Manual   []int           `json:",omitempty"` // the steps that call an operation which is for scenarios only
	Failed   []int           `json:",omitempty"` // the steps whose call has returned an error

	Ready    time.Duration `json:",omitempty"` // when the cluster was first ready, or 0
	Achieved []uint        `json:",omitempty"` // the scenario.Effects of each step, as far as the run got

	// Moved is set if the records of the scenario have changed the run. It is the scenario without them, and with
	// the times of this run.
	Moved string `json:",omitempty"`

	Recovering time.Duration `json:",omitempty"` // how long the run went on after its faults were over

	Build   string   `json:",omitempty"` // identifies all that the run depends on beside its input; "" if that is not known
	Outside []string `json:",omitempty"` // for a scenario with a digest: what the run has used outside the simulation

	Timeout time.Duration `json:"-"` // within which it had to end, or 0; the process that has asked for the run sets it

	NodesTimeout time.Duration `json:",omitempty"` // c.Timeout of a harness of nodes
	NodesLimits  NodesLimits   `json:",omitzero"`

	// For a scenario of nodes, whose Ready is the time of the first message:
	Met       map[int]string  `json:",omitempty"` // the clause "met" of each step
	Saw       []string        `json:",omitempty"` // the line "saw"
	Places    []string        `json:",omitempty"` // the locks and channels that nodes have passed, if a trigger waits for one
	Exited    []int           `json:",omitempty"` // the steps whose node was down because it had called env.Exit
	Misses    []time.Duration `json:",omitempty"` // from the first step that is Lost to the nearest messages for it
	Sends     []time.Duration `json:",omitempty"` // when the first few messages after each step were sent
	Evaluated map[string]bool `json:",omitempty"` // has each awaited state whose annotation has run; true if it was visited
	Lasted    time.Duration   `json:",omitempty"` // the simulated time of the steps and the recovery
	Tasks     int             `json:",omitempty"` // the calls of nodes, which measure what the run has cost
	Stages    Stages          `json:",omitzero"`  // the line "stages"

	Settings []Choice         `json:",omitempty"` // all that the harness has declared, in order
	Args     map[int][]Choice `json:",omitempty"` // all that a call uses, by the index of its step

	Workloads *Workloads `json:",omitempty"`

	Checks  []string `json:",omitempty"` // for a scenario that expects a failure: the names of the declared checks
	Excused []string `json:",omitempty"` // the checks of a recovery of nodes that was excused

	Cost *Cost `json:",omitempty"` // of a run that a search reports

	LongestOutage time.Duration `json:",omitempty"` // that the harness has set; negative for none, and 0 if it has left the default

	Spans []Span `json:",omitempty"` // for a Request with Spans: faults, operations and states, each in order of time

	Trail  []Point   `json:",omitempty"` // for an Experiment with Trail, in order of time
	Stacks [][]Frame `json:",omitempty"` // of those points, and of the records of a census

	Deeds            []Deed `json:",omitempty"` // of nodes, for an Experiment with Sites, in the order of their first instants
	EndsWithRequests bool   `json:",omitempty"` // the recovery of nodes has given up while it still made requests

	// Waiters are the blocked goroutines of nodes, for an Experiment with Sites. They are those at the stall with which
	// the run fails, or else those before the nodes are stopped.
	Waiters []Waiter `json:",omitempty"`

	Journal *Journal `json:",omitempty"` // for a Request with Journal, if the failure is about values

	DefaultFaults bool `json:",omitempty"` // the harness names none
	BeyondLimits  bool `json:",omitempty"` // its faults are not among those that the harness lets a search choose

	// For a Request with a Shortcut:
	Skipped     int    `json:",omitempty"` // steps whose cue a snapshot has saved it
	NoSnapshots string `json:",omitempty"` // why the run could not become one

	// Refused is a name in a scenario that the harness or the program does not have. There was no run.
	Refused *Mistake `json:",omitempty"`

	// Missed is the step of a scenario whose trigger never came. A cluster has left out the steps after it.
	Missed *Mistake `json:",omitempty"`

	// Idle has the steps of a scenario that have had no effect, or not the one that they name.
	Idle []Idle `json:",omitempty"`

	// Doubtful has the steps of a failure's scenario that records no effects, if they may have lost theirs: a call that
	// has returned an error, or a step that has come before the cluster was ready.
	Doubtful []Idle `json:",omitempty"`
}

// NodesLimits says how strong the faults of a harness of nodes may be.
type NodesLimits struct {
	LongestFault time.Duration
	Latency      time.Duration // which also bounds the time of a sync
	Tolerated    int
	Goroutines   bool
	Files        bool // a node has opened a file or asked for its directory, in any run so far
}

// A Choice is the value of a setting, or of an argument of a call.
type Choice struct {
	Name, Value string
	Implied     bool `json:",omitempty"` // the run is the same if its scenario leaves this out
}

// An Idle is a step that has not acted as written.
type Idle struct {
	Step   int
	Why    string
	Repair bool `json:",omitempty"` // it was to end a fault, and there was none
	Lost   bool `json:",omitempty"` // it has acted, but without an effect that the scenario records
	Unsent bool `json:",omitempty"` // it is a lie that the harness has refused to sign or to encode
}

// A Mistake is a place in a scenario, and what is wrong there.
type Mistake struct {
	Line, Col int // in the text that was played
	Text      string

	// Step counts from 0, and is -1 outside the steps. Part is an index into its Positions,
	// or else 1 + an index into the scenario's. They locate the mistake in any text of the same scenario.
	Step, Part int
}

// A Record is one thing that happened in a run of a cluster or of nodes.
type Record struct {
	At      time.Duration
	Kind    RecordKind
	Machine string `json:",omitempty"`
	To      string `json:",omitempty"` // of a Packet, or of a message of nodes
	Step    int    `json:",omitempty"` // from 0, of the kinds that belong to a step
	Name    string `json:",omitempty"` // of a state, or of what a Disk record says; the machine that a Lifecycle or Said record is about; or file:line of a trigger
	Text    string `json:",omitempty"`
	Hash    uint32 `json:",omitempty"` // of the bytes of a Packet
	File    string `json:",omitempty"` // the path that a Disk record is about; of a rename, the new one
	Locked  bool   `json:",omitempty"` // the goroutine of a Remark waits for a lock whose holder is known
	Bare    string `json:",omitempty"` // the sentence on a waiter, or the message of a known failure, without what Text puts around it

	// In the timeline of nodes, an arrival, a request and a decision have an ID. After is the arrival or the request for
	// which a node worked when it sent the message or decided, and 0 for a timer. The Violation of a disagreement has
	// the two decisions in After and Rival.
	ID, After, Rival int `json:",omitempty"`

	// In a census:
	Pos   string         `json:",omitempty"` // file:line of a site
	Site  probe.SiteKind `json:",omitempty"`
	Stack int            `json:",omitempty"` // of a disk call or a goroutine; see [Played.StackOf]

	// In the census of an Experiment, where the site of an error has a Stack too:
	Request int `json:",omitempty"` // 1 + the step for whose call a site is reached, or 0
}

// A RecordKind says what a Record is.
type RecordKind string

// The kinds of record in the timeline of a cluster.
const (
	Printed    RecordKind = "printed"    // a line of a machine's output
	Unlabeled  RecordKind = "unlabeled"  // a line that the Go runtime wrote, such as one of a panic
	Packet     RecordKind = "packet"     // data arrives at To
	Disk       RecordKind = "disk"       // what a power cut has lost, or the operation before a fault
	Annotation RecordKind = "annotation" // an annotation has a new value
	Said       RecordKind = "said"       // what a machine has told the harness; without a Name, a known failure
	Injected   RecordKind = "injected"   // a trigger or a fault of a Step
	Lifecycle  RecordKind = "lifecycle"  // a machine has ended or started, or the faults are over
	Violation  RecordKind = "violation"  // a check has failed
	Remark     RecordKind = "remark"     // on the run as a whole
	End        RecordKind = "end"        // the last record, with the hash
)

// RemarkWaiters is the Name of a Remark on a goroutine that seems to be stuck, or to hold up one that is.
// Its Pos is where that goroutine is.
const RemarkWaiters = "waiters"

// The kinds of record that only a census has.
const (
	Visited RecordKind = "visited" // Machine visits the state Name with the value Text
	Changed RecordKind = "changed" // the same, and the instance had another value before
	Called  RecordKind = "called"  // Machine makes the system call Name: a rare one, or one with the callers Text
	Capped  RecordKind = "capped"  // further visits of this state and value are not recorded
	Acted   RecordKind = "acted"   // Step takes its action, or opens its window
	Struck  RecordKind = "struck"  // the window of Step injects its fault, at Machine's latest visit or call
)

// The names of Disk records.
const (
	DiskRare = "rare" // the rare operation at which a fault was aimed
	DiskLast = "last" // the operation before a power cut
	DiskLost = "lost" // operations that it has undone
	DiskTorn = "torn" // or undone in part
)

// String returns the record as a row of a timeline. For a cluster, each of its lines has the time and the machine,
// and all but the first are indented.
func (r Record) String() string {
	if row, ok := r.nodesRow(); ok {
		return row
	}
	who, text := r.Machine, r.Text
	switch r.Kind {
	case Unlabeled, Remark:
		return text
	case End:
		return fmt.Sprintf("%.6f end of run %s", r.At.Seconds(), text)
	case Packet:
		who += "->" + r.To
	case Injected:
		text = fmt.Sprintf("step %d: %s", r.Step, text)
	case Violation:
		text = "violated: " + text
	}
	prefix := fmt.Sprintf("%d.%06d %s| ", r.At/time.Second, r.At%time.Second/time.Microsecond, who)
	return prefix + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+prefix+"  ")
}

// Records returns those of a run of a cluster or of nodes, or nil.
func (o *Outcome) Records() []Record {
	if o.Played == nil || o.Narrated != nil {
		return o.Narrated
	}
	return o.Played.Records
}
