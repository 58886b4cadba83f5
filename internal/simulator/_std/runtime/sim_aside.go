package runtime

import _ "unsafe"

// simAside calls f so that the run does not notice, as long as f does not block: its locks are
// no points, and so take no time, what it draws is drawn again afterwards, and what it allocates
// brings no collection nearer.
//
//go:linkname simAside
func simAside(f func()) {
	gp, s := getg(), &simStreams
	keeps, turn, step, streams := gp.simKeeps, simTurn.n, s.step, s.simStepStreams
	outside := simGC.outside
	gp.simKeeps = true
	simCountsAs(true)
	defer func() {
		simCountsAs(outside)
		if gp.simKeeps = keeps; simTurn.n == turn {
			s.step, s.simStepStreams = step, streams
		}
	}()
	f()
}
