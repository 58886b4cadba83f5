package runtime

import (
	"internal/abi"
	"internal/runtime/sys"
	"unsafe"
)

// simHost is the state of a process that is not simulated, but hosts the nodes of a library. Only their
// goroutines are members. They have turns and random numbers as in a simulated process, while system calls and the
// collector stay real. So a turn ends only where the program says so, and never because the runtime needs something.
var simHost struct {
	on    bool // the process has hosted a run
	inRun bool

	waiter guintptr // who waits for the end of the event
	node   *simNode // that has the event
	turns  int      // how many are left for the event
	lives  uintptr  // how many nodes there have been
}

// A simNode is a group with a clock of its own, which stands still during an event. A host has no other groups.
type simNode struct {
	simGroup
	now    int64 // nanoseconds since 1970
	timers timers
	step   simStep // names the goroutines that events and timers start
	panics func(value any)
	life   uintptr // differs from that of any other node of the process

	dueAtOnce int // how many timers in a row it has set that were due at once
}

// simHostCalls gives its value to a variable that is zero without the overlay. The fields are described there,
// in runtime/internal/nodes/goroutines. The name of the symbol must not change: a packed runtime may be older.
//
//go:linkname simHostCalls github.com/ijongo/ijongo/runtime/internal/goroutines.host
var simHostCalls = struct {
	beginRun  func(seed uint64)
	endRun    func()
	newNode   func(name uint32, panics func(value any)) unsafe.Pointer
	event     func(node unsafe.Pointer, now int64, f func(), turns int) bool
	nextTimer func(node unsafe.Pointer) int64
	endNode   func(node unsafe.Pointer)
}{simBeginHostedRun, simEndHostedRun, simNewNode, simEvent, simNextTimer, simEndNode}

// simHosted reports whether gp belongs to a node.
//
//go:nosplit
func simHosted(gp *g) bool { return simHost.on && gp.sim != 0 }

func simNodeOf(gp *g) *simNode {
	if gp.simGroup == nil { // it runs a timer that no node has set
		return simHost.node
	}
	return (*simNode)(unsafe.Pointer(gp.simGroup))
}

func simBeginHostedRun(seed uint64) {
	if !simHost.on || gomaxprocs != 1 {
		GOMAXPROCS(1)
		GC() // the first collection waits for its workers at a channel, which would end a turn
		debug.adaptivestackstart = 0
		startingStackSize = simStack
	}
	simHost.on = true
	simHost.inRun = true
	sim.members = 1
	simSeedRun(seed)

	// A run begins with empty pools, and the collector leaves them alone until its end.
	mp := acquirem()
	poolcleanup()
	poolcleanup() // an item survives one call
	releasem(mp)
}

// simInHostedRun is for package sync.
//
//go:linkname simInHostedRun
func simInHostedRun() bool { return simHost.inRun }

func simEndHostedRun() {
	simHost.inRun = false
	Gosched() // lets the buried goroutines end
}

func simNewNode(name uint32, panics func(value any)) unsafe.Pointer {
	simHost.lives++
	n := &simNode{step: simStep{name: name}, panics: panics, life: simHost.lives}
	n.exit = func(string, int) {} // os.Exit ends the process
	return unsafe.Pointer(n)
}

func simEvent(node unsafe.Pointer, now int64, f func(), turns int) bool {
	n := (*simNode)(node)
	n.now = now
	if f == nil && !n.hasDueTimer() {
		return true
	}
	if f != nil {
		n.enter(getg())
		go f()
		n.leave(getg())
	}
	simHost.node = n
	simHost.turns = turns
	simGone.simStep = n.step
	simTurn.last.set(&simGone)
	gopark(simAwaitEvent, nil, waitReasonSynctestWait, traceBlockSynctest, 1)
	n.tidyTimers()
	return simHost.turns > 0
}

func simAwaitEvent(gp *g, _ unsafe.Pointer) bool {
	simHost.waiter.set(gp)
	return true
}

// enter makes what gp starts a goroutine of the node, until leave.
func (n *simNode) enter(gp *g) {
	acquirem() // if gp were preempted, it would wait for a turn
	gp.sim = 1
	gp.simGroup = &n.simGroup
	gp.simStep = n.step.start()
}

