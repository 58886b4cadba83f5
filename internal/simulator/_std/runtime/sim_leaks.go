package runtime

import (
	simabi "internal/runtime"
	"internal/stringslite"
	_ "unsafe"
)

// simLeaks looks for goroutines that tests leave behind.
var simLeaks struct {
	patience int64  // how long they have to end after the tests; 0: nobody looks
	timers   int64  // how long the timers that they leave may fire
	first    uint32 // member that package testing has started
}

// simTested notes when the tests begin. What runs before, since an init function or
// TestMain has started it, is not theirs.
func simTested(newg *g) {
	l := &simLeaks
	if l.patience != 0 && l.first == 0 && stringslite.HasPrefix(funcname(findfunc(newg.gopc)), "testing.") {
		l.first = newg.sim
	}
}

// simLeft returns the exit code of a process that would end with code: it fails if
// the tests have left goroutines behind, which it prints.
func simLeft(code int) int {
	l := &simLeaks
	if !sim.asked && code == 0 { // a plain run, for comparison
		if patience, ok := simDuration(gogetenv(simabi.EnvLinger)); ok {
			timeSleep(patience)
		}
	}
	if !sim.on || code != 0 || l.first == 0 {
		return code
	}
	timeSleep(l.patience)
	gp := getg()
	systemstack(func() {
		tracebacksomeothers(gp, func(gp *g) bool {
			left := gp.sim > l.first && !isSystemGoroutine(gp, false) && !simHidesGoroutine(gp)
			if left && code == 0 {
				code = 1
				sim.cause = "leaks"
				print("\nijongo: the tests have left goroutines behind:\n")
			}
			return left
		})
	})
	return code
}

// simOutlive is called when the tests are over. It reports whether timers are left, and lets them fire if the
// world says so. Tickers never end, so the number of turns is limited too.
//
//go:linkname simOutlive
func simOutlive() {
	const step, mostTurns = 1e9, 100_000
	pending := func() bool { return int32(simClock.timers.len.Load()) > simClock.timers.zombies.Load() }
	if !sim.on || simCluster.on || !pending() {
		return
	}
	if simReport.open {
		simReport.string("timers\n")
	}
	for until, turns := simClock.now+simLeaks.timers, simTurn.n+mostTurns; simClock.now < until && simTurn.n < turns && pending(); {
		timeSleep(step)
	}
}
