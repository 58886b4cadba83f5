package runtime

import _ "unsafe"

// simRank is another way to choose who runs: each goroutine has a random rank, the
// highest runs whenever it can, and at a few random points who runs gets the lowest.
// With d-1 such points an order of d operations that a bug needs comes up in at
// least one of n*k^(d-1) runs, for n goroutines and k points (Burckhardt, Kothari,
// Musuvathi, Nagarakatte, A randomized scheduler with probabilistic guarantees
// of finding bugs, ASPLOS 2010).
var simRank struct {
	on      bool
	changes [16]uint64 // points at which who runs gets the lowest rank, in ascending order
	next    int        // of them
	lowest  uint32     // rank that somebody has; those that were never changed are higher
	passed  int        // turns in a row for which the first in the queue was not chosen
	best    uint32     // highest rank among those who are ready
}

const simRankHigh = 1 << 31

// simRankInit draws the points of change among so many points.
func simRankInit(depth, points uint64) {
	r := &simRank
	r.on = true
	stream := simStreams.disturb
	r.lowest = simRankHigh
	for i := range r.changes {
		r.changes[i] = 1<<64 - 1
	}
	for n := range int(depth - 1) {
		x := 1 + simMix(&stream)%points
		i := n
		for ; i > 0 && r.changes[i-1] > x; i-- {
			r.changes[i] = r.changes[i-1]
		}
		r.changes[i] = x
	}
}

// simRankOf gives a new member its rank.
func simRankOf(name uint32) uint32 {
	x := simStreams.ranks ^ uint64(name)<<32
	return uint32(simMix(&x)) | simRankHigh
}

// simRankPoint preempts who runs if somebody with a higher rank can run, or if this is
// a point of change.
func simRankPoint() {
	r := &simRank
	gp := getg()
	change := simDisturb.points >= r.changes[r.next]
	if !change && r.best < gp.simRank && !simWoken() || !simMayYield() {
		return
	}
	if change {
		r.next++
		if simDraws(uint64(r.next)) {
			simRankLower(gp)
			mcall(simPreempt)
			return
		}
	}
	if r.best > gp.simRank || simWoken() {
		mcall(simPasses)
	}
}

// simRankLower gives gp the lowest rank.
func simRankLower(gp *g) {
	simRank.lowest--
	gp.simRank = simRank.lowest
}

// simPasses lets those be looked at who have just become runnable.
func simPasses(gp *g) {
	simYields(gp)
	goschedImpl(gp, false)
}

// simHighest returns where in the queue the goroutine with the highest rank is.
func simHighest(q *simQueue) int {
	r := &simRank
	best := 0
	r.best = 0
	for i := 1; i < q.len(); i++ {
		rank := q.at(i).gp.ptr().simRank
		if top := q.at(best).gp.ptr().simRank; rank > top {
			best, rank = i, top
		}
		r.best = max(r.best, rank)
	}
	if r.passed++; best == 0 {
		r.passed = 0
	} else if gp := q.at(best).gp.ptr(); r.passed > simStarving && simAlone(gp) {
		simRankLower(gp)
	}
	return best
}
