//go:build go1.27

package goroutines

import (
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/waits"
)

// examiner has the functions of the overlay that say who waits for whom (internal/simulator/_std/runtime/sim_node_waits.go). As
// with host, the name and the layout never change.
//
//go:linkname examiner github.com/ijongo/ijongo/runtime/internal/goroutines.examiner
var examiner struct {
	// watch forgets all locks. From then on, a goroutine that closes a cycle of waits for locks calls onCycle first.
	watch func(onCycle func())

	atLocks  func(node unsafe.Pointer) bool             // a goroutine of the node waits for a lock
	describe func(node unsafe.Pointer, text []byte) int // writes what waits.Read parses, and returns its size
	count    func(node unsafe.Pointer) int              // see Goroutines
	leave    func()                                     // see LeaveLocks
}

// maxExamination bounds the text of an examination, which then lacks the stacks of some goroutines.
const maxExamination = 1 << 20

// TakeCycle reports whether goroutines have begun to wait for each other's locks since its previous call.
func (s *Scheduler) TakeCycle() bool {
	hasCycle := s.hasCycle
	s.hasCycle = false
	return hasCycle
}

// WaitsForLock reports whether a goroutine of a node does. That is much cheaper than [Scheduler.Examine].
func (s *Scheduler) WaitsForLock(id int) bool {
	group := s.nodes[id].group
	return group != nil && examiner.atLocks(group)
}

// Goroutines returns how many goroutines a node has.
func (s *Scheduler) Goroutines(id int) int {
	if group := s.nodes[id].group; group != nil {
		return examiner.count(group)
	}
	return 0
}

// Examine returns the waits of a node's goroutines, and the present instant in their terms, given the node's clock.
func (s *Scheduler) Examine(id int, clock time.Duration) (e *waits.Examination, now time.Duration) {
	var text []byte
	if group := s.nodes[id].group; group != nil {
		text = make([]byte, maxExamination)
		text = text[:examiner.describe(group, text)]
	}
	return waits.Read(string(text)), time.Duration(s.origin(id)) + clock
}

// LeaveLocks treats the locks of the calling goroutine as those of one that has ended. It is for a goroutine that makes
// several calls, each of which could have had its own.
func LeaveLocks() { examiner.leave() }
