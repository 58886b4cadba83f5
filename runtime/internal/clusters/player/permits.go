//go:build go1.27

package player

import (
	"math/rand"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// permits paces the clients of a scenario that has the line "clients near steps". A permit lets one client
// make one operation, and goes to the client that has waited longest. Other runs make no call for permits.
//
// A permit is given when a step acts, and never ahead of it: a steered run does not know the time of an
// open step, and has to equal its replay.
type permits struct {
	offered   chan struct{} // nil unless permits are being given
	idlePause time.Duration // from the latest permit to the next, unless a step or the end of a fault comes first
	idleTimer *time.Timer   // ends that pause

	*runContext
}

const (
	// permitsAfterFault is the number of permits at the end of a fault. As many are kept while all clients
	// are busy, and further permits are dropped.
	permitsAfterFault = 3

	// firstIdlePause is the least pause after a step or the end of a fault. Each further pause is twice as long.
	firstIdlePause = 250 * time.Millisecond

	// A client begins its operation within the think time, divided by one of startDelayScales powers of
	// two. Short delays are therefore common, and the operation overlaps a call of any length.
	startDelayScales = 8
)

// beginPermits is called before the clients start.
func (pm *permits) beginPermits() {
	if !pm.script.NearSteps {
		return
	}
	pm.offered = make(chan struct{}, permitsAfterFault)
	pm.idlePause = max(firstIdlePause, pm.script.Think)
	pm.idleTimer = time.AfterFunc(pm.idlePause, pm.giveIdlePermit)
}

// endPermits releases the clients that wait for a permit, when the faults are over.
func (pm *permits) endPermits() {
	if pm.offered == nil {
		return
	}
	pm.idleTimer.Stop()
	close(pm.offered)
	pm.offered = nil
}

// isPaced reports whether a client needs permits. Only those of stock workloads do, since nobody knows what
// a harness's own client has to do in time.
func (pm *permits) isPaced(client int) bool {
	return slices.Contains(pm.Paced, client)
}

// awaitPermit returns when a client may make its next operation, or when the faults are over.
func (pm *permits) awaitPermit() {
	if pm.offered == nil {
		return
	}
	<-pm.offered
	time.Sleep(time.Duration(rand.Int63n(int64(pm.script.Think)) >> uint(rand.Intn(startDelayScales))))
}

// givePermitsFor gives the permit of a step that acts at some time, and arranges those at the end of its fault.
// A machine that is down gives its permits when it starts.
func (pm *permits) givePermitsFor(s *compiled.Step, at time.Duration) {
	if pm.offered == nil {
		return
	}
	if s.Verb == scenario.Heal {
		pm.givePermits(permitsAfterFault)
		return
	}
	pm.givePermits(1)
	if s.Lasts > 0 && !s.Action().Has(fault.Crashes) && !s.Action().Has(fault.AtStart) {
		time.AfterFunc(s.End(at)-Now(), func() { pm.givePermits(permitsAfterFault) })
	}
}

// givePermits gives n permits, and begins again with the shortest pause.
func (pm *permits) givePermits(n int) { pm.offerPermits(n, max(firstIdlePause, pm.script.Think)) }

// giveIdlePermit gives the permit at the end of a pause, and doubles the pause.
func (pm *permits) giveIdlePermit() { pm.offerPermits(1, 2*pm.idlePause) }

// offerPermits gives n permits now, and one more after a pause.
func (pm *permits) offerPermits(n int, pause time.Duration) {
	if pm.offered == nil {
		return
	}
	for ; n > 0 && len(pm.offered) < cap(pm.offered); n-- {
		pm.offered <- struct{}{}
	}
	pm.idlePause = pause
	pm.idleTimer.Reset(pause)
}
