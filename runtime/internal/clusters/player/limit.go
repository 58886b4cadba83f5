//go:build go1.27

package player

import "os"

// The harness compares the cost of a run with its limit (control.Limit) whenever it has a turn
// anyway. It only uses shared memory for that, so a run that goes on equals its replay, which has
// no limit.

// checkCost ends the run if it has passed its limit and the executor has asked for a cut. The
// check is the final one that has just failed, or "".
func (mt *meter) checkCost(check string) {
	limit, healed, turns := &mt.block.Limit, mt.block.Status.Healed, mt.turns()
	if limit.Review(turns, healed, check) {
		os.Exit(0)
	}
	if !healed && mt.outages.acted < mt.outages.over { // an outage is long on purpose, so its cost does not add up
		limit.Counted = turns
	}
}

// checkCostAtStep is checkCost when the step with an index is about to act.
func (mt *meter) checkCostAtStep(i int) {
	const measureEvery = 8 // steps
	if mt.checkCost(""); mt.block.Limit.EachStep {
		mt.block.Limit.Counted = mt.turns()
	}
	if i%measureEvery == measureEvery-1 {
		mt.measure()
	}
}

// turns returns those of all machines, as far as the simulator has published them.
func (mt *meter) turns() uint64 {
	sum := mt.head.Summary.Turns
	for m := range mt.names {
		sum += mt.head.State[m].Turns
	}
	if int64(sum) < 0 { // a process that makes many runs has published nothing since this one began
		return 0
	}
	return sum
}

// measure brings turns up to date when the present turn ends. A process publishes its turns when it
// lets another one run, so the one process of a cluster has to pause for that.
func (mt *meter) measure() {
	if limit := &mt.block.Limit; mt.OneProcess && limit.Turns > 0 && !limit.Passed {
		mt.showExecutor()
	}
}
