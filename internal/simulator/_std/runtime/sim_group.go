package runtime

import (
	"internal/abi"
	"unsafe"
)

// A simGroup is a machine that has no process of its own: a goroutine, and all that it
// starts by go or by a timer. It can stand still and end as a process does, while the
// others go on.
type simGroup struct {
	machine   unsafe.Pointer               // what package kernel knows of it
	exit      func(cause string, code int) // returns only if the process is to end
	transport any                          // its http.DefaultTransport

	output simOutput

	still simStill
	skew  int64 // by how much its clock on the wall is off
	procs int   // what it has set GOMAXPROCS to, or 0
	pid   int   // of its process, or 0 for simFirstPID
	ended bool

	number uint8 // of its machine; the harness has 0
}

// simProcess stands for the group of goroutines that have none.
var simProcess simGroup

func (gp *g) simOwn() *simGroup {
	if gp.simGroup == nil {
		return &simProcess
	}
	return gp.simGroup
}

// simMachineNumber returns the number of the machine on which gp runs. In a process with
// groups simCluster.machine is 0.
//
//go:nosplit
func (gp *g) simMachineNumber() int32 {
	if gp.simGroup == nil {
		return simCluster.machine
	}
	return int32(gp.simGroup.number)
}

// simCurrent is the group of the calling goroutine, or of the timer that runs. It may be nil.
func simCurrent() *simGroup {
	if gp := getg(); gp.sim != 0 {
		return gp.simGroup
	}
	return nil
}

// simNewGroup makes the calling goroutine the first of a group.
//
//go:linkname simNewGroup
func simNewGroup(machine unsafe.Pointer, number int, exit func(cause string, code int)) unsafe.Pointer {
	group := &simGroup{machine: machine, exit: exit, number: uint8(number)}
	gp := getg()
	gp.simGroup, gp.simWorker.request = group, 0
	return unsafe.Pointer(group)
}

// simMachine is the machine of the calling goroutine, or nil if that is the process.
//
//go:linkname simMachine
func simMachine() unsafe.Pointer { return getg().simOwn().machine }

// simFirstPID is kernel.PID.
const simFirstPID = 1000

//go:linkname simSetPID
func simSetPID(pid int) { getg().simOwn().pid = pid }

//go:linkname simOwnPID
func simOwnPID() int { return max(getg().simOwn().pid, simFirstPID) }

// simTransport is where package net/http keeps the default transport of a group.
//
//go:linkname simTransport
func simTransport() *any {
	if group := simCurrent(); group != nil {
		return &group.transport
	}
	return nil
}

// simExits is called by os.Exit.
func simExits(code int) {
	if group := simCurrent(); group != nil {
		group.exit("exit", code)
	}
}

// simGroupPanics says what a process says when nobody recovers from a panic, and ends the group.
func simGroupPanics(group *simGroup) {
	stack := make([]byte, 16<<10)
	stack = stack[:Stack(stack, false)]
	simPrinter.direct = true
	printpanics(getg()._panic)
	print("\n", unsafe.String(&stack[0], len(stack)))
	simPrinter.direct = false
	runningPanicDefers.Add(-1)
	group.exit("panic", 2)
	simEnds(2, "panic")
	simPanicked()
	exit(2)
}

// simDrain lets the goroutines of a group run until they wait, or for nil those of all groups.
// One that is only between two turns may have a lock of the standard library, which other
// groups need.
//
//go:linkname simDrain
func simDrain(group unsafe.Pointer) {
	const most = 1000
	for n, busy := 0, true; n < most && busy; n++ {
		Gosched()
		busy = false
		for i, ready := 0, &simTurn.ready; i < ready.len(); i++ {
			own := ready.at(i).gp.ptr().simGroup
			busy = busy || own != nil && (group == nil || own == (*simGroup)(group))
		}
	}
}

// simEndGroup ends the timers and goroutines of a group, and runs nothing of theirs, not even
// what they have deferred. If the caller belongs to it, it does not return.
//
//go:linkname simEndGroup
func simEndGroup(p unsafe.Pointer) {
	group, self := (*simGroup)(p), getg()
	simSetStill(group, simAllRun)
	group.ended = true
	simUnlistTimersOf(int32(group.number))
	simLocksCrash(group)
	systemstack(func() {
		simGather(getg().m.p.ptr())
		simBuryAll(&simTurn.ready, group)
		simBuryAll(&simLate.who, group)
		if gp := simCue.waiter.ptr(); gp != nil && gp.simGroup == group {
			simTakeCue()
		}
		forEachGRace(func(gp *g) {
			// The poller of real descriptors keeps who waits there, see simPoll.
			if gp.simGroup == group && readgstatus(gp) == _Gwaiting && gp.waitreason != waitReasonIOWait {
				simBury(gp)
			}
		})
		for _, w := range simClock.timers.heap {
			if t := w.timer; t.simGroup == group && !t.isChan { // one with a channel runs only for who waits
				t.stop()
			}
		}
	})
	if self.simGroup == group {
		goexit1()
	}
}

