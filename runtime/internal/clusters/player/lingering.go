//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// Some faults outlast the duration of their step. A process may use its time to shut down, and is
// then down for that duration. A packet, an fsync or a goroutine may still be delayed.

// lingersUntil returns when the faults are really over, as far as that is known now.
func (h *Harness) lingersUntil() time.Duration {
	until := h.delayedUntil()
	for i := range h.faults {
		f := &h.faults[i]
		if !f.CrashesLater() {
			if f.Kind != abi.Reseed && f.Until < compiled.Open {
				until = max(until, f.Over())
			}
			continue
		}
		for m := 1; m < len(h.names); m++ {
			if f.From.Has(m) {
				until = max(until, h.lives[m].affectedUntil(f))
			}
		}
	}
	return until
}

// affectedUntil returns until when a machine is affected by a fault that may end its process some
// time after it has begun. That is the deadline while the process runs, and then the next start.
func (l *life) affectedUntil(f *compiled.Injection) time.Duration {
	last := f.Until // instant at which the fault can meet a process
	if f.Has(fault.Graceful) {
		last = f.At
	}
	switch {
	case l.began > last:
		return 0
	case l.up:
		return last + f.Delay() + settling
	case l.back < compiled.Open:
		return l.back
	}
	return 0
}

// outwait returns when no fault lingers, and makes that the end of the faults.
func (h *Harness) outwait() {
	for until := h.lingersUntil(); until > Now(); until = h.lingersUntil() {
		h.awaitChange(until)
	}
	h.end = Now()
}
