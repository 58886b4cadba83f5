//go:build go1.27

package player

import "os"

// The harness compares the cost of a run with its limit (control.Limit) whenever it has a turn
// anyway. It only uses shared memory for that, so a run that goes on equals its replay, which has
// no limit.

// checkCost ends the run if it has passed its limit and the executor has asked for a cut. The
// check is the final one that has just failed, or "".
func (h *Harness) checkCost(check string) {
	limit, healed, turns := &h.block.Limit, h.block.Status.Healed, h.turns()
	if limit.Review(turns, healed, check) {
		os.Exit(0)
	}
	if !healed && h.acted < h.over { // an outage is long on purpose, so its cost does not add up
		limit.Counted = turns
	}
}

// checkCostAtStep is checkCost when the step with an index is about to act.
func (h *Harness) checkCostAtStep(i int) {
	const measureEvery = 8 // steps
	if h.checkCost(""); h.block.Limit.EachStep {
		h.block.Limit.Counted = h.turns()
	}
	if i%measureEvery == measureEvery-1 {
		h.measure()
	}
}

// turns returns those of all machines, as far as the simulator has published them.
func (h *Harness) turns() uint64 {
	sum := h.head.Summary.Turns
	for m := range h.names {
		sum += h.head.State[m].Turns
	}
	if int64(sum) < 0 { // a process that makes many runs has published nothing since this one began
		return 0
	}
	return sum
}

// measure brings turns up to date when the present turn ends. A process publishes its turns when it
// lets another one run, so the one process of a cluster has to pause for that.
func (h *Harness) measure() {
	if limit := &h.block.Limit; h.OneProcess && limit.Turns > 0 && !limit.Passed {
		h.showExecutor()
	}
}
