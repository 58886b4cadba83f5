package runtime

import (
	"internal/abi"
	simabi "internal/runtime"
	"internal/runtime/sys"
	"internal/stringslite"
	_ "unsafe"
)

// simClock is the time of the simulation. It moves a little with every turn and
// every look at it, and jumps to the next timer when nobody can run.
var simClock struct {
	now     int64  // nanoseconds since the start
	begin   int64  // of the run, if the process makes several
	date    string // IJONGO_DATE
	epoch   int64  // the same, in nanoseconds since 1970
	timers  timers
	step    simStep  // that of whoever runs the timers
	turn    int64    // what a turn costs
	latency int64    // the most that a packet takes; -1: the simulated network decides
	looks   int      // operations of this turn that could have blocked
	tired   guintptr // who did too many of them last
	longer  int      // how often in a row
	naps    int      // sleeps shorter than the timer slack
}

const (
	simLook = 50   // what a look at the clock costs, in nanoseconds
	simWork = 10   // what is done between two points where a goroutine could be preempted
	simSpin = 1000 // who does so many operations in a turn lets others run
)

// simNano is nanotime, by the clock of the calling goroutine.
func simNano() int64 {
	if getg().sim == 0 {
		return nanotime()
	}
	if simHost.on {
		return simNodeOf(getg()).now
	}
	simClock.now += simLook
	simTires()
	return simClock.now
}

// simWall is time.now.
func simWall() (sec int64, nsec int32, mono int64) {
	gp := getg()
	switch user := gp.m.curg; {
	case gp.sim != 0:
		mono = simNano()
	case gp == gp.m.g0 && user != nil && user.sim != 0:
		// A member reads the channel of a timer that has expired. It has just paid for a
		// look at the clock, and fills the channel on the system stack.
		mono = simClock.now
	default:
		if now, ok := simEarlyTime(); ok {
			return now / 1e9, int32(now % 1e9), 0
		}
		return time_now()
	}
	if simHost.on { // a node's times have no monotonic reading, which would count from the start of the process
		if gp.sim == 0 {
			gp = gp.m.curg
		}
		now := simNodeOf(gp).now
		return now / 1e9, int32(now % 1e9), 0
	}
	wall := simClock.epoch + mono - simClock.begin + gp.simOwn().skew
	return wall / 1e9, int32(wall % 1e9), mono
}

// simReadEarly is the clock of a host of nodes before its first run. It is nil in most other programs, and is
// described in runtime/internal/common/draw.
//
//go:linkname simReadEarly github.com/ijongo/ijongo/runtime/internal/goroutines.early
var simReadEarly func(getenv func(string) string) (now int64, ok bool)

// simEarlyTime reads that clock, if it is the caller's.
func simEarlyTime() (now int64, ok bool) {
	if gp := getg(); simReadEarly == nil || sim.asked || gp.sim != 0 || gp != gp.m.curg || gp.m.locks != 0 {
		return 0, false
	}
	return simReadEarly(gogetenv)
}

// simSetDate sets the wall clock from IJONGO_DATE.
func simSetDate() {
	c := &simClock
	if c.date == "" {
		c.date = simabi.FixedDate
	}
	var ok bool
	if c.epoch, ok = simabi.ParseDate(c.date); !ok {
		simBadEnv(simabi.EnvDate, c.date+" is no date ("+simabi.DateForms+")")
	}
}

// simEpoch is the wall clock at the start of a run, in nanoseconds since 1970.
//
//go:linkname simEpoch
func simEpoch() int64 { return simClock.epoch }

// simSkew sets by how much the clock on the wall is off.
//
//go:linkname simSkew
func simSkew(ns int64) { getg().simOwn().skew = ns }

// simTimers returns the timers that belong to the clock of the calling
// goroutine: if it is a member, those of the simulation.
func simTimers(local *timers) *timers {
	if gp := getg(); simHosted(gp) {
		return &simNodeOf(gp).timers
	}
	if getg().sim != 0 {
		return &simClock.timers
	}
	return local
}

// simNoteTimer notes how long a server of a cluster is ready to wait. Machines that share
// the process of the harness note it in the State of that.
func simNoteTimer(when int64) {
	if gp := getg(); simHosted(gp) {
		simNoteNodeTimer(gp, when)
		return
	}
	if class, ok := simTimerClass(when - simClock.now); ok {
		simCluster.shared.State[simCluster.machine].Timers |= 1 << class
	}
	simNameTimer(when - simClock.now)
}

// simTimerClass returns the class of a timer, if that is long and the calling goroutine is a server's.
func simTimerClass(lasts int64) (class int, ok bool) {
	if gp := getg(); !simCluster.on || gp.sim == 0 || gp.simKeeps || gp.bubble != nil || gp.simMachineNumber() == 0 {
		return 0, false
	}
	return simabi.TimerClass(lasts)
}

