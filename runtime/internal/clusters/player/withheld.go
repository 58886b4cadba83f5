//go:build go1.27

package player

import (
	"fmt"
	"os"
	"time"
)

// A crash can hide a deadlock, because it ends the waiting goroutines. So the executor may repeat a run with the crash
// withheld, to see whether they would have waited for ever. This file ends such a run. See compiled.Settings.Withheld.

// endWithheld judges the waits that were in progress at the time of the crash, and ends the run.
func (hg *hangs) endWithheld() {
	hg.withheldEnd.Do(func() { // a request and a check may both restart a machine
		hg.recovery.watchdog.Stop()
		lifecycle(fmt.Sprintf("this run leaves out the crashes from %v on, since they would end the waits of that time", hg.script.Withheld.Round(time.Microsecond)))
		hg.stepper.healAll()
		hg.recovery.bringBack(hg.names.Servers() &^ hg.health.upServers())
		hg.views.awaitQuiet() // a request is only judged when its client has given up
		hg.checkHangs()
		os.Exit(0)
	})
}
