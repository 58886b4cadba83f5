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
func (h *Harness) noteStep(s *compiled.Step, at time.Duration) {
	h.givePermitsFor(s, at)
	if h.acted = at; at < h.over {
		h.notify()
	}
	if !s.Outage {
		return
	}
	if s.Lasts < 0 {
		h.open = append(h.open, at)
	} else {
		h.over, h.total = max(h.over, at+s.Lasts), h.total+s.Lasts
	}
	if !h.ticking {
		h.ticking = true
		h.tick()
	}
}

// tick shows the executor that simulated time passes, however much real time that takes.
func (h *Harness) tick() {
	h.block.Status.Progress++
	h.checkCost("")
	h.measure()
	time.AfterFunc(progressTime, h.tick)
}

// backOff is a client's further pause during an outage. It doubles with each operation, and ends
// with the next step.
func (h *Harness) backOff() {
	if h.over <= h.acted {
		return
	}
	now, acted := Now(), h.acted
	until := min(now+(now-acted-busyTime), h.over-wakeTime)
	for h.acted == acted && Now() < until {
		h.awaitChange(until)
	}
}

// keepQuiet holds back a client until an outage is over, if the scenario has the line "outages quiet".
func (h *Harness) keepQuiet() {
	for h.script.QuietOutages && Now() < h.over {
		sleepUntil(h.over)
	}
}

// stepDeadline returns until when a step waits for its trigger or its machines, from now on.
func (h *Harness) stepDeadline() time.Duration { return max(Now(), h.over) + h.script.Timeout }

// closeOutages notes that the faults end at some time.
func (h *Harness) closeOutages(end time.Duration) {
	for _, began := range h.open {
		h.total += end - began
	}
	h.open, h.block.Status.FaultsEnd = nil, end
}

// recovery returns how long the cluster may take to recover.
func (h *Harness) recovery() time.Duration {
	return min(cmp.Or(h.script.Recovery, *h.Recovery), *h.Recovery) + backOffFactor*h.total
}

// retryAfter returns the usual pause before the next attempt of a check. It grows in the time that
// outages have added.
func (h *Harness) retryAfter() time.Duration {
	if h.total == 0 {
		return retryPause
	}
	const attemptsPerDoubling = 8
	return max(retryPause, (Now()-h.end)/attemptsPerDoubling)
}

// NoteViolated tells the executor if it is a client that reports a violation after an outage. H is
// nil in the process of a server.
func (h *Harness) NoteViolated(check string) {
	if h == nil || !h.ticking {
		return
	}
	if m, _ := Machine(); m == 0 {
		h.block.Status.Accused = monitor.Key(check)
	}
}
