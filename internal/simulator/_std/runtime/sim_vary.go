package runtime

import _ "unsafe"

// simVary has what else differs between two runs on a real machine, if the world asks for it.
var simVary struct {
	listings bool   // directories list their entries in an order that follows from the seed
	pools    bool   // sync.Pool.Get misses the latest Put now and then
	gets     uint64 // so far
}

//go:linkname simListings
func simListings() bool { return simVary.listings }

// simMigrated reports whether the caller of sync.Pool.Get acts as if it had moved to another
// processor since the last Put. With GOMAXPROCS(1), as in testing.AllocsPerRun, there is none.
//
//go:linkname simMigrated
func simMigrated() bool {
	gp := getg()
	if !simVary.pools || gp.sim == 0 || simMaxProcs(0) == 1 {
		return false
	}
	simVary.gets++
	return gp.simStep.random(simStreams.disturb+simVary.gets)%2 == 0
}

// On a real machine a goroutine that never rests, such as one with a fast ticker, keeps no other
// from running, and a delay costs no more than its length. These bounds make that so here.
const (
	simStarving = 1000 // turns for which ranks may pass over the goroutine that has waited longest
	simRestless = 5000 // turns during a delay after which the clock speeds up
)

// simAlone reports whether gp belongs to an ordinary process, not to a machine of a cluster.
func simAlone(gp *g) bool { return !simCluster.on && gp.simGroup == nil }

// simHurry is called for each turn. It speeds up the clock while others are busy during a
// delay, but never beyond the end of the delay.
func simHurry(gp *g) {
	l := &simLate
	if l.first == 0 {
		l.turns = 0
		return
	}
	if l.turns++; l.turns > simRestless && simAlone(gp) {
		simClock.now = max(simClock.now, min(simClock.now+(l.turns-simRestless)*1000, l.first))
	}
}

// Linux wakes a sleeping thread up to 50 µs late. Without that, a loop that works for a second and
// sleeps for a microsecond in between would do hundreds of times its real work.
const (
	simTimerSlack = 50_000 // nanoseconds
	simExactNaps  = 1000   // shorter sleeps that are exact, so that they still order goroutines
)

// simSlack returns when a sleep ends that is meant to end at when.
func simSlack(when int64) int64 {
	gp, c := getg(), &simClock
	if gp.sim == 0 || gp.bubble != nil || !simAlone(gp) || when <= c.now || when-c.now >= simTimerSlack {
		return when
	}
	if c.naps++; c.naps <= simExactNaps {
		return when
	}
	return c.now + simTimerSlack
}
