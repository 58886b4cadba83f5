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

// The meter tells the executor what a run costs, and keeps it within its limit (limit.go).
type meter struct {
	*runContext
	outages   *outages
	plan      *plan
	readiness *readiness
}

// showExecutor pauses the cluster for a moment when the present turn ends.
func (mt *meter) showExecutor() { mt.block.Status.Showing, mt.head.Pause = true, abi.PauseAsked }

// enter begins a phase, unless the run is in it. The executor then reads the CPU time of all processes.
func (mt *meter) enter(p control.Phase) {
	if status := &mt.block.Status; status.Phase != p {
		if status.Phase = p; mt.block.Metered {
			mt.showExecutor()
		}
	}
}

// meterEnd lets the executor read the CPU time of a process that has ended, before that is reaped.
func (mt *meter) meterEnd() {
	if mt.block.Metered && !mt.OneProcess {
		mt.showExecutor()
	}
}

// Succeeded notes the steps whose fault lasts at the time at which a call or an operation succeeds.
func (mt *meter) Succeeded(at time.Duration) {
	status := &mt.block.Status
	status.Worked[status.Step] = true
	mt.readiness.worked = true
	mt.readiness.noteServed(at)
	if !mt.block.Metered || status.Phase != control.Acting {
		return
	}
	for i := range mt.plan.faults {
		f, step := &mt.plan.faults[i], mt.shared.Faults[i].Step
		if step >= 0 && f.Kind != abi.Reseed && f.At <= at && at < f.Over() {
			status.Served[step] = true
		}
	}
	for i, acted := range status.Acted[:mt.script.Length] {
		if s := &mt.script.Steps[i]; acted != 0 && acted <= at && at < acted+time.Duration(s.Amount) && s.Action().Has(fault.OnGoroutine) {
			status.Served[i] = true
		}
	}
}
