package runtime

import (
	"internal/runtime/gc"
	"unsafe"
)

// simGC makes collections a part of the simulation's history: they begin when a
// turn has ended and are over, sweeping included, before the next one. So pools are
// emptied, weak pointers cleared and finalizers woken at the same turn in each run.
var simGC struct {
	g       *g   // collects
	running bool // and everybody waits for it
	asked   bool // somebody has called GC
	cycles  int
	next    uint64 // turn at which to look again
	base    int64  // what the members had allocated after the last collection
	budget  int64  // what they may allocate before the next one
	cached  int64  // the most that the spans of an mcache hold

	findsLeaks bool // see simFindLeaked

	outside bool  // who runs is not a member
	start   int64 // what had been allocated when it began
	foreign int64 // what those who are not members have allocated
}

func simStartCollector() {
	for _, pages := range &gc.SizeClassToNPages {
		simGC.cached += 2 * int64(pages) * pageSize // with pointers and without
	}
	go simCollector()
	for simGC.g == nil || readgstatus(simGC.g) != _Gwaiting {
		Gosched()
	}
	simAfterGC()
}

func simCollector() {
	simGC.g = getg()
	for {
		gopark(simCollected, nil, waitReasonGCWorkerIdle, traceBlockSystemGoroutine, 0)
		GC()
		simAfterGC()
	}
}

func simCollected(*g, unsafe.Pointer) bool {
	simGC.running = false
	return true
}

// simAfterGC wakes who runs finalizers and cleanups, and sets the next budget.
func simAfterGC() {
	if simGC.findsLeaks {
		simMarkLeaked()
	}
	if gp := wakefing(); gp != nil {
		systemstack(func() { ready(gp, 0, true) })
	}
	// The goroutine is awake by now, and will run all finalizers. If the scheduler has woken it in the middle of the
	// sweep, which depends on real time, a later finalizer has asked for it again.
	fingStatus.And(^fingWake)
	if gcCleanups.needsWake() {
		gcCleanups.wake()
	}
	c := &simGC
	c.cycles++
	c.base = simAllocated()
	simSetBudget()
}

// simSetBudget decides how much may be allocated before the next collection.
func simSetBudget() {
	c := &simGC
	// Some seeds collect often, others hardly ever, which costs less. And always a power of
	// two, so that a few bytes more or less alive do not matter.
	live := int64(gcController.heapMarked) / 100 * int64(max(0, gcController.gcPercent.Load()))
	for c.budget = 4 << 20 << (sim.seed & 3); c.budget < live; c.budget *= 2 {
	}
}

// simCollect reports whether the collector has the processor, and returns it if
// it begins now.
func simCollect() (gp *g, busy bool) {
	c := &simGC
	if c.running {
		return nil, true
	}
	if !c.asked {
		if simTurn.n < c.next || gcController.gcPercent.Load() < 0 {
			return nil, false
		}
		c.next = simTurn.n + 32
		if !simExceeds(c.budget - 1) {
			return nil, false
		}
	}
	c.asked, c.running = false, true
	simTraceGC()
	casgstatus(c.g, _Gwaiting, _Grunnable)
	return c.g, true
}

// simExceeds reports whether the members have allocated more than n bytes since the last
// collection. The exact count misses the cache for each size class, so a bound comes first.
func simExceeds(n int64) bool {
	c := &simGC
	return int64(gcController.totalAlloc.Load())+c.cached-c.foreign-c.base > n && simAllocated()-c.base > n
}

// simAllocated is exactly how many bytes the members have allocated.
func simAllocated() int64 {
	c := &simGC
	n := simAllocatedByAll()
	if c.outside {
		c.foreign += n - c.start
		c.start = n
	}
	return n - c.foreign
}

func simAllocatedByAll() int64 {
	n := int64(gcController.totalAlloc.Load())
	if pp := getg().m.p.ptr(); pp != nil && pp.mcache != nil {
		for _, s := range pp.mcache.alloc {
			if s != nil && s != &emptymspan {
				n += (int64(s.allocCount) - int64(s.allocCountBeforeCache)) * int64(s.elemsize)
			}
		}
	}
	return n
}

// simCounts keeps apart what members and others allocate, when gp is about to run.
func simCounts(gp *g) { simCountsAs(gp.sim == 0) }

func simCountsAs(outside bool) {
	if c := &simGC; outside != c.outside {
		simAllocated()
		c.outside = outside
		c.start = simAllocatedByAll()
	}
}

// simDefersGC reports whether a collection that nobody has asked for must wait.
// Only a turn that allocates very much has one in its middle, at the same allocation in
// each run.
func simDefersGC(t gcTrigger) bool {
	return sim.on && t.kind != gcTriggerCycle && !simLongTurn()
}

func simLongTurn() bool {
	gp := getg()
	return gp.sim != 0 && gp == gp.m.curg && gcController.gcPercent.Load() >= 0 && simExceeds(4*simGC.budget)
}

// simCollectsHere collects in the middle of a turn. The goroutine keeps its turn, and is
// no member meanwhile, as it waits for the collector only.
func simCollectsHere(t gcTrigger) bool {
	if !sim.on || t.kind == gcTriggerCycle {
		return false
	}
	gp := getg()
	if gp == gp.m.g0 || gp.m.locks > 0 || gp.m.preemptoff != "" {
		return true
	}
	member := gp.sim
	gp.sim = 0
	GC()
	gp.sim = member
	simCounts(gp) // or all that it allocates until its next turn would count for others
	simAfterGC()
	return true
}

// simUserGC is GC, called by a member.
func simUserGC() bool {
	if !sim.on || getg().sim == 0 {
		return simHosted(getg()) // a node would yield until the collector is done, more or less often
	}
	for n := simGC.cycles; simGC.cycles == n; {
		simGC.asked = true
		Gosched()
	}
	return true
}
