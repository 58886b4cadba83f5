//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// This file serves the account of a search. Like limit.go it only uses shared memory and pauses,
// which leave no trace in a run.

// showExecutor pauses the cluster for a moment when the present turn ends.
func (h *Harness) showExecutor() { h.block.Status.Showing, h.head.Pause = true, abi.PauseAsked }

// enter begins a phase, unless the run is in it. The executor then reads the CPU time of all processes.
func (h *Harness) enter(p control.Phase) {
	if status := &h.block.Status; status.Phase != p {
		if status.Phase = p; h.block.Metered {
			h.showExecutor()
		}
	}
}

// meterEnd lets the executor read the CPU time of a process that has ended, before that is reaped.
func (h *Harness) meterEnd() {
	if h.block.Metered && !h.OneProcess {
		h.showExecutor()
	}
}

// Succeeded notes the steps whose fault lasts at the time at which a call or an operation succeeds.
func (h *Harness) Succeeded(at time.Duration) {
	status := &h.block.Status
	status.Worked[status.Step] = true
	h.worked = true
	h.noteServed(at)
	if !h.block.Metered || status.Phase != control.Acting {
		return
	}
	for i := range h.faults {
		f, step := &h.faults[i], h.shared.Faults[i].Step
		if step >= 0 && f.Kind != abi.Reseed && f.At <= at && at < f.Over() {
			status.Served[step] = true
		}
	}
	for i, acted := range status.Acted[:h.script.Length] {
		if s := &h.script.Steps[i]; acted != 0 && acted <= at && at < acted+time.Duration(s.Amount) && s.Action().Has(fault.OnGoroutine) {
			status.Served[i] = true
		}
	}
}
