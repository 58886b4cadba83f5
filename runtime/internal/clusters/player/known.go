//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// An extension moves the deadline of the recovery. All final checks share that deadline, so a failure that the user has
// marked as known could otherwise use up the time of the later checks.
type extension struct {
	extendedTo  time.Duration // the new deadline, or 0
	extendedFor spec.Set      // the machines whose known exit or panic has already moved it
}

// refundIfKnown gives back the time that a final check has taken, if the check has ended in a known failure. The
// arguments are from before the check: the number of known failures, and the time that was left to recover.
func (h *Harness) refundIfKnown(knownBefore int, left time.Duration) {
	if h.block.Status.Passed.Checks > knownBefore {
		h.extendRecovery(left)
	}
}

// recoverFromKnownEnd treats a known exit or panic during the recovery like a last fault. It does so once for each
// machine, because a run with a crash loop has to end too.
func (h *Harness) recoverFromKnownEnd(m int) {
	if h.block.Status.Healed && !h.extendedFor.Has(m) {
		h.extendedFor |= spec.Only(m)
		h.extendRecovery(h.recovery())
	}
}

// extendRecovery moves the deadline so that at least the given time is left.
func (h *Harness) extendRecovery(left time.Duration) {
	h.extendedTo = max(h.extendedTo, Now()+left-h.overslept)
	isWatched := h.watchdog.Stop() // the watchdog is off while views are compared, and must stay off
	if isWatched {
		h.watchdog.Reset(h.untilStuck())
	}
}
