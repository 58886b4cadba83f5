package runtime

import "internal/stringslite"

// Leak checkers recognise goroutines by their stacks, so these must look as they do without the
// simulation. GOTRACEBACK=system shows everything.

// simOwnFunc reports whether a function belongs to the simulation.
func simOwnFunc(name string) bool {
	for _, p := range [...]string{"runtime.Sim", "runtime.sim", "runtime.(*simCThread).", "sync.sim", "syscall.sim", "testing.sim", "internal/poll.sim", "internal/syscall."} {
		if stringslite.HasPrefix(name, p) {
			return true
		}
	}
	return false
}

// simSkipFrames moves u past the frames of the simulation at the top of a stack, and past
// what they have called. It hides nothing of a panic.
func simSkipFrames(u *unwinder) {
	if level, _, _ := gotraceback(); !sim.asked || level > 1 || getg().m.throwing >= throwTypeRuntime {
		return
	}
	for ahead := *u; ahead.valid(); {
		name := funcname(ahead.frame.fn)
		own := simOwnFunc(name)
		if name == "runtime.gopanic" || !own && !simInner(name) {
			return
		}
		if ahead.next(); own {
			*u = ahead
		}
	}
}

// simHidesFunc reports whether a frame in the middle of a stack is left out. A goroutine that
// panics shows all, also if that does not end the process: they tell whose fault it is.
func simHidesFunc(name string) bool {
	gp := getg().m.curg
	return sim.asked && panicking.Load() == 0 && (gp == nil || gp._panic == nil || gp._panic.goexit) && simOwnFunc(name)
}

// simHidesGoroutine reports whether gp works for the simulated kernel. The goroutines of
// machines that share a process also begin there, but are the program's.
func simHidesGoroutine(gp *g) bool {
	return gp.sim != 0 && simAlone(gp) && simOwnFunc(funcname(findfunc(gp.startpc)))
}
