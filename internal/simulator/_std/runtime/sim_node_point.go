package runtime

import (
	"internal/runtime/sys"
	"unsafe"
)

// The host of nodes decides by itself where a goroutine is preempted or delayed, because its scenarios name those
// places. It hears of each point, and stops the goroutine there with Gosched or a channel.
var simNodePoints struct {
	listener func(callers, goroutine uint64)
	onSpin   func() bool // is called when a goroutine has passed simSpinPoints of one sort in one turn
	passed   int         // locks and channels in the current turn
	accessed int         // and the points that the rewriter has inserted

	// shared has the locks in package variables that are held. All nodes need them, so their holders must not be stopped.
	shared [16]simSharedLock
	held   int

	timers [64]int64 // the longest timer of the run whose duration has so many bits
}

type simSharedLock struct {
	address uintptr
	holder  uint64 // the ID of a goroutine
}

// simPointCalls is like simHostCalls. Its fields are described in runtime/internal/nodes/goroutines.
//
//go:linkname simPointCalls github.com/ijongo/ijongo/runtime/internal/goroutines.points
var simPointCalls = struct {
	listen       func(f func(callers, goroutine uint64))
	holdsShared  func() bool
	othersCanRun func() bool
	group        func() unsafe.Pointer
	setClock     func(node unsafe.Pointer, now int64)
	timers       *[64]int64
	onSpin       *func() bool
	access       func()
}{simListenToPoints, simHoldsShared, simOthersCanRun, simOwnNode, simSetNodeClock, &simNodePoints.timers, &simNodePoints.onSpin, simNodeAccess}

const (
	simSpinPoints = 10_000
	simSpinOffers = 16 // the further points at which onSpin is called while it reports false
)

// simListenToPoints is called before a run, and with nil after it.
func simListenToPoints(f func(callers, goroutine uint64)) {
	simNodePoints.listener = f
	simNodePoints.held = 0
}

func simOthersCanRun() bool { return simTurn.ready.len() > 0 }

func simOwnNode() unsafe.Pointer { return unsafe.Pointer(simCurrent()) }

func simSetNodeClock(node unsafe.Pointer, now int64) { (*simNode)(node).now = now }

//go:linkname simNodePoint
func simNodePoint() { simPassPoint(&simNodePoints.passed) }

func simNodeAccess() { simPassPoint(&simNodePoints.accessed) }

// simPassPoint counts a point, and passes a hash of its callers to the listener. It takes more of them than the
// listener looks at.
//
//go:noinline
func simPassPoint(count *int) {
	const depth = 24
	gp := getg()
	p := &simNodePoints
	if p.onSpin == nil && p.listener == nil || gp.sim == 0 || gp != gp.m.curg || gp.m.locks != 0 || gp.simWorker.inKernel > 0 {
		return
	}
	*count++
	if passed := *count; passed >= simSpinPoints && p.onSpin != nil {
		*count = 0 // onSpin may pass points itself
		if !p.onSpin() && passed < simSpinPoints+simSpinOffers {
			*count = passed
		}
	}
	listener := p.listener
	if listener == nil {
		return
	}
	var hash uint64
	for fp, n := getfp(), 0; gp.stack.lo <= fp && fp < gp.stack.hi && n < depth; n++ {
		frame := (*[2]uintptr)(unsafe.Pointer(fp))
		hash = (hash ^ uint64(frame[1])) * 0x9e3779b97f4a7c15
		hash ^= hash >> 32
		fp = frame[0]
	}
	listener(hash, gp.goid)
}

// simNodeHolds notes that a goroutine of a node has taken a lock.
func simNodeHolds(gp *g, address uintptr) {
	p := &simNodePoints
	isInPackageVariable := firstmoduledata.noptrdata <= address && address < firstmoduledata.enoptrbss
	lock := simSharedLock{address, gp.goid}
	isListed := p.held > 0 && p.shared[p.held-1] == lock // the writer of an RWMutex reports it twice
	if isInPackageVariable && !isListed && p.held < len(p.shared) {
		p.shared[p.held] = lock
		p.held++
	}
}

// simNodeReleases undoes simNodeHolds.
func simNodeReleases(address uintptr) {
	p := &simNodePoints
	for i := p.held - 1; i >= 0; i-- {
		if p.shared[i].address == address {
			p.held--
			p.shared[i] = p.shared[p.held]
			return
		}
	}
}

func simHoldsShared() bool {
	p := &simNodePoints
	for _, lock := range p.shared[:p.held] {
		if lock.holder == getg().goid {
			return true
		}
	}
	return false
}

// simNoteNodeTimer notes how long a goroutine of a node is ready to wait.
func simNoteNodeTimer(gp *g, when int64) {
	if lasts := when - simNodeOf(gp).now; lasts > 0 {
		longest := &simNodePoints.timers[sys.Len64(uint64(lasts))]
		*longest = max(*longest, lasts)
	}
}