// simNameTimer describes a timer or deadline that the calling goroutine sets, if it is the first of its class.
// It notes the magnitude of every timer.
//
//go:linkname simNameTimer
func simNameTimer(lasts int64) {
	if gp := getg(); lasts > 0 && simFollowed(gp) && gp.bubble == nil && gp.simMachineNumber() != 0 {
		simCredit.Timeouts |= 1 << (sys.Len64(uint64(lasts)) - 1)
	}
	class, ok := simTimerClass(lasts)
	if !ok || simCluster.shared.LongTimers[class].Lasts != 0 || getg().simWorker.inKernel > 0 {
		return
	}
	if name := simTimerOwner(); name != "" {
		t := &simCluster.shared.LongTimers[class]
		t.Lasts = lasts
		copy(t.Func[:], name)
	}
}

// simTimerPackages set timers on behalf of their callers.
var simTimerPackages = [...]string{"runtime.", "time.", "context.", "internal/poll.", "os.", "net.", "crypto/tls."}

// simTimerOwner returns the function for which those are setting a timer. It returns "" if that is the kernel's,
// which waits for a packet or injects a delay.
//
//go:noinline
func simTimerOwner() string {
	var pcs [16]uintptr
frames:
	for _, pc := range pcs[:callers(0, pcs[:])] {
		f := findfunc(pc - 1)
		if !f.valid() {
			continue
		}
		u, at := newInlineUnwinder(f, pc-1)
		name := u.srcFunc(at).name()
		for _, prefix := range &simTimerPackages {
			if stringslite.HasPrefix(name, prefix) {
				continue frames
			}
		}
		if stringslite.HasPrefix(name, "internal/") {
			break
		}
		return name
	}
	return ""
}

// simFireTimers runs the timers whose time has come, and calls those who were late.
func simFireTimers(pp *p) {
	simCallLate()
	simExpireCue()
	ts := &simClock.timers
	if w := ts.wakeTime(); w == 0 || w > simClock.now {
		return
	}
	gp := getg()
	gp.sim, gp.simStep = 1, simClock.step // what a timer starts is a member
	ts.check(simClock.now, nil)
	gp.sim, simClock.step = 0, gp.simStep
	if ts.zombies.Load() > int32(ts.len.Load()/4) {
		ts.lock()
		ts.adjust(simClock.now, true)
		ts.unlock()
	}
	simGather(pp)
}

// simPoll lets those go on whose real descriptor is ready: a pipe, or a socket that is
// not simulated. Where the other end is in this process too, that is the same in each run.
func simPoll() {
	if !netpollinited() || !netpollAnyWaiters() {
		return
	}
	list, delta := netpoll(0)
	for !list.empty() {
		gp := list.pop()
		if gp.simOwn().ended {
			continue
		}
		casgstatus(gp, _Gwaiting, _Grunnable)
		simTurn.ready.add(gp, 0)
	}
	netpollAdjustWaiters(delta)
}

// simJump moves the clock to when somebody can run. It reports false if there
// is no such time, and something outside of the process may still come.
func simJump() bool {
	next := simClock.timers.wakeTime()
	for _, u := range [...]int64{simLate.first, simCue.deadline} {
		if u != 0 && (next == 0 || u < next) {
			next = u
		}
	}
	if simCluster.on {
		return simJumpTogether(next)
	}
	if next == 0 || simLate.first == 0 && simOnlyAlarm() {
		if netpollAnyWaiters() {
			return false
		}
		simDeadlock()
	}
	simClock.now = max(simClock.now, next)
	return true
}

// simJumpTogether is simJump on a machine of a cluster, where others may come first.
func simJumpTogether(next int64) bool {
	if next == 0 {
		next = simNever
	}
	if next >= simCluster.until || next == simNever {
		if !simPassTo(next) {
			simDeadlock()
		}
		return true
	}
	simClock.now = max(simClock.now, next)
	return true
}

func simDeadlock() {
	sim.cause = "deadlock"
	fatal("all goroutines are asleep - deadlock!")
}

// simOnlyAlarm reports whether nobody waits for a timer but package testing, which ends
// tests that take too long.
func simOnlyAlarm() bool {
	ts := &simClock.timers
	if int32(ts.len.Load())-ts.zombies.Load() > 1 {
		return false
	}
	ts.lock()
	ts.adjust(simClock.now, true)
	only := len(ts.heap) == 1 && simIsAlarm(ts.heap[0].timer)
	ts.unlock()
	return only
}

func simIsAlarm(t *timer) bool {
	if t.isChan || t.arg == nil || efaceOf(&t.arg)._type.Kind() != abi.Func {
		return false
	}
	f := (*funcval)(efaceOf(&t.arg).data)
	return funcname(findfunc(f.fn)) == "testing.(*M).startAlarm.func1"
}

// simTires lets others run when a goroutine does much without blocking. On
// a real machine they would run beside it. If it goes on, more time passes: it may wait for
// a timer, and be done with real seconds of work only.
func simTires() {
	c := &simClock
	if c.looks++; c.looks < simSpin || !simMayYield() {
		return
	}
	if gp := getg(); c.tired.ptr() != gp {
		c.tired.set(gp)
		c.longer = 0
	}
	c.now += 10_000 << c.longer
	c.longer = min(c.longer+1, 6)
	Gosched()
}

// simMayYield reports whether the calling goroutine can give up its turn here.
func simMayYield() bool {
	gp := getg()
	return sim.on && gp.sim != 0 && gp == gp.m.curg && gp.m.locks == 0 && gp.m.preemptoff == ""
}
