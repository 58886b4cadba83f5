package runtime

import (
	simabi "internal/runtime"
	_ "unsafe"
)

// This file lists the waits that a crash cuts short; see simabi.InterruptedWait. It must not change the run, so it
// allocates nothing, and writes only to the shared memory.

// simNoteInterrupted lists the waits of the caller's machine, after simFindAbandoned.
//
//go:linkname simNoteInterrupted
func simNoteInterrupted(fault int32) {
	if simCredit == nil {
		return
	}
	group := getg().simGroup
	systemstack(func() {
		forEachGRace(func(gp *g) {
			if gp.simGroup != group || !simMayBeStuck(gp) {
				return
			}
			simListInterrupted(simabi.InterruptedWait{
				Sort: simSortOfWait(gp), At: simNow(), Lasted: simNow() - *simWaitsSince(gp), Fault: fault,
				AtLock: simLockWaitOf(gp).address != 0, Abandoned: gp.simClient.abandoned, Owes: gp.simWorker.owes,
			})
		})
	})
}

func simIsBlocked(gp *g) bool { return readgstatus(gp)&^_Gscan == _Gwaiting }

// simMayBeStuck reports whether gp is blocked where a goroutine seldom waits for work.
func simMayBeStuck(gp *g) bool {
	if gp.sim == 0 || gp.simKeeps || !simIsBlocked(gp) {
		return false
	}
	if simLockWaitOf(gp).address != 0 || gp.waitreason == waitReasonChanSend {
		return simLocksCount(gp)
	}
	c := &gp.simClient
	inRequest := c.socket != nil && (c.reader || c.abandoned || simIsIn(gp.gopc, simHandlerStarters[:]...))
	return inRequest && simAwaitsPartner(gp) // also in the kernel, for the answer of another server
}

// simSortOfWait hashes the calls of gp and of the holders that it waits for. So a wait behind a holder that is
// stuck differs from the usual wait for the same lock.
func simSortOfWait(gp *g) (hash uint64) {
	const mostLinks, prime = 4, 0x100000001b3
	for links := 0; links < mostLinks && gp != nil; links++ {
		if !simIsBlocked(gp) || gp.waitreason == waitReasonSleep { // it is at work or delayed, wherever that is
			return (hash+2)*prime | 1
		}
		var pcs [12]uintptr
		for _, pc := range pcs[:gcallers(gp, 0, pcs[:])] {
			hash = (hash ^ uint64(pc-firstmoduledata.text)) * prime
		}
		gp = simHolderFor(gp)
	}
	return hash | 1
}

// simHolderFor returns the first holder of the lock for which gp waits. It returns nil if gp waits for no lock, or
// if that holder has ended.
func simHolderFor(gp *g) *g {
	wait := simLockWaitOf(gp)
	for i := range simLockTable.locks[:simLockTable.n] {
		if l := &simLockTable.locks[i]; wait.isFor(l) {
			return l.liveHolder()
		}
	}
	return nil
}

// simListInterrupted lets a wait replace a shorter one of its sort, or else the shortest of a full table.
func simListInterrupted(wait simabi.InterruptedWait) {
	table := &simCredit.Interrupted
	entry := &table[0]
	for i := range table {
		if table[i].Sort == wait.Sort || table[i].Sort == 0 {
			entry = &table[i]
			break
		}
		if table[i].Lasted < entry.Lasted {
			entry = &table[i]
		}
	}
	if entry.Sort == 0 || entry.Lasted < wait.Lasted {
		*entry = wait
	}
}
