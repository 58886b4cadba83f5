//go:build go1.27

package player

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file checks that writes which succeeded earlier in a run still succeed after its faults and restarts. A write
// can cover up lost data, so these checks come after the checks that read.

// A write is a call of package calls, and the error of its latest repetition.
type write struct {
	view.Write
	err error
}

// writes returns the calls to repeat. It omits a call that has also failed in the twin, which is the same run with
// waits in place of the restarts.
func (vw *views) writes() (all []write) {
	for _, client := range vw.Views {
		for _, w := range client.Writes(vw.order) {
			if !vw.filter.Expired[w.Text] {
				all = append(all, write{Write: w})
			}
		}
	}
	return all
}

// repeatAll repeats each write once, and returns the writes that have failed.
func repeatAll(writes []write) (failed []write) {
	for _, w := range writes {
		w.err = w.Repeat()
		if w.err != nil {
			failed = append(failed, w)
		}
	}
	return failed
}

// repeatWrites demands that calls succeed again after the restarts between views. A correct server may refuse a
// call, for example because a quota is used up. So the failure counts only if the call succeeds in a twin.
func (vw *views) repeatWrites() {
	if vw.order.Learn {
		return
	}
	hasRestarted := vw.viewed.Made&view.Restarts != 0
	if !hasRestarted || vw.hasDiffered { // if the views have differed, the object of a call may be lost
		return
	}
	began := Now()
	failed := repeatAll(vw.writes())
	for pause := firstPause; len(failed) > 0 && Now()-began <= vw.viewPatience(); pause *= 2 {
		vw.pauseViews(began, pause)
		failed = repeatAll(failed)
		vw.discountViewing()
	}
	for _, w := range failed {
		vw.viewed.Failed = &view.Moment{At: Now(), Writes: true}
		vw.saveViews()
		Fail(vw.Spec, restartCheck, w.Method+"() fails", fmt.Sprintf("%s has succeeded before, and fails after a restart: %v\n"+
			"(if it needs something that a restart may lose, add the line \"mask %s()\" to %s)", w.Text, w.err, w.Method, vw.order.File))
	}
	vw.viewed.Failed = nil
}
