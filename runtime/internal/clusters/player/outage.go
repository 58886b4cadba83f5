//go:build go1.27

package player

import (
	"cmp"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
)

// outages are the faults of steps that may last much longer than the rest of the run. All that waits
// for the cluster makes allowance for them, and clients do little meanwhile. A run without one
// has to be the same as if there were no such thing, so it makes no further call for them.
type outages struct {
	acted   time.Duration   // when the latest step has
	over    time.Duration   // when those with a duration are
	total   time.Duration   // their lengths
	open    []time.Duration // when those without one have begun
	ticking bool

	*runContext
	meter   *meter
	permits *permits
}

const (
	// Clients keep their pace for busyTime after a step, and for the last wakeTime of an outage.
	busyTime = 5 * time.Second
	wakeTime = 2 * time.Second

	// A server that multiplies its pauses by up to four makes its next attempt within backOffFactor
	// times the length of an outage.
	backOffFactor = 3

	// progressTime is the time between two signs that a run with an outage does not hang.
	progressTime = 2 * time.Second
)

// noteStep is called when a step acts.
func (ou *outages) noteStep(s *compiled.Step, at time.Duration) {
	ou.permits.givePermitsFor(s, at)
	if ou.acted = at; at < ou.over {
		ou.notify()
	}
	if !s.Outage {
		return
	}
	if s.Lasts < 0 {
		ou.open = append(ou.open, at)
	} else {
		ou.over, ou.total = max(ou.over, at+s.Lasts), ou.total+s.Lasts
	}
	if !ou.ticking {
		ou.ticking = true
		ou.tick()
	}
}

// tick shows the executor that simulated time passes, however much real time that takes.
func (ou *outages) tick() {
	ou.block.Status.Progress++
	ou.meter.checkCost("")
	ou.meter.measure()
	time.AfterFunc(progressTime, ou.tick)
}

// stepDeadline returns until when a step waits for its trigger or its machines, from now on.
func (ou *outages) stepDeadline() time.Duration { return max(Now(), ou.over) + ou.script.Timeout }

// closeOutages notes that the faults end at some time.
func (ou *outages) closeOutages(end time.Duration) {
	for _, began := range ou.open {
		ou.total += end - began
	}
	ou.open, ou.block.Status.FaultsEnd = nil, end
}

// recovery returns how long the cluster may take to recover.
func (ou *outages) recovery() time.Duration {
	return min(cmp.Or(ou.script.Recovery, *ou.Recovery), *ou.Recovery) + backOffFactor*ou.total
}

// NoteViolated tells the executor if it is a client that reports a violation after an outage. H is
// nil in the process of a server.
func (h *Harness) NoteViolated(check string) {
	if h == nil || !h.outages.ticking {
		return
	}
	if m, _ := Machine(); m == 0 {
		h.block.Status.Accused = monitor.Key(check)
	}
}
