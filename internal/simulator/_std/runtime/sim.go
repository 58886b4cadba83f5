// Package runtime: a process that is a function of a seed.
//
// If IJONGO_SEED is set, the main goroutine enters a simulation before any
// package is initialised, and every goroutine that it starts is in it too.
// One of them has the turn until it blocks, yields or ends; who is next, what
// time it is and every random number follow from the seed. The runtime's own
// goroutines stay outside, and run between two turns.
package runtime

import (
	simabi "internal/runtime"
	"internal/stringslite"
)

// sim is the simulation. GOMAXPROCS is 1: whoever runs may use it without a lock.
var sim struct {
	asked bool   // IJONGO_SEED is set
	given string // its value
	on    bool
	seed  uint64 // hashed, so that neighbours have nothing in common

	members uint32 // goroutines so far
	cause   string // why it ends, if not by an exit
	hash    uint64 // of all decisions
}

// simSeed looks for IJONGO_SEED when the process starts, long before the
// environment can be read as usual: the keys of hash functions are drawn now.
func simSeed(random *[32]byte) {
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		seed, ok := stringslite.CutPrefix(gostringnocopy(argv_index(argv, i)), simSeedPrefix)
		if !ok || seed == "" || simInherited(seed) {
			continue
		}
		n, ok := simNumber(seed)
		if !ok {
			simBadEnv(simabi.EnvSeed, "want a decimal number")
		}
		sim.asked, sim.given = true, seed
		simSmallPages()
		sim.seed = simMix(&n)
		for x, k := sim.seed, 0; k < len(random); k++ {
			random[k] = byte(simMix(&x))
		}
		return
	}
}

// simEnter makes the main goroutine the first member, and reports whether it has.
func simEnter() bool {
	if !sim.asked {
		return false
	}
	simConfigure()
	simClock.now = 1
	simCluster.until = simNever
	simJoinCluster()
	simStartCollector()
	sim.members = 1
	gp := getg()
	gp.sim, gp.simStep, gp.simRank = 1, simStep{name: 1}, simRankOf(1)
	simTurn.holder.set(gp)
	simTurn.last.set(gp)
	sim.on = true
	return true
}

// simJoin decides whether a new goroutine is a member. Those that run
// finalizers and cleanups are, as these are the program's code.
func simJoin(newg, parent *g) {
	newg.simWorker = simWorkerState{request: parent.simWorker.request}
	if parent.sim == 0 {
		return
	}
	if isSystemGoroutine(newg, true) {
		return
	}
	simHandsWork(parent)
	sim.members++
	newg.sim, newg.simGroup = sim.members, parent.simGroup
	newg.simClient = simClient{socket: parent.simClient.socket, answers: parent.simClient.answers}
	newg.simStep = parent.simStep.start()
	newg.simRank = simRankOf(newg.simStep.name)
	simTested(newg)
	simNoteStart(newg, parent)
}

// simLeave takes the calling goroutine out: it waits for something that comes
// from outside of the process.
func simLeave() {
	gp := getg()
	simGiveUp(gp)
	gp.sim = 0
}

// simEnds is called before the process ends.
func simEnds(code int, cause string) {
	if !sim.on {
		return
	}
	sim.on = false
	panics, machine := cause == "panic", simCluster.on
	cause = simCause(cause)
	simReportEnd(cause, code)
	if !panics { // it has yet to print its stack, and others may end the run
		simLeaveCluster(code, cause)
	}
	if cause == "leaks" {
		exit(int32(code)) // it would have ended as if nothing were wrong
	}
	if raceenabled && machine && !panics {
		exit(int32(code)) // the race detector would sleep, and print while other machines run
	}
}

// simPanicked is called after a panic has been printed.
func simPanicked() { simLeaveCluster(2, simCause("panic")) }

// simCause is why the process ends, if there is more to it than how.
func simCause(how string) string {
	if sim.cause != "" {
		return sim.cause
	}
	if simTimedOut() {
		return "timeout"
	}
	return how
}

// simCPUs is the number of processors that a simulated process sees, whatever
// the real machine has.
const simCPUs = 4

// simMaxProcs is runtime.GOMAXPROCS. A program gets back what it has set, but still only one of
// its goroutines runs at a time.
func simMaxProcs(n int) int {
	own := getg().simOwn()
	before := own.procs
	if n > 0 {
		own.procs = n
	}
	if before == 0 {
		return simCPUs
	}
	return before
}

// simStack is the size with which a stack begins.
const simStack = 16 << 10

// simProcs is GOMAXPROCS: one goroutine runs at a time.
func simProcs(n int32) int32 {
	if !sim.asked {
		return n
	}
	sched.customGOMAXPROCS = true // it is never adapted
	numCPUStartup = simCPUs
	startingStackSize = simStack
	return 1
}

// simTimedOut reports whether package testing panics as a test has taken too long.
func simTimedOut() bool {
	p := getg().m.curg
	if p == nil || p._panic == nil {
		return false
	}
	s, ok := p._panic.arg.(string)
	return ok && stringslite.HasPrefix(s, "test timed out after ")
}