func (n *simNode) leave(gp *g) {
	gp.sim = 0
	gp.simGroup = nil
	releasem(gp.m)
}

func (n *simNode) hasDueTimer() bool {
	when := n.timers.wakeTime()
	return when != 0 && when <= n.now
}

// simNodeSlack returns when a timer fires that is set for when. A node's timer fires exactly at its deadline, and the
// clock then stands still. So a loop that sets the timer again until now.After(deadline) would never end. Such a loop
// gets a nanosecond, but only a few times, so that one without an end still counts as a hang.
func simNodeSlack(when int64) int64 {
	const inLoop, mostInRow = 100, 1000 // timers
	gp := getg()
	if !simHosted(gp) {
		return when
	}
	n := simNodeOf(gp)
	if when > n.now {
		n.dueAtOnce = 0
		return when
	}
	n.dueAtOnce++
	if n.dueAtOnce%inLoop == 0 && n.dueAtOnce <= mostInRow {
		return n.now + 1
	}
	return when
}

// tidyTimers removes the timers that were stopped. Then wakeTime is exact, and another node may reuse them.
func (n *simNode) tidyTimers() {
	if ts := &n.timers; ts.zombies.Load() > 0 || ts.minWhenModified.Load() != 0 {
		ts.lock()
		ts.adjust(n.now, true)
		ts.unlock()
	}
}

func simNextTimer(node unsafe.Pointer) int64 { return (*simNode)(node).timers.wakeTime() }

func simEndNode(node unsafe.Pointer) {
	n := (*simNode)(node)
	for _, w := range n.timers.heap {
		w.timer.stop()
	}
	n.tidyTimers()
	simDropLocksOf(&n.simGroup)
	simEndGroup(node)
}

// simHostedTurn gives the turn to a goroutine, or ends the event. The ordinary scheduler then runs that
// goroutine beside those of the host.
func simHostedTurn(pp *p) {
	h := &simHost
	t := &simTurn
	if n := h.node; n.hasDueTimer() {
		n.enter(getg())
		n.timers.check(n.now, nil)
		n.leave(getg())
	}
	if t.ready.len() == 0 || h.turns == 0 {
		waiter := h.waiter.ptr()
		h.waiter = 0
		ready(waiter, 0, true)
		return
	}
	h.turns--
	simNodePoints.passed, simNodePoints.accessed = 0, 0
	gp := simChoose()
	gp.simStep.turn()
	t.holder.set(gp)
	t.last.set(gp)
	runqput(pp, gp, true)
}

// simQueues reports whether gp, which has become runnable, is a node's and has to wait for its turn.
func simQueues(gp *g) bool {
	if !simHosted(gp) || gp == simTurn.holder.ptr() {
		return false
	}
	simTurn.ready.add(gp, 0)
	return true
}

// simWaitsForHost reports whether gp is a node's, and waits for something real, such as the collector or a pipe.
func simWaitsForHost(gp *g) bool {
	if !simHosted(gp) || readgstatus(gp) != _Gwaiting {
		return false
	}
	why := gp.waitreason
	return !why.isChanWait() && !why.isSyncWait() && !why.isIdleInSynctest()
}

// simHostedGosched is runtime.Gosched in a node. It does not return.
func simHostedGosched(gp *g) {
	casgstatus(gp, _Grunning, _Grunnable)
	dropg()
	simTurn.holder = 0
	simTurn.ready.add(gp, 0)
	schedule()
}

// simAssistYields is Gosched for a goroutine that helps the collector.
func simAssistYields() {
	if simHosted(getg()) {
		mcall(gopreempt_m)
		return
	}
	Gosched()
}

// simNodePanics is called when nobody has recovered from a panic. In a node it does not return.
func simNodePanics(value any) {
	if gp := getg(); simHosted(gp) {
		runningPanicDefers.Add(-1)
		simNodeOf(gp).panics(value)
	}
}

// simDropStack empties the stack of a goroutine that is buried. A host's collector may scan it before it ends.
func simDropStack(gp *g) {
	gp.sched.sp = gp.stktopsp
	gp.sched.bp = 0
	gp.sched.pc = abi.FuncPCABI0(goexit) + sys.PCQuantum
	gp._defer = nil
	gp._panic = nil
	gp.param = nil
}
