package runtime

import (
	simabi "internal/runtime"
	"internal/stringslite"
	_ "unsafe"
)

// A gap lies between two critical sections of one goroutine on one lock, within one piece of work.
// What the goroutine has learned in the first may no longer hold in the second. The last site that
// it visits in the gap gets simabi.MarkGap.
//
// A steered run reports sites and its replay may not, and both must have the same stacks. So what
// depends on sites is nosplit, or runs on the system stack.
var simGaps struct {
	marks []uint8 // by site, in the memory that the machines share

	// Goroutines share these entries, by their numbers. So a gap is missed in the rare case that
	// a goroutine with the same entry releases a lock during it.
	open [64]simOpenGaps
}

// simOpenGaps are the locks that a goroutine has released last, and has not taken again.
type simOpenGaps struct {
	owner  uint32 // the number of the goroutine; 0 in a free entry
	site   uint32 // the latest that it has visited
	visits uint32 // of sites so far
	n      uint32 // how many of locks are in use
	locks  [8]simReleased
}

type simReleased struct {
	address uintptr
	visits  uint32 // of the goroutine until then
}

// simGapsOf returns the entry for gp, and whether gp owns it.
//
//go:nosplit
func simGapsOf(gp *g) (open *simOpenGaps, own bool) {
	open = &simGaps.open[gp.sim%uint32(len(simGaps.open))]
	return open, open.owner == gp.sim
}

// simVisitSite is the function Visit of simabi.Crediting.
//
//go:nosplit
func simVisitSite(site int) (request uint16, marks uint8) {
	gp := getg()
	if open, own := simGapsOf(gp); own {
		open.site = uint32(site)
		open.visits++
	}
	if gp.simMachineNumber() != 0 {
		marks = simabi.MarkServer
	}
	return gp.simWorker.request, marks
}

// simUnlocks is called by the methods that release a lock.
//
//go:linkname simUnlocks
//go:nosplit
func simUnlocks(lock any) {
	gp := getg()
	if !simFollowed(gp) {
		return
	}
	open, own := simGapsOf(gp)
	if !own {
		open.owner, open.n = gp.sim, 0
	}
	if int(open.n) == len(open.locks) {
		open.remove(0)
	}
	open.locks[open.n] = simReleased{uintptr(efaceOf(&lock).data), open.visits}
	open.n++
}

// simLocks is called by the methods that take a lock.
//
//go:linkname simLocks
//go:noinline
func simLocks(lock any) {
	if simCredit != nil {
		simCloseGap(uintptr(efaceOf(&lock).data), simCaller(getfp()))
	}
}

// simCloseGap is called when the code at pc is about to take a lock.
//
//go:nosplit
func simCloseGap(lock, pc uintptr) {
	gp := getg()
	open, own := simGapsOf(gp)
	if !own || !simFollowed(gp) {
		return
	}
	for i := int(open.n) - 1; i >= 0; i-- {
		if released := open.locks[i]; released.address == lock {
			open.remove(i)
			if released.visits != open.visits && simGaps.marks[open.site]&simabi.MarkGap == 0 {
				systemstack(func() { simMarkGap(open.site, pc) })
			}
			return
		}
	}
}

//go:nosplit
func (open *simOpenGaps) remove(i int) {
	for open.n--; i < int(open.n); i++ {
		open.locks[i] = open.locks[i+1]
	}
}

// simGapless begin the names of the functions whose locks guard nothing of the program's. Without
// this list, two log calls in a row would have a gap. An RWMutex takes a Mutex of its own.
var simGapless = [...]string{
	"context.", "crypto/", "internal/", "log.", "log/", "math/", "net.", "net/", "os.", "syscall.", "sync.(*RWMutex).",
	"github.com/ijongo/ijongo/runtime.", "github.com/ijongo/ijongo/runtime/",
}

// simMarkGap marks a site after which the code at pc takes a lock again.
func simMarkGap(site uint32, pc uintptr) {
	function := funcname(findfunc(pc))
	for _, prefix := range &simGapless {
		if stringslite.HasPrefix(function, prefix) {
			return
		}
	}
	simGaps.marks[site] |= simabi.MarkGap
}

// simSleeps is called by time.Sleep. A delay also sleeps, but in the kernel.
func simSleeps(gp *g) {
	if simFollowed(gp) {
		simForgetGaps(gp)
	}
}

// simForgetGaps is called when gp is done with a piece of work.
func simForgetGaps(gp *g) {
	if open, own := simGapsOf(gp); own {
		open.n = 0
	}
}
