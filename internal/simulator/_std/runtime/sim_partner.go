package runtime

import (
	"internal/goarch"
	simabi "internal/runtime"
	"unsafe"
)

// A channel or a WaitGroup has no holder. What comes closest is a partner: the goroutine that last used the
// other end of the channel, or one that was started after a call of Add. Partners explain a wait, and show a
// deadlock through a channel. Like the locks they must not change a run, so their tables have a fixed size.

// simTasks is indexed by the numbers of goroutines, which share its entries.
var simTasks [1 << 9]simTask

// A simActor is a goroutine, and where it has done something. The zero value is none.
type simActor struct {
	gp     guintptr
	number uint32 // of gp, which may be the g of another goroutine by now
	pc     uintptr
}

// A simTask is what one goroutine has to do with others.
type simTask struct {
	simActor             // the goroutine itself
	owes, adds simTicket // it was started for the first, and has made the second itself
	left       int       // how many of the next goroutines that it starts get adds

	// It has last handed over work by starting a goroutine, or by sending on a channel.
	started simActor
	sentOn  simChanRef
}

// A simTicket is a call of WaitGroup.Add.
type simTicket struct {
	semaphore uintptr // of the WaitGroup; 0 is none
	pcs       [4]uintptr
}

// simForgetPartners is called before another run in this process.
func simForgetPartners() {
	simForgetChannels()
	clear(simTasks[:])
	clear(simErrands[:])
	simLastPanic.by = 0
}

func simActorAt(gp *g, pc uintptr) (a simActor) {
	a.gp.set(gp)
	a.number, a.pc = gp.sim, pc
	return a
}

// goid returns the ID of the goroutine, or 0 if it has ended.
func (a *simActor) goid() uint64 {
	if gp := a.gp.ptr(); gp != nil && gp.sim == a.number {
		return gp.goid
	}
	return 0
}

func (a *simActor) waitsForLock() bool {
	return a.goid() != 0 && simLockWaitOf(a.gp.ptr()).address != 0
}

// simKnownTask returns the entry for gp, or nil.
func simKnownTask(gp *g) *simTask {
	if t := &simTasks[gp.sim%uint32(len(simTasks))]; t.number == gp.sim {
		return t
	}
	return nil
}

// simTaskOf returns the entry for gp, and takes it over if it is that of another goroutine.
func simTaskOf(gp *g) *simTask {
	t := &simTasks[gp.sim%uint32(len(simTasks))]
	if t.number != gp.sim {
		*t = simTask{simActor: simActorAt(gp, 0)}
	}
	return t
}

// simNewChan is called by make.
func simNewChan(c *hchan) {
	c.simUse = simMadeBy(getg())
	// Other goroutines may run in parallel with a member, so they must not change the table.
	if simLockTable.onCycle != nil && getg().sim != 0 {
		simForgetAddress(uintptr(unsafe.Pointer(c)))
	}
}

// simUsesChan is called by the functions that the compiler calls for a channel. To close one counts as sending.
//
//go:noinline
func simUsesChan(c *hchan, sends bool) {
	if c != nil && simLocksCount(getg()) {
		simNoteChanUser(c, sends, simCaller(getfp()))
	}
}

// simNoteChanUser notes that the calling goroutine uses a channel at pc.
func simNoteChanUser(c *hchan, sends bool, pc uintptr) {
	gp := getg()
	if c.timer != nil { // no goroutine is at its other end
		simErrandOf(gp).receivedOn = simChanRef{}
		return
	}
	ref := simEnterChan(c)
	if sends {
		ref.users().sender, simTaskOf(gp).sentOn = simActorAt(gp, pc), ref
	} else {
		ref.users().receiver, simErrandOf(gp).receivedOn = simActorAt(gp, pc), ref
	}
}

// simNoteStart notes that parent has started a goroutine.
func simNoteStart(newg, parent *g) {
	if !simLocksCount(parent) {
		return
	}
	t := simTaskOf(parent)
	t.started, t.sentOn = simActorAt(newg, newg.gopc), simChanRef{}
	if ticket := t.adds; t.left > 0 {
		t.left--
		simTaskOf(newg).owes = ticket
	}
}

// simAdds is called by WaitGroup.Add, and so by Done.
//
//go:linkname simAdds
//go:noinline
func simAdds(semaphore *uint32, delta int) {
	gp, address := getg(), uintptr(unsafe.Pointer(semaphore))
	if !simLocksCount(gp) {
		return
	}
	if e := simErrandOf(gp); e.added.semaphore == address {
		e.added.semaphore = 0
	}
	switch t := simTaskOf(gp); {
	case delta > 0:
		if t.adds.semaphore != address {
			t.left = 0
		}
		t.adds, t.left = simTicket{semaphore: address}, t.left+delta
		simCallers(t.adds.pcs[:])
		simNoteAdd(gp, &t.adds)
	case t.adds.semaphore == address && t.left > 0:
		t.left--
	case t.owes.semaphore == address:
		t.owes.semaphore = 0
	}
}

