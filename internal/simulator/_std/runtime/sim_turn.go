package runtime

import (
	"internal/runtime/sys"
	"unsafe"
)

// simTurn says who runs, and who waits for the turn.
//
// A goroutine that becomes runnable arrives in the scheduler's ordinary
// queues. When a turn has ended simPick takes all members from there, in the
// order in which they came, and chooses one. So whatever wakes threads in the
// ordinary scheduler works as ever.
var simTurn struct {
	holder  guintptr // it keeps the turn while it is preempted, in a system call, or helps the collector
	last    guintptr // the holder, or who was it before
	again   bool     // the holder was preempted, and is runnable again
	yielded guintptr // gave up the turn and is runnable: it comes after those it has woken
	away    int64    // and only after so much time
	n       uint64   // number of the turn
	most    uint64   // the run ends after so many
	random  uint32   // how often in 256 not the one who has waited longest is next

	ready simQueue // in the order in which they became runnable
}

// simPick returns who runs next, or nil if it is up to the ordinary scheduler.
//
//go:yeswritebarrierrec
func simPick(pp *p) *g {
	if !sim.on {
		if simFree() {
			simHostedTurn(pp)
		}
		return nil
	}
	t := &simTurn
	simGather(pp)
	if gp := simOutsider(pp); gp != nil {
		return gp
	}
	if t.holder != 0 {
		if !t.again {
			return nil
		}
		t.again = false
		return t.holder.ptr()
	}
	simRecordRaces()
	if gp, busy := simCollect(); busy {
		return gp
	}
	simPause()
	for {
		if simClock.now >= simCluster.until {
			simPassTo(simClock.now)
		}
		simAwaitDebugger()
		if gp := simMailman(); gp != nil {
			t.holder.set(gp)
			return gp
		}
		simPoll()
		simFireTimers(pp)
		if simCluster.standing > 0 {
			simHold()
		}
		if t.ready.len() == 0 {
			if !simJump() {
				return nil // something real may still come
			}
			continue
		}
		gp := simMoveNext()
		if gp == nil {
			gp = simChoose()
			simHurry(gp)
			if simIsLate(gp) || simMove.on && simStrideWaits(gp) {
				continue
			}
		}
		if t.n++; t.n == t.most {
			sim.cause = "turns"
			fatal("the simulation has made all its turns")
		}
		if c := &simCluster; c.on {
			c.shared.State[c.machine].Made++
		}
		if t.n == simFork.turn && !simMove.on {
			simForkNow()
		}
		t.holder.set(gp)
		t.last.set(gp)
		sim.hash = (sim.hash ^ uint64(gp.sim)<<40 ^ uint64(simNow())) * 0x100000001b3
		simTraceTurn(gp)
		simClock.looks = 0
		return gp
	}
}

// simGather takes all members from the queues of the scheduler.
func simGather(pp *p) {
	if simTurn.yielded == 0 && runqempty(pp) && sched.runq.empty() {
		return
	}
	t := &simTurn
	var outside gQueue
	take := func(gp *g) {
		switch {
		case gp.sim == 0:
			outside.pushBack(gp)
		case gp == t.holder.ptr():
			simPreempted(gp)
		case gp == t.yielded.ptr():
		default:
			t.ready.add(gp, 0)
		}
	}
	// The global queue has what did not fit into the local one, so it is older.
	lock(&sched.lock)
	for !sched.runq.empty() {
		take(sched.runq.pop())
	}
	unlock(&sched.lock)
	for {
		gp, _ := runqget(pp)
		if gp == nil {
			break
		}
		take(gp)
	}
	if t.yielded != 0 {
		if t.away != 0 {
			simDelay(t.yielded.ptr(), t.away)
		} else {
			t.ready.add(t.yielded.ptr(), 0)
		}
		t.yielded, t.away = 0, 0
	}
	for !outside.empty() {
		runqput(pp, outside.pop(), false)
	}
}

// simOutsider returns a goroutine of the runtime that is runnable. They come
// first, so that what they do is over when the next turn begins.
func simOutsider(pp *p) *g {
	gp, _ := runqget(pp)
	return gp
}

// simCame reports whether gp, which the ordinary scheduler has found in a way
// of its own, is a member without the turn. Then it waits for it like the others.
func simCame(gp *g) bool {
	if !sim.on {
		return false
	}
	if gp.sim == 0 || gp == simTurn.holder.ptr() {
		simCounts(gp)
		return false
	}
	simTurn.ready.add(gp, 0)
	return true
}

// simChoose takes one of those who are ready.
func simChoose() *g {
	t := &simTurn
	k := 0
	if simRank.on {
		k = simHighest(&t.ready)
	} else if t.ready.len() > 1 {
		if x := t.last.ptr().simStep.random(simStreams.schedule); uint32(x&255) < t.random {
			k = int(x >> 33 % uint64(t.ready.len()))
		}
	}
	return t.ready.take(k)
}

// simGiveUp ends the turn of gp, which blocks, yields or ends.
func simGiveUp(gp *g) {
	if gp.sim != 0 && simTurn.holder.ptr() == gp && !simWaitsForHost(gp) {
		simTurn.holder = 0
	}
}

// simGosched is runtime.Gosched: who calls it wants the others to run first.
func simGosched(gp *g) {
	if simHosted(gp) {
		simHostedGosched(gp)
	}
	if simRank.on && gp.sim != 0 {
		simRankLower(gp)
	}
	simYields(gp)
}

// simYields ends the turn of gp, which stays runnable.
func simYields(gp *g) {
	if gp.sim != 0 && simTurn.holder.ptr() == gp && !simHost.on {
		simTurn.holder = 0
		simTurn.yielded.set(gp)
	}
}

// simHandsOver gives the turn to gp, which goes on in place of the holder.
func simHandsOver(gp *g) {
	if gp.sim != 0 && (sim.on || simHost.on) {
		simTurn.holder.set(gp)
	}
}

// simFree reports whether nobody has the turn, so that simPick has to choose.
func simFree() bool { return (sim.on || simHost.waiter != 0) && simTurn.holder == 0 }

// A simWaiter is a goroutine that waits for the turn, or until some time.
type simWaiter struct {
	_     sys.NotInHeap
	gp    guintptr
	until int64
}

// A simQueue is in memory that is not freed, as nothing may be allocated where it is used.
type simQueue struct {
	room     []simWaiter
	from, to int // those who wait are room[from:to]
}

func (q *simQueue) len() int { return q.to - q.from }

func (q *simQueue) at(k int) *simWaiter { return &q.room[q.from+k] }

func (q *simQueue) add(gp *g, until int64) {
	if n := q.len(); q.to == len(q.room) {
		room := q.room
		if 2*n >= len(room) {
			size := max(64, 2*len(room))
			p := persistentalloc(uintptr(size)*unsafe.Sizeof(simWaiter{}), 0, &memstats.other_sys)
			room = (*[1 << 24]simWaiter)(p)[:size]
		}
		copy(room, q.room[q.from:])
		q.room, q.from, q.to = room, 0, n
	}
	w := &q.room[q.to]
	w.gp.set(gp)
	w.until = until
	q.to++
}

// take removes the goroutine at k; the others keep their order. Mostly it is the first, and
// there may be thousands behind it.
func (q *simQueue) take(k int) *g {
	gp := q.at(k).gp.ptr()
	if at := q.from + k; k < q.len()/2 {
		copy(q.room[q.from+1:], q.room[q.from:at])
		q.from++
	} else {
		copy(q.room[at:], q.room[at+1:q.to])
		q.to--
	}
	return gp
}
