package runtime

import "unsafe"

// simMember reports whether the system calls of the calling goroutine go to package kernel.
//
//go:linkname simMember
//go:nosplit
func simMember() bool { return getg().sim != 0 && (!simHost.on || simNodeDisks) }

// simPin makes an argument of a system call one that stays right when the
// stack moves: one that points there becomes its distance from the top.
//
//go:linkname simPin
//go:nosplit
func simPin(p uintptr) uintptr {
	if s := getg().stack; s.lo <= p && p < s.hi {
		return simOnStack | (s.hi - p)
	}
	return p
}

// simLocate is the address that simPin was given, or where it is now.
//
//go:linkname simLocate
//go:nosplit
func simLocate(p uintptr) uintptr {
	if p>>61 == simOnStack>>61 {
		return getg().stack.hi - p&^simOnStack
	}
	return p
}

const simOnStack = 1 << 61 // no address and hardly a number

// simOutOfBubble takes the calling goroutine out of its bubble of testing/synctest
// while it is in the kernel, which has the clock of the simulation. For the bubble
// it runs all the time, as one does that waits for a real socket. The race detector
// does not see it either.
//
//go:linkname simOutOfBubble
func simOutOfBubble() unsafe.Pointer {
	simHide()
	gp := getg()
	b := gp.bubble
	gp.bubble = nil
	gp.simWorker.inKernel++
	return unsafe.Pointer(b)
}

// simIntoBubble puts it back.
//
//go:linkname simIntoBubble
func simIntoBubble(b unsafe.Pointer) {
	gp := getg()
	gp.bubble = (*synctestBubble)(b)
	gp.simWorker.inKernel--
	simShow()
}

// simSpend makes simulated time pass for who runs.
//
//go:linkname simSpend
func simSpend(ns int64) { simClock.now += ns }

// simNetwork returns what the simulated network begins with, and whether there is
// one. The latency is the most that a packet takes, -1 if nobody has said.
//
//go:linkname simNetwork
func simNetwork() (seed uint64, latency int64, on bool) {
	return sim.seed, simClock.latency, sim.on
}