// simCallers fills pcs with return addresses, from that of the function which has called its caller.
//
//go:nosplit
//go:noinline
func simCallers(pcs []uintptr) {
	const skipped = 2
	if getg().m.hasCgoOnStack() { // C may have no frame pointers
		return
	}
	for fp, n := getfp(), -skipped; fp != 0 && n < len(pcs); n++ {
		if n >= 0 {
			pcs[n] = *(*uintptr)(unsafe.Pointer(fp + goarch.PtrSize))
		}
		fp = *(*uintptr)(unsafe.Pointer(fp))
	}
}

// simOwes is called by the kernel when the calling goroutine has used a connection. Answer says that it has
// read from one that its machine has accepted.
//
//go:linkname simOwes
func simOwes(answer bool) { getg().simWorker.owes = answer }

// simAwaitsPartner reports whether a blocked goroutine waits for a channel, a WaitGroup or a Cond.
func simAwaitsPartner(gp *g) bool {
	switch gp.waitreason {
	case waitReasonChanReceive, waitReasonChanSend, waitReasonSelect, waitReasonChanReceiveNilChan, waitReasonChanSendNilChan,
		waitReasonSelectNoCases, waitReasonSyncWaitGroupWait, waitReasonSyncCondWait:
		return true
	}
	return false
}

// simParks is called when gp has blocked.
func simParks(gp *g) {
	if gp.sim != 0 && simAwaitsPartner(gp) {
		simBeginsWait(gp)
		if simLocksCount(gp) {
			simErrandOf(gp).waits++
		}
	}
}

// simPrintPartners prints the lines of an examination about a goroutine that awaits a partner.
func simPrintPartners(gp *g) {
	print("blocked ", gp.goid, " ", *simWaitsSince(gp), " ", gp.simWorker.owes, "\n")
	simPrintMarks(gp)
	switch gp.waitreason {
	case waitReasonSyncWaitGroupWait:
		if gp.waiting != nil {
			simPrintTickets(gp.waiting.elem.uintptr())
			simPrintAdders(gp.waiting.elem.uintptr())
		}
	case waitReasonChanReceive, waitReasonChanSend, waitReasonSelect:
		if !simPrintChanUsers(gp) {
			simPrintHelper(gp)
		}
	}
}

// simPrintTickets prints the goroutines for which a WaitGroup seems to wait.
func simPrintTickets(semaphore uintptr) {
	for i := range simTasks {
		t := &simTasks[i]
		ticket := &t.owes
		if t.left > 0 && t.adds.semaphore == semaphore {
			ticket = &t.adds
		}
		if ticket.semaphore == semaphore {
			simPrintPartner(t.goid(), simabi.RoleAdded, ticket.pcs[:]...)
		}
	}
}

// simPrintChanUsers prints who has last used the other ends of the channels for which gp waits, and reports
// whether anybody has.
func simPrintChanUsers(gp *g) (found bool) {
	for sg := gp.waiting; sg != nil; sg = sg.waitlink {
		c := sg.c.get()
		u := simUsersOf(c)
		if u == nil {
			continue
		}
		partner, role := &u.sender, simabi.RoleSent
		for sender := c.sendq.first; sender != nil; sender = sender.next {
			if sender == sg {
				partner, role = &u.receiver, simabi.RoleReceived
			}
		}
		if partner.pc != 0 {
			found = true
			simPrintPartner(partner.goid(), role, partner.pc)
		}
	}
	return found
}

// simPrintHelper prints the goroutine that has last got work from a waiter. A reply comes on a channel that
// nobody has used before.
func simPrintHelper(gp *g) {
	t := simKnownTask(gp)
	if t == nil {
		return
	}
	switch u := t.sentOn.users(); {
	case t.sentOn == simChanRef{}:
		simPrintPartner(t.started.goid(), simabi.RoleStarted, t.started.pc)
	case u != nil:
		simPrintPartner(u.receiver.goid(), simabi.RoleTook, u.receiver.pc)
	}
}

func simPrintPartner(goid uint64, role string, pcs ...uintptr) {
	simPrintCalls("partner", goid, role, pcs)
}

// simPrintCalls prints a line for each frame of some return addresses, up to the first that is 0.
func simPrintCalls(word string, goid uint64, role string, pcs []uintptr) {
	for _, pc := range pcs {
		f := findfunc(pc - 1)
		if !f.valid() {
			return
		}
		for u, frame := newInlineUnwinder(f, pc-1); frame.valid(); frame = u.next(frame) {
			file, line := u.fileLine(frame)
			print(word, " ", goid, " ", role, " ", u.srcFunc(frame).name(), " ", file, ":", line, "\n")
			role = simabi.RoleCaller
		}
	}
}
