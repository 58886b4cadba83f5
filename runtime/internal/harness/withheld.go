//go:build go1.26

package harness

import (
	"fmt"
	"os"
	"time"
)

// This file ends a run that the executor repeats without a crash, to see whether the waits that the crash has
// interrupted would have ended. See script.Settings.Withheld.

// withholds reports whether the run has come to the crash that it leaves out.
func (h *Harness) withholds() bool { return h.script.Withheld != 0 && soonest() >= h.script.Withheld }

// endWithheld judges the waits that were in progress at the time of the crash, and ends the run.
func (h *Harness) endWithheld() {
	h.withheldEnd.Do(func() { // a move and a check may both restart a machine
		h.watchdog.Stop()
		lifecycle(fmt.Sprintf("this run leaves out the crashes from %v on, since they would end the waits of that time", h.script.Withheld.Round(time.Microsecond)))
		h.healAll()
		h.bringBack(h.names.Servers() &^ h.upServers())
		h.awaitQuiet() // a request is only judged when its client has given up
		h.checkHangs()
		os.Exit(0)
	})
}
