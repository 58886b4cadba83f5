//go:build go1.27

package player

import (
	"fmt"
	"os"
	"time"
)

// A crash can hide a deadlock, because it ends the waiting goroutines. So the executor may repeat a run with the crash
// withheld, to see whether they would have waited for ever. This file ends such a run. See compiled.Settings.Withheld.

// withholds reports whether the run has come to the crash that it leaves out.
func (h *Harness) withholds() bool { return h.script.Withheld != 0 && soonest() >= h.script.Withheld }

// endWithheld judges the waits that were in progress at the time of the crash, and ends the run.
func (h *Harness) endWithheld() {
	h.withheldEnd.Do(func() { // a request and a check may both restart a machine
		h.watchdog.Stop()
		lifecycle(fmt.Sprintf("this run leaves out the crashes from %v on, since they would end the waits of that time", h.script.Withheld.Round(time.Microsecond)))
		h.healAll()
		h.bringBack(h.names.Servers() &^ h.upServers())
		h.awaitQuiet() // a request is only judged when its client has given up
		h.checkHangs()
		os.Exit(0)
	})
}
