package runtime

import "unsafe"

// Go does not know who holds a sync.Mutex or sync.RWMutex. For clusters and nodes the simulator does, so that it
// sees a cycle of waits when that forms. Like the requests, this must not change a run, and so has
// tables of a fixed size.
//
// One goroutine may unlock what another one has locked. A cycle is therefore certain only if nothing
// suggests that a third goroutine will release one of its locks.
var simLockTable struct {
	onCycle func() // tells the kernel, or the host of nodes; nil without either

	n     int              // how many of locks are in use
	locks [256]simHeldLock // the oldest first; few are held at a time, as a goroutine that waits seldom has one

	known  int                   // how many of places are in use
	places [1 << 11]simLockPlace // by a hash of the place, or in the next free entry
	unkept simLockPlace          // stands for a place for which there is no room
}

// A simHeldLock is a Mutex, or an RWMutex that a reader holds. The writer of an RWMutex holds the Mutex
// with which that begins, so both have one address.
type simHeldLock struct {
	address uintptr
	pc      uintptr // of the code that has taken it
	holder  guintptr
	starter uint64 // the ID of the goroutine that has started the holder
	number  uint32 // of the holder, whose g may be that of another goroutine by now
	shared  bool
	crashed bool // the holder's machine has ended, in a process that goes on
	passed  bool // the holder has started a goroutine or sent something since, and so may have passed it on
	latest  bool // the holder has taken no other lock since
	inCycle bool // of waits, for certain
	visited bool // by the search for a cycle that is in progress
}

// A simLockPlace says who has released the locks that were taken at some place.
type simLockPlace struct {
	pc                uintptr
	byHolder, byThird bool
}

// The offsets of the semaphores in a Mutex and in an RWMutex.
const (
	simMutexSemaphore  = 4
	simWriterSemaphore = 8
	simReaderSemaphore = 12
)

//go:linkname simWatchLocks
func simWatchLocks(onCycle func()) { simLockTable.onCycle = onCycle }

// simForgetLocks is called before another run in this process.
func simForgetLocks() {
	simLockTable.n, simLockTable.known = 0, 0
	clear(simLockTable.places[:])
}

// simLocksCount reports whether gp runs the code of a machine's program.
//
//go:nosplit
func simLocksCount(gp *g) bool {
	return simLockTable.onCycle != nil && gp.sim != 0 && gp.simWorker.inKernel == 0 && !gp.simKeeps
}

func (l *simHeldLock) isHeldBy(gp *g) bool { return l.number == gp.sim && l.holder.ptr() == gp }

// liveHolder returns the holder, or nil if that has ended.
func (l *simHeldLock) liveHolder() *g {
	if gp := l.holder.ptr(); gp.sim == l.number {
		return gp
	}
	return nil
}

// simPlaceOf returns the entry for a place. No place takes the entry of another, or else the layout of the binary
// would decide which waits are deadlocks.
func simPlaceOf(pc uintptr) *simLockPlace {
	t := &simLockTable
	const size = uint64(len(simLockTable.places))
	for i := uint64(pc) * 0x9e3779b97f4a7c15 >> 32; ; i++ {
		switch p := &t.places[i%size]; {
		case p.pc == pc:
			return p
		case p.pc != 0:
		case uint64(t.known) < size*3/4:
			t.known++
			p.pc = pc
			return p
		default:
			t.unkept = simLockPlace{}
			return &t.unkept
		}
	}
}

// simHolds is called by the methods that have taken a lock.
//
//go:linkname simHolds
//go:noinline
func simHolds(lock any, shared bool) {
	gp, t := getg(), &simLockTable
	if simHosted(gp) {
		simNodeHolds(gp, uintptr(efaceOf(&lock).data))
	}
	if !simLocksCount(gp) {
		return
	}
	taken := simHeldLock{address: uintptr(efaceOf(&lock).data), pc: simCaller(getfp()), starter: gp.parentGoid, number: gp.sim, shared: shared, latest: true}
	taken.holder.set(gp)
	for i := t.n - 1; i >= 0; i-- {
		switch l := &t.locks[i]; {
		case l.address == taken.address && !l.shared && !shared: // a lock that was freed, or the Mutex of this RWMutex
			simDropHeld(i)
		case l.isHeldBy(gp) && l.latest:
			// A node's timeline takes locks on the node's own goroutines, and must not change a verdict.
			l.latest = simHost.on && funcpkgpath(findfunc(l.pc)) != funcpkgpath(findfunc(taken.pc))
		}
	}
	if t.n == len(t.locks) {
		simDropHeld(0)
	}
	t.locks[t.n] = taken
	t.n++
}

