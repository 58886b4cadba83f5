package runtime

import (
	"internal/goarch"
	simabi "internal/runtime"
	"internal/runtime/atomic"
	"internal/runtime/syscall/linux"
)

// simAwaitDebugger stops this process in real time, if its Breakpoint has come. It is called
// between two turns, while the process has the turn, so the whole cluster waits.
func simAwaitDebugger() {
	c := &simCluster
	if !c.on {
		return
	}
	b := &c.shared.Breakpoint
	if b.State != simabi.PauseAsked || b.Machine != c.machine || simNow() < b.At {
		return
	}
	// With Yama only an ancestor may attach, unless the process allows it. Without, the call fails.
	const prctl, setPtracer, anyone = 157*goarch.IsAmd64 + 167*goarch.IsArm64, 0x59616d61, ^uintptr(0)
	linux.Syscall6(prctl, setPtracer, anyone, 0, 0, 0, 0)
	b.At = simNow()
	atomic.Store(&b.State, simabi.Paused)
	for atomic.Load(&b.State) == simabi.Paused {
		simFutexWait(&b.State, simabi.Paused)
	}
	simWatch.seen, simWatch.spins = 0, false // that was no long turn
}
