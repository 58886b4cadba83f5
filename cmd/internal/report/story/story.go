package story

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Story is what happens in a run.
type Story struct {
	Machines []string
	Rows     []Row
	events   map[int]event // of bytes, by their numbers; of nodes, by the parts of the rows
	faulty   []string      // of nodes: sentences such as "c is faulty"
	hasSteps bool          // it is of a harness of nodes
}

// An event is what the line of an event says.
type event struct {
	number    int
	kind      string
	arguments string          // the nonzero bytes, as in "A=2 C=15"
	part      wire.RecordKind // of nodes: StepCue, StepAction or RecoveryPhase
}

const quietPhase = "quiet phase"

// Event returns the kind of an event of bytes, and its nonzero arguments, as in "A=2 C=15".
func (s *Story) Event(n int) (kind, arguments string) { return s.events[n].kind, s.events[n].arguments }

// A Row is one thing that happens.
type Row struct {
	Event   int // that it belongs to; -1 before the first one
	Kind    Kind
	Machine int // that it happens on, or that sends a message; -1 for none
	To      int // that a message is for
	Text    string
	part    int    // of nodes: tells the cue and the action of a step apart
	again   int    // rows that are left out here because they come again
	hash    uint32 // of the bytes of a message
	vital   bool   // no brief story leaves it out

	state     string // all that the machine believes after a Belief
	continues bool   // it is a further line of the row before
	triggers  bool   // of nodes: the machine reaches the state for which a step waits

	// Of nodes:
	at        time.Duration
	id, after int   // see wire.Record
	lie       int   // the same number, other than 0, for the rows of one lie
	sides     uint8 // bit 0 or 1 is set if it has led to the earlier or the later side of a disagreement
	staged    bool  // it is a stage of a suspicion, or a message or request that has led to one
}

// Kind is what happens in a row.
type Kind int

// The kinds of row.
const (
	Note     Kind = iota // what happens to no single machine, such as a fault
	Log                  // a machine prints something
	Act                  // it does something, as the harness has it
	Belief               // what it believes has changed
	Message              // a message arrives
	Lost                 // one never does
	Violated             // the check that does not hold

	Begin      // an event begins; [Of] has this only for an event without other rows
	Annotation // an annotation has a new value; only [AllOf] has this
)

// clients is the machine of a simulated cluster on which clients and checks run.
const clients = "harness"

func first(name string) int {
	if name == clients {
		return 0
	}
	return 1
}

// inLanes returns each name once, in the order of the lanes: clients first, then 2 before 10.
func inLanes(names []string) []string {
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(first(a)-first(b), len(a)-len(b), strings.Compare(a, b))
	})
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}
