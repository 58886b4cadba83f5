package runtime

import (
	"internal/runtime/sys"
	"unsafe"
)

// simAlarm calls f in a new goroutine at a time since the run began. It is for the timers
// of the simulated kernel: the goroutine is neither delayed nor paused with the program,
// and the caller spends no time and draws no number.
//
//go:linkname simAlarm
func simAlarm(at int64, f func()) (cancel func() bool) {
	t := new(timer)
	t.init(simRing, f)
	streams := simStreams
	t.reset(simClock.begin+at, 0)
	simStreams = streams
	return t.stop
}

func simRing(arg any, _ uintptr, _ int64) {
	f, gp := arg.(func()), getg()
	newg := newproc1(*(**funcval)(unsafe.Pointer(&f)), gp, sys.GetCallerPC(), false, waitReasonZero)
	newg.simKeeps = true
	runqput(gp.m.p.ptr(), newg, false)
}

// simGoKeeper is like "go f()" for a goroutine that keeps the machine. It does so before it first
// runs: the program may reach a trigger, and stand still, earlier than that.
//
//go:linkname simGoKeeper
func simGoKeeper(f func()) {
	gp, pc := getg(), sys.GetCallerPC()
	systemstack(func() {
		newg := newproc1(*(**funcval)(unsafe.Pointer(&f)), gp, pc, false, waitReasonZero)
		newg.simKeeps = true
		simHideNew(newg, true)
		runqput(gp.m.p.ptr(), newg, true)
	})
}
