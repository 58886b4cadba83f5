//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// current says what the current run is, and how far it has got.
type current struct {
	spec   *Spec
	course *course.Course
	guide  Guide // or nil
	seed   uint64
	pace   course.Pace
	rules  course.Rules
	away   course.Set // the nodes that stay cut off in the first phase of the recovery

	decoded course.Course // the memory for the course of a byte input

	started  bool   // every node has had its first start
	hasFiles bool   // a node has opened a file or asked for its directory
	deeds    uint64 // counts what nodes send, write, sync and decide, and the changes of their states
	lastTask int    // see World.AbandonAfter
}

// A turn is the event that a node is handling.
type turn struct {
	running *Process // the process whose code is running, or nil
	event   uint64   // counts the beginnings and ends of events
	inPoint bool     // the place of a point is being looked up
	spins   spins
}

func (cur *current) all() course.Set { return course.AllOf(cur.spec.Nodes) }

func (cur *current) allows(f nemesis.Faults) bool { return cur.spec.Faults&f != 0 }

// latency returns the time between two deliveries on a link without faults.
func (cur *current) latency() time.Duration { return cur.spec.LatencyAt(cur.pace) }

// honest returns the nodes of a set that are not faulty.
func (cur *current) honest(nodes course.Set) course.Set { return nodes &^ cur.spec.Faulty }

// endsAtDeadlock reports whether a deadlock fails the run before its other checks do.
func (cur *current) endsAtDeadlock() bool {
	return !cur.course.Expects.DefersDeadlock(cur.rules)
}
