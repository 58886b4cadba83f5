//go:build go1.27

package player

import (
	"math/rand"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
)

// clients runs the clients of the harness.
type clients struct {
	operating []time.Duration // by client: since when it is in its operation, or 0
	returned  bool            // some client has done something

	*runContext
	health    *health
	meter     *meter
	outages   *outages
	permits   *permits
	readiness *readiness
	recovery  *recovery
	requests  *requests
	views     *views
}

// noteStuckClients reports the clients that have been in one operation for long. A client may wait for
// ever on purpose, as a consumer does, so that is no failure.
func (cl *clients) noteStuckClients() {
	stuck := false
	for _, since := range cl.operating {
		stuck = stuck || since != 0 && cl.health.Calm(since) >= spec.Patience
	}
	if !stuck {
		return
	}
	e := waits.Read(describeOwn())
	for _, g := range goroutinesIn(e, (*clients).work) {
		f, _ := waits.Innermost(e.Stack(g))
		cl.block.Status.Tally.Note("client "+f.Func, "a client has not returned from its operation by the end of the run: it waits "+waits.Where(e.Stack(g)))
	}
}

// work is the client with some index.
func (cl *clients) work(client int, needsPermits bool) {
	do := cl.Clients[client]
	cl.requests.awaitSetup()
	for first := true; first || !cl.block.Status.Healed && !cl.views.quiet; first = false {
		cl.operating[client] = Now()
		if cl.block.Credit.LastAnswered != 0 {
			cl.readiness.noteServed(cl.operating[client])
		}
		do()
		cl.operating[client], cl.returned = 0, true
		cl.recovery.check(cl.Always)
		cl.meter.checkCost("")
		time.Sleep(time.Duration(rand.Int63n(int64(2 * cl.script.Think))))
		if needsPermits {
			cl.permits.awaitPermit()
		} else {
			cl.backOff()
		}
		cl.keepQuiet()
	}
}

// backOff is a client's further pause during an outage. It doubles with each operation, and ends
// with the next step.
func (cl *clients) backOff() {
	if cl.outages.over <= cl.outages.acted {
		return
	}
	now, acted := Now(), cl.outages.acted
	until := min(now+(now-acted-busyTime), cl.outages.over-wakeTime)
	for cl.outages.acted == acted && Now() < until {
		cl.awaitChange(until)
	}
}

// keepQuiet holds back a client until an outage is over, if the scenario has the line "outages quiet".
func (cl *clients) keepQuiet() {
	for cl.script.QuietOutages && Now() < cl.outages.over {
		sleepUntil(cl.outages.over)
	}
}
