package runtime

import _ "unsafe"

// simCue is where the harness of a cluster waits for the cue of a step. Its deadline is no timer.
// A steered run waits for a time, and its replay for the trigger that came first, so their deadlines
// differ. In the heap that would change when stopped timers leave it, which a program can see: one
// that is used again costs a look at the clock and a random number only if it has left.
var simCue struct {
	waiter   guintptr
	deadline int64 // 0 if no goroutine waits
}

// simAwaitCue blocks until simGiveCue, or until a time since the run began.
//
//go:linkname simAwaitCue
func simAwaitCue(deadline int64) {
	if deadline <= simNow() {
		return
	}
	simCue.waiter.set(getg())
	simCue.deadline = simClock.begin + deadline
	gopark(nil, nil, waitReasonSleep, traceBlockSleep, 1)
}

// simGiveCue ends the wait in simAwaitCue, if there is one.
//
//go:linkname simGiveCue
func simGiveCue() {
	if gp := simTakeCue(); gp != nil {
		goready(gp, 1)
	}
}

// simExpireCue ends that wait if its deadline has come. It is called between two turns.
func simExpireCue() {
	if d := simCue.deadline; d != 0 && d <= simClock.now {
		gp := simTakeCue()
		casgstatus(gp, _Gwaiting, _Grunnable)
		simTurn.ready.add(gp, 0)
	}
}

// simTakeCue removes the goroutine that waits, and returns it or nil.
func simTakeCue() *g {
	gp := simCue.waiter.ptr()
	simCue.waiter, simCue.deadline = 0, 0
	return gp
}
