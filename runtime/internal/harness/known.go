//go:build go1.26

package harness

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// An extension keeps known failures from using up the time to recover, which all final checks share.
type extension struct {
	extendedTo  time.Duration
	extendedFor spec.Set // the machines whose known end has begun the recovery again
}

// refundIfKnown is called after a final check, with the number of known failures and the time to recover that
// there were before it. After a further known failure, the later checks get all of that time.
func (h *Harness) refundIfKnown(known int, left time.Duration) {
	if h.block.Status.Passed.Checks > known {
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

// extendRecovery leaves at least some time to recover, from now on.
func (h *Harness) extendRecovery(left time.Duration) {
	h.extendedTo = max(h.extendedTo, Now()+left-h.overslept)
	isWatched := h.watchdog.Stop() // not during views
	if isWatched {
		h.watchdog.Reset(h.untilStuck())
	}
}