func simBuryAll(q *simQueue, group *simGroup) {
	for i := q.len() - 1; i >= 0; i-- {
		if q.at(i).gp.ptr().simGroup == group {
			simBury(q.take(i))
		}
	}
}

// simBury makes gp end when it runs next. It does so outside of the simulation, as the order
// in which the runtime lists goroutines depends on earlier runs.
func simBury(gp *g) {
	waits := readgstatus(gp) == _Gwaiting
	switch s := gp.waiting; {
	case s == nil:
	case s.c.get() != nil: // who was woken in a select is still in the queues of its other channels
		for ; s != nil; s = s.waitlink {
			simLeaveChannel(s)
		}
	case waits && gp.waitreason == waitReasonSyncCondWait:
		simLeaveCond(s)
	case waits:
		simLeaveSemaphore(s)
	}
	gp.waiting, gp.activeStackChans = nil, false
	gp.selectDone.Store(0)
	gp.sim, gp.simGroup = 0, nil
	if simHost.on {
		simDropStack(gp)
	}
	gp.sched.lr = 0
	gostartcall(&gp.sched, unsafe.Pointer(abi.FuncPCABIInternal(goexit1)), nil)
	if waits {
		casgstatus(gp, _Gwaiting, _Grunnable)
	}
	runqput(getg().m.p.ptr(), gp, false)
}

func simLeaveChannel(s *sudog) {
	c := s.c.get()
	for _, q := range [...]*waitq{&c.sendq, &c.recvq} {
		for other := q.first; other != nil; other = other.next {
			if other == s {
				q.dequeueSudoG(s)
				break
			}
		}
	}
	if c.timer != nil {
		unblockTimerChan(c)
	}
}

func simLeaveCond(s *sudog) {
	l := (*notifyList)(s.elem.get())
	var before *sudog
	at := &l.head
	for *at != s {
		before, at = *at, &(*at).next
	}
	if *at = s.next; l.tail == s {
		l.tail = before
	}
}

func simLeaveSemaphore(s *sudog) {
	address := (*uint32)(s.elem.get())
	root := semtable.rootFor(address)
	root.nwait.Add(-1)
	first := root.treap // of those who wait at the address
	for first.elem.uintptr() != s.elem.uintptr() {
		if s.elem.uintptr() < first.elem.uintptr() {
			first = first.prev
		} else {
			first = first.next
		}
	}
	if first == s {
		root.dequeue(address)
		return
	}
	before := first
	for before.waitlink != s {
		before = before.waitlink
	}
	if before.waitlink = s.waitlink; first.waitlink == nil {
		first.waittail = nil
	} else if first.waittail == s {
		first.waittail = before
	}
}

// simGone stands for a goroutine of a group that has ended.
var simGone g

// simEnded is called when a member has ended. When the runtime uses its memory for
// another one depends on earlier runs, so nothing may refer to it.
func simEnded(gp *g) {
	simGiveUp(gp)
	if gp.simGroup != nil {
		if simTurn.last.ptr() == gp {
			simGone.simStep = gp.simStep
			simTurn.last.set(&simGone)
		}
		if simClock.tired.ptr() == gp {
			simClock.tired = 0
		}
	}
	simReleaseCThread(gp)
	gp.sim, gp.simGroup, gp.simKeeps, gp.simC, gp.simClient = 0, nil, false, nil, simClient{}
}

// simBeginRun makes the simulation forget the run before, as far as it can. Only the
// monotonic clock goes on, by an hour or more, so that what packages have cached is too old.
//
//go:linkname simBeginRun
func simBeginRun(seed uint64) {
	const hour = 3600e9
	c, shared := &simClock, simCluster.shared
	c.begin = (c.now/hour + 2) * hour
	c.now, c.step, c.looks, c.tired, c.naps = c.begin+1, simStep{}, 0, 0, 0
	getg().simStep = simStep{name: 1}
	sim.members, sim.hash = 1<<16, 0 // those outside of runs have smaller numbers
	simSeedRun(seed)
	simForgetLocks()
	simForgetPartners()
	shared.Summary.Hash, shared.Summary.Turns = 0, -simTurn.n
	debug.adaptivestackstart, startingStackSize = 0, simStack // few goroutines are left to learn from
	if f := &simReport; f.open {
		closefd(f.fd)
		f.n = 0
		f.create()
	}
}

// simEndRun leaves what a process leaves at its end.
//
//go:linkname simEndRun
func simEndRun() {
	shared := simCluster.shared
	shared.Summary.Hash, shared.Summary.Now = sim.hash, simNow()
	shared.Summary.Turns += simTurn.n
	for _, f := range [...]*simFile{&simReport, &simTrace} {
		if f.open {
			f.flush()
		}
	}
}
