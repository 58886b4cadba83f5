package runtime

import (
	simabi "internal/runtime"
	_ "unsafe"
)

// This file writes the text of an examination; see simabi.MailExamined.

// simExamined are the waiters of the examination in progress.
var simExamined struct {
	n       int
	waiters [64]guintptr
}

// simFindWaiters looks for the goroutines of the caller's machine that wait for locks. It reports whether
// one is in a cycle, or has waited for some time. In a process with several machines it reports false
// if a crash has kept the lock for which one waits, which no real crash would do.
//
//go:linkname simFindWaiters
func simFindWaiters(least int64) (notable bool) { return simFindWaitersOf(getg().simGroup, least) }

func simFindWaitersOf(group *simGroup, least int64) (notable bool) {
	simExamined.n = 0
	systemstack(func() {
		forEachGRace(func(gp *g) {
			if gp.simGroup == group && simLocksCount(gp) && simLockWaitOf(gp).address != 0 {
				simListWaiter(gp)
			}
		})
	})
	for _, waiter := range simExamined.waiters[:simExamined.n] {
		gp := waiter.ptr()
		notable = notable || simNow()-*simWaitsSince(gp) >= least
		for i := range simLockTable.locks[:simLockTable.n] {
			if l := &simLockTable.locks[i]; simLockWaitOf(gp).isFor(l) && l.crashed {
				return false
			} else if l.inCycle && l.isHeldBy(gp) {
				notable = true
			}
		}
	}
	return notable
}

// simListWaiter adds a waiter. Requests queue up behind a deadlock, so of those that wait for one lock
// and hold none it keeps only the first, and the first that is abandoned.
func simListWaiter(gp *g) {
	e := &simExamined
	for i := 0; i < e.n && !simHoldsAny(gp); i++ {
		if other := e.waiters[i].ptr(); simLockWaitOf(other) == simLockWaitOf(gp) && other.simClient.abandoned == gp.simClient.abandoned && !simHoldsAny(other) {
			if a, b := *simWaitsSince(gp), *simWaitsSince(other); a < b || a == b && gp.sim < other.sim {
				e.waiters[i].set(gp)
			}
			return
		}
	}
	if e.n < len(e.waiters) {
		e.waiters[e.n].set(gp)
		e.n++
	}
}

func simHoldsAny(gp *g) bool {
	for i := range simLockTable.locks[:simLockTable.n] {
		if simLockTable.locks[i].isHeldBy(gp) {
			return true
		}
	}
	return false
}

// simIsExamined reports whether gp is a listed waiter, or holds the lock for which one waits.
func simIsExamined(gp *g) bool {
	for _, waiter := range simExamined.waiters[:simExamined.n] {
		if waiter.ptr() == gp {
			return true
		}
		for i := range simLockTable.locks[:simLockTable.n] {
			if l := &simLockTable.locks[i]; simLockWaitOf(waiter.ptr()).isFor(l) && l.isHeldBy(gp) {
				return true
			}
		}
	}
	return false
}

// simDescribeWaiters writes what simFindWaiters has found, and then the other waits and stacks of the
// machine, as far as they fit. It returns the size.
//
//go:linkname simDescribeWaiters
func simDescribeWaiters(text []byte) (size int) { return simDescribeWaitersOf(getg().simGroup, text) }

func simDescribeWaitersOf(group *simGroup, text []byte) (size int) {
	self := getg()
	ofProgram := func(gp *g) bool {
		return gp.simGroup == group && gp.sim != 0 && !gp.simKeeps && (simHost.on || !simHidesGoroutine(gp))
	}
	systemstack(func() {
		g0 := getg()
		g0.m.traceback, g0.writebuf = 1, text[:0:len(text)] // as in Stack
		for _, waiter := range simExamined.waiters[:simExamined.n] {
			simPrintWait(waiter.ptr())
		}
		forEachGRace(func(gp *g) {
			if ofProgram(gp) && simLocksCount(gp) && readgstatus(gp)&^_Gscan == _Gwaiting && simAwaitsPartner(gp) {
				simPrintPartners(gp)
			} else if ofProgram(gp) && gp.simClient.abandoned && simSleepsInRequest(gp) {
				print("blocked ", gp.goid, " ", simNow(), " true\n")
				simPrintMarks(gp)
			}
		})
		tracebacksomeothers(self, simIsExamined)
		tracebacksomeothers(self, func(gp *g) bool { return ofProgram(gp) && !simIsExamined(gp) })
		size = len(g0.writebuf)
		g0.m.traceback, g0.writebuf = 0, nil
	})
	return size
}

func simPrintWait(gp *g) {
	print("waiter ", gp.goid, " ", *simWaitsSince(gp), "\n")
	simPrintMarks(gp)
	for i := range simLockTable.locks[:simLockTable.n] {
		l := &simLockTable.locks[i]
		if !simLockWaitOf(gp).isFor(l) {
			continue
		}
		holder := uint64(0)
		if live := l.liveHolder(); live != nil {
			holder = live.goid
		}
		u, frame := newInlineUnwinder(findfunc(l.pc), l.pc-1)
		file, line := u.fileLine(frame)
		print("holder ", holder, " ", l.use(gp), " ", u.srcFunc(frame).name(), " ", file, ":", line, "\n")
		if holder == 0 {
			print("heir ", l.starter, "\n")
		}
	}
}

// use says what is known about a lock for which gp waits.
func (l *simHeldLock) use(gp *g) string {
	// A node has not passed a lock to a goroutine that it has started and that waits for that very lock.
	holder := l.liveHolder()
	startedWaiter := simHost.on && holder != nil && holder.goid == gp.parentGoid
	switch place := simPlaceOf(l.pc); {
	case l.inCycle:
		return simabi.LockInCycle
	case place.byThird, !place.byHolder && (l.passed && !startedWaiter || l.isHeldBy(gp)):
		return simabi.LockIsSignal
	}
	return simabi.LockIsPlain
}
