//go:build go1.27

package executor

import "github.com/ijongo/ijongo/runtime/internal/common/abi"

// A recheckBudget limits how often a search or a shrinker rechecks a run, that is, repeats it without a crash that may
// have hidden a deadlock. Two interrupted waits are of one sort if their stacks are equal. A correct server has the
// same few sorts at most of its crashes, so each sort is rechecked less and less often.
type recheckBudget struct {
	met, rechecked map[uint64]int // how often each sort of wait was interrupted, and rechecked
	earned, spent  float64        // what rechecks may cost, and have cost, in scheduling steps
}

// recheckShare is the part of the cost of all runs that rechecks may have, beyond the first of each sort of wait.
const recheckShare = 0.05

// choose returns the crash of a run that is to be rechecked, or nil. A recheck costs fullCost, as much as the run from
// its start. The run itself has cost paid, which is less if it began at a snapshot.
func (b *recheckBudget) choose(crashes []suspectCrash, paid, fullCost float64) (chosen *suspectCrash) {
	if b.met == nil {
		b.met = map[uint64]int{}
		b.rechecked = map[uint64]int{}
	}
	b.earned += recheckShare * paid
	for i := range crashes {
		for _, w := range crashes[i].waits {
			b.met[w.Sort]++
			if chosen == nil && b.isDue(w) {
				chosen = &crashes[i]
			}
		}
	}
	if chosen == nil {
		return nil
	}
	b.spent += fullCost
	for _, w := range chosen.waits {
		b.rechecked[w.Sort]++
	}
	return chosen
}

// isDue reports whether a wait deserves a recheck. A sort of wait is due when runs have met it 1, 4, 16, ... times, if
// the budget allows. A likely hang gets its first recheck whatever the budget.
func (b *recheckBudget) isDue(w abi.InterruptedWait) bool {
	rechecks := b.rechecked[w.Sort]
	isLikelyHang := w.AtLock || w.Abandoned
	if isLikelyHang && rechecks == 0 {
		return true
	}
	dueAt := 1 << (2 * rechecks) // 4 to the power of rechecks
	return b.met[w.Sort] >= dueAt && b.spent <= b.earned
}

// refund takes back a recheck that has found a failure, so that the next candidate of a shrinker gets one too.
func (b *recheckBudget) refund(c *suspectCrash) {
	b.spent = 0
	for _, w := range c.waits {
		delete(b.rechecked, w.Sort)
	}
}
