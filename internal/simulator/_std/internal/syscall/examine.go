package kernel

import (
	abi "internal/runtime"
	"syscall"
	"time"
	"unsafe"
)

//go:linkname simWatchLocks runtime.simWatchLocks
func simWatchLocks(onCycle func())

//go:linkname simFindWaiters runtime.simFindWaiters
func simFindWaiters(least int64) bool

//go:linkname simDescribeWaiters runtime.simDescribeWaiters
//go:noescape
func simDescribeWaiters(text []byte) int

//go:linkname simSendsData runtime.simSendsData
func simSendsData()

//go:linkname simOwes runtime.simOwes
func simOwes(answer bool)

//go:linkname simOwnClient runtime.simOwnClient
func simOwnClient() *client

//go:linkname simFindAbandoned runtime.simFindAbandoned
//go:noescape
func simFindAbandoned(is func(c *client, handler bool) bool) bool

//go:linkname simFindLeaked runtime.simFindLeaked
func simFindLeaked()

//go:linkname simNoteInterrupted runtime.simNoteInterrupted
func simNoteInterrupted(fault int32)

// noteRequest notes whether the goroutine of a server owes an answer, after a system call with some result.
// Accepted is the connection on which it was made, or nil.
func noteRequest(a Args, accepted *socket, n uintptr, errno syscall.Errno) {
	gotData := errno == 0 && n > 0
	if (a.Trap == syscall.SYS_READ || isWrite(a.Trap)) && Simulated(int(a.A)) {
		simOwes(a.Trap == syscall.SYS_READ && gotData && accepted != nil)
	}
	if accepted != nil {
		simOwnClient().note(accepted, a.Trap, gotData)
	}
}

// describe is abi.OpDescribe.
func (m *member) describe(text []byte) (size int) {
	simFindWaiters(0)
	if m.number > 0 {
		size = simDescribeErrands(text[:len(text)/2], (*client).served)
	}
	return size + simDescribeWaiters(text[size:])
}

//go:linkname simStackOf runtime.simStackOf
func simStackOf(number uint32) []byte

// recordMain is called by the goroutine that ends the program.
func (m *member) recordMain() {
	if m.main == 0 {
		return
	}
	if stack := simStackOf(m.main); len(stack) > 0 {
		m.note(abi.Record{Kind: abi.RecordMain}, unsafe.String(&stack[0], len(stack)))
	}
}

// noteCycle is called by the goroutine that closes a cycle of waits for locks, before it blocks.
func noteCycle() {
	if m := current(); m.plan.Examines.Cycles {
		m.cycled = true
		m.rouse()
	}
}

// examine tells the harness who waits for locks on this machine, if there is something to tell or the
// harness has asked.
func (m *member) examine(occasion byte) {
	if m.ending {
		return
	}
	least, overdue := int64(0), occasion == abi.ExaminedOverdue
	if occasion == abi.ExaminedAtFault || occasion == abi.ExaminedAtCycle {
		least = m.plan.Examines.LeastWait
	}
	abandoned := findAbandoned()
	var text []byte
	if simFindWaiters(least) || overdue || abandoned && occasion == abi.ExaminedAsAsked && m.plan.Examines.Requests {
		text = make([]byte, abi.MaxExamination)
		text = text[:simDescribeWaiters(text)]
	}
	at := time.Duration(simNow()) + abi.MinLatency
	for room := abi.MaxMessage - 1; len(text) > room; text = text[room:] {
		m.post(0, at, abi.MailExamined, append([]byte{abi.ExaminedPart}, text[:room]...))
	}
	if len(text) > 0 || occasion == abi.ExaminedAsAsked {
		m.post(0, at, abi.MailExamined, append([]byte{occasion}, text...))
	}
}

// findAbandoned marks the blocked requests whose clients have gone, and reports whether there are any.
func findAbandoned() bool {
	now := instant(simNow())
	return simFindAbandoned(func(c *client, handler bool) bool { return c.isAbandoned(handler, now) })
}

// noteInterrupted is called before the fault with some index crashes or stops the process. It lists the waits that
// the fault cuts short, and leaves no trace in the run. A process that shuts down already has no duty to end them.
func (m *member) noteInterrupted(fault int) {
	if m.ending || m.deadline != 0 || m.plan.Examines.LeastWait == 0 {
		return
	}
	findAbandoned()
	simNoteInterrupted(int32(fault))
}

// examineAtFault is called before a fault ends the process, which would erase a deadlock.
func (m *member) examineAtFault() {
	if m.plan.Examines.LeastWait > 0 {
		m.examine(abi.ExaminedAtFault)
	}
}

// examineOverdue is called when the process has not exited by the deadline of a SIGTERM.
func (m *member) examineOverdue() {
	if least := m.plan.Examines.LeastGrace; least > 0 && m.grace >= time.Duration(least) {
		m.examine(abi.ExaminedOverdue)
	}
}
