//go:build go1.27

package probe

import (
	"cmp"
	"sync/atomic"
)

// A Layout is how a harness reads its bytes: a header, then records of a fixed
// width, one for each event. A mutation of one record never shifts the ones after it, and an engine may delete, duplicate and splice
// whole events.
type Layout struct {
	Header int    // bytes before the first record
	Record int    // bytes of a record; the first one holds the kind, modulo len(Kinds)
	Kinds  []Kind // the kinds of event
	Most   int    // events of the longest schedule; 0 is any number

	// Random is positive if mutating schedules by feedback does not help, as for a cluster. The
	// engine's own runs are then random by default, and an aimed search starts with this many.
	Random int

	// Lengths are the lengths of random schedules, in increasing order. They share the
	// time equally. If there are none, the search tunes the length.
	Lengths []int

	// Note describes how the harness executes its runs. The campaign prints it.
	Note string

	// Scenarios is set by a harness that also plays the text of a scenario as its input.
	Scenarios bool

	// OfNodes is set by package nodes. Its harness runs in the worker, and plays both bytes and scenarios.
	OfNodes bool

	// Unchecked is set by a cluster that has no clients and no checks.
	Unchecked bool

	// Nodes is the number of nodes in a run with this header, for the fields
	// that pick one. Without it the fields mean nothing.
	Nodes func(header []byte) int
}

// A Kind is one kind of event.
type Kind struct {
	Name   string
	Weight int     // its share in a random schedule, before swarm testing varies it; 0 is 1, and -1 leaves it out
	Fields []Field // what the bytes after the first one of a record pick, as far as that is known
	Idle   bool    // it only lets time pass, and can replace an unneeded event
}

// Share is the weight as a factor: 0 if it is negative, else at least 1.
func (k Kind) Share() int { return max(cmp.Or(k.Weight, 1), 0) }

// A Field describes what a byte of an event selects, so that an engine can retarget
// many events to another node.
type Field byte

// The fields. A byte that picks one of n things picks the one with that number,
// modulo n.
const (
	FieldOther      Field = iota // a number, a direction
	FieldNode                    // a node
	FieldNodeOrRole              // below FirstRole a node, from there on one by what it is
	FieldLink                    // a link between two nodes, of number from*nodes + to
)

// FirstRole is the first value of a FieldNodeOrRole that picks by role.
const FirstRole = 128

var schedule Layout

// Schedule declares the layout of the harness's input. Call it before f.Fuzz.
func Schedule(l Layout) { schedule = l }

// Declared returns the layout that the harness declared. Its Record is 0 if the input
// is unstructured.
func Declared() Layout { return schedule }

var event atomic.Uint32

// Step ends an event of the schedule: what is observed from now on belongs to
// the next one.
func Step() {
	if !on && !remote.on {
		return
	}
	pairUp()
	n := event.Add(1)
	if n == snapshots.at {
		snapshots.into.save()
	}
	for _, l := range wanted.steps.all() {
		l.Step(n)
	}
}

// clock says which event is the current one, if Step does not.
var clock func() uint32

// Clock makes [Event] return now(). A process that is one of several in a run does not
// see event boundaries, so it records times, which are mapped to events when feedback
// is merged. See [Run.Add].
func Clock(now func() uint32) { clock = now }

// Event returns the number of the current event, counting from 0.
func Event() uint32 {
	if clock != nil {
		return clock()
	}
	return event.Load()
}
