package runtime

import "unsafe"

// simWaitCalls is like simHostCalls. Its fields are described in runtime/internal/nodes/goroutines.
//
//go:linkname simWaitCalls github.com/ijongo/ijongo/runtime/internal/goroutines.examiner
var simWaitCalls = struct {
	watch    func(onCycle func())
	atLocks  func(node unsafe.Pointer) bool
	describe func(node unsafe.Pointer, text []byte) int
	count    func(node unsafe.Pointer) int
	leave    func()
}{simWatchNodeLocks, simNodeAtLocks, simDescribeNode, simCountGoroutines, simLeaveLocks}

func simCountGoroutines(node unsafe.Pointer) (n int) {
	forEachGRace(func(gp *g) {
		if gp.simGroup == (*simGroup)(node) && readgstatus(gp) != _Gdead {
			n++
		}
	})
	return n
}

func simWatchNodeLocks(onCycle func()) {
	simForgetLocks()
	simForgetPartners()
	simWatchLocks(onCycle)
}

func simNodeAtLocks(node unsafe.Pointer) bool {
	simFindWaitersOf((*simGroup)(node), 0)
	return simExamined.n > 0
}

func simDescribeNode(node unsafe.Pointer, text []byte) int {
	simFindWaitersOf((*simGroup)(node), 0)
	return simDescribeWaitersOf((*simGroup)(node), text)
}

// simDropLocksOf forgets the locks that a node holds when it ends. The next life of the node may get their addresses.
func simDropLocksOf(group *simGroup) {
	for i := simLockTable.n - 1; i >= 0; i-- {
		if holder := simLockTable.locks[i].liveHolder(); holder != nil && holder.simGroup == group {
			simDropHeld(i)
		}
	}
}

func simLeaveLocks() {
	for i := range simLockTable.locks[:simLockTable.n] {
		if l := &simLockTable.locks[i]; l.isHeldBy(getg()) {
			l.number = ^uint32(0) // no goroutine has it
		}
	}
}