// simReleases is called by the methods that release a lock.
//
//go:linkname simReleases
func simReleases(lock any, shared bool) {
	gp, t, address := getg(), &simLockTable, uintptr(efaceOf(&lock).data)
	if gp.sim == 0 {
		return
	}
	if simHost.on {
		simNodeReleases(address)
	}
	others := -1
	for i := t.n - 1; i >= 0; i-- {
		switch l := &t.locks[i]; {
		case l.address != address || l.shared != shared:
		case l.isHeldBy(gp):
			simPlaceOf(l.pc).byHolder = true
			simDropHeld(i)
			return
		case others < 0 || l.passed:
			others = i
		}
	}
	if others >= 0 {
		simPlaceOf(t.locks[others].pc).byThird = true
		simDropHeld(others)
	}
}

func simDropHeld(i int) {
	t := &simLockTable
	for t.n--; i < t.n; i++ {
		t.locks[i] = t.locks[i+1]
	}
}

// simPassesLocks is called when gp starts a goroutine or a timer, or sends something.
func simPassesLocks(gp *g) {
	for i := range simLockTable.locks[:simLockTable.n] {
		if l := &simLockTable.locks[i]; l.isHeldBy(gp) {
			l.passed = true
		}
	}
}

// simHandsWork is simPassesLocks for the channels and timers of a program. Those of the kernel do not count.
func simHandsWork(gp *g) {
	if simLockTable.n > 0 && simLocksCount(gp) {
		simPassesLocks(gp)
	}
}

// simSendsData is called by the kernel when the calling goroutine writes to a socket.
//
//go:linkname simSendsData
func simSendsData() { simPassesLocks(getg()) }

// simLocksCrash is called when the goroutines of a group are about to end.
func simLocksCrash(group *simGroup) {
	for i := range simLockTable.locks[:simLockTable.n] {
		if l := &simLockTable.locks[i]; l.liveHolder() != nil && l.liveHolder().simGroup == group {
			l.crashed = true
		}
	}
}

// A simLockWait is what a goroutine waits for: the one holder of a lock, or all its readers. The zero
// value is nothing.
type simLockWait struct {
	address    uintptr
	forReaders bool
}

func simLockWaitAt(semaphore uintptr, reason waitReason) simLockWait {
	switch reason {
	case waitReasonSyncMutexLock:
		return simLockWait{semaphore - simMutexSemaphore, false}
	case waitReasonSyncRWMutexRLock:
		return simLockWait{semaphore - simReaderSemaphore, false}
	case waitReasonSyncRWMutexLock:
		return simLockWait{semaphore - simWriterSemaphore, true}
	}
	return simLockWait{}
}

// simLockWaitOf returns what a goroutine is blocked on, if that is a lock.
func simLockWaitOf(gp *g) simLockWait {
	if readgstatus(gp)&^_Gscan != _Gwaiting || gp.waiting == nil {
		return simLockWait{}
	}
	return simLockWaitAt(gp.waiting.elem.uintptr(), gp.waitreason)
}

func (w simLockWait) isFor(l *simHeldLock) bool {
	return l.address == w.address && l.shared == w.forReaders
}

// simWaitsSince returns when a goroutine has begun to wait for a lock or a partner. It does not sleep
// meanwhile, so the field for that is free.
func simWaitsSince(gp *g) *int64 { return &gp.sleepWhen }

func simBeginsWait(gp *g) {
	if simHosted(gp) {
		*simWaitsSince(gp) = simNodeOf(gp).now
	} else {
		*simWaitsSince(gp) = simNow()
	}
}

// simBlocks is called when the calling goroutine is about to wait at a semaphore.
func simBlocks(semaphore *uint32, reason waitReason) {
	gp, w := getg(), simLockWaitAt(uintptr(unsafe.Pointer(semaphore)), reason)
	if simLockTable.onCycle == nil || w.address == 0 {
		return
	}
	simBeginsWait(gp)
	if !simLocksCount(gp) {
		return
	}
	for i := range simLockTable.locks[:simLockTable.n] {
		simLockTable.locks[i].visited = false
	}
	if simLeadsTo(gp, w, true) {
		gp.simWorker.inKernel++
		simLockTable.onCycle()
		gp.simWorker.inKernel--
	}
}

// simLeadsTo reports whether a wait ends only when gp goes on, and marks the locks on the way. Direct says
// that it is the wait of gp itself.
func simLeadsTo(gp *g, w simLockWait, direct bool) bool {
	for i := range simLockTable.locks[:simLockTable.n] {
		l := &simLockTable.locks[i]
		if !w.isFor(l) || l.visited || l.passed || l.liveHolder() == nil || simPlaceOf(l.pc).byThird {
			continue
		}
		l.visited = true
		closes := l.isHeldBy(gp)
		// To lock a mutex twice is also a way to wait for a signal, from a goroutine that has got it under another lock.
		if closes && direct && !l.latest && !simPlaceOf(l.pc).byHolder {
			continue
		}
		if closes || simLeadsTo(gp, simLockWaitOf(l.liveHolder()), false) {
			l.inCycle = true
			return true
		}
	}
	return false
}
