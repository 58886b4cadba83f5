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
func (h *Harness) beginPermits() {
	if !h.script.NearSteps {
		return
	}
	h.offered = make(chan struct{}, permitsAfterFault)
	h.idlePause = max(firstIdlePause, h.script.Think)
	h.idleTimer = time.AfterFunc(h.idlePause, h.giveIdlePermit)
}

// endPermits releases the clients that wait for a permit, when the faults are over.
func (h *Harness) endPermits() {
	if h.offered == nil {
		return
	}
	h.idleTimer.Stop()
	close(h.offered)
	h.offered = nil
}

// isPaced reports whether a client needs permits. Only those of stock workloads do, since nobody knows what
// a harness's own client has to do in time.
func (h *Harness) isPaced(client int) bool {
	return slices.Contains(h.Paced, client)
}

// awaitPermit returns when a client may make its next operation, or when the faults are over.
func (h *Harness) awaitPermit() {
	if h.offered == nil {
		return
	}
	<-h.offered
	time.Sleep(time.Duration(rand.Int63n(int64(h.script.Think)) >> uint(rand.Intn(startDelayScales))))
}

// givePermitsFor gives the permit of a step that acts at some time, and arranges those at the end of its fault.
// A machine that is down gives its permits when it starts.
func (h *Harness) givePermitsFor(s *compiled.Step, at time.Duration) {
	if h.offered == nil {
		return
	}
	if s.Verb == scenario.Heal {
		h.givePermits(permitsAfterFault)
		return
	}
	h.givePermits(1)
	if s.Lasts > 0 && !s.Action().Has(fault.Crashes) && !s.Action().Has(fault.AtStart) {
		time.AfterFunc(s.End(at)-Now(), func() { h.givePermits(permitsAfterFault) })
	}
}

// givePermits gives n permits, and begins again with the shortest pause.
func (h *Harness) givePermits(n int) { h.offerPermits(n, max(firstIdlePause, h.script.Think)) }

// giveIdlePermit gives the permit at the end of a pause, and doubles the pause.
func (h *Harness) giveIdlePermit() { h.offerPermits(1, 2*h.idlePause) }

// offerPermits gives n permits now, and one more after a pause.
func (h *Harness) offerPermits(n int, pause time.Duration) {
	if h.offered == nil {
		return
	}
	for ; n > 0 && len(h.offered) < cap(h.offered); n-- {
		h.offered <- struct{}{}
	}
	h.idlePause = pause
	h.idleTimer.Reset(pause)
}
