//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// This file moves the deadline of the recovery. All final checks share that deadline, so a failure that the user has
// marked as known could otherwise use up the time of the later checks.

// refundIfKnown gives back the time that a final check has taken, if the check has ended in a known failure. The
// arguments are from before the check: the number of known failures, and the time that was left to recover.
func (rv *recovery) refundIfKnown(knownBefore int, left time.Duration) {
	if rv.block.Status.Passed.Checks > knownBefore {
		rv.extendRecovery(left)
	}
}

// recoverFromKnownEnd treats a known exit or panic during the recovery like a last fault. It does so once for each
// machine, because a run with a crash loop has to end too.
func (rv *recovery) recoverFromKnownEnd(m int) {
	if rv.block.Status.Healed && !rv.extendedFor.Has(m) {
		rv.extendedFor |= spec.Only(m)
		rv.extendRecovery(rv.outages.recovery())
	}
}

// extendRecovery moves the deadline so that at least the given time is left.
func (rv *recovery) extendRecovery(left time.Duration) {
	rv.extendedTo = max(rv.extendedTo, Now()+left-rv.overslept)
	isWatched := rv.watchdog.Stop() // the watchdog is off while views are compared, and must stay off
	if isWatched {
		rv.watchdog.Reset(rv.untilStuck())
	}
}
