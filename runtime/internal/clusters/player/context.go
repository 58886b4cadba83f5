//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A runContext is what every part of a harness works with: the description of the cluster, and the memory that the run
// shares with the executor and the simulator.
type runContext struct {
	*spec.Spec
	names    spec.Roster
	head     *abi.Head
	block    *control.Block
	script   *compiled.Script
	shared   *abi.Plan
	reporter *reporter

	changed chan struct{} // closed when what a goroutine may wait for has changed
}

func (rc *runContext) recordLatest(m, step int) {
	l := &rc.block.Census.Latest[m]
	if callers := l.Callers.View(); callers != "" {
		r := abi.Record{Kind: control.RecordLastCall, Machine: uint8(m), Step: int32(step), At: int64(l.CallAt), Count: l.Stack}
		record(r, abi.DiskCalls[l.Call], callers)
	}
	l.EachSite(func(v control.SiteVisit) {
		record(abi.Record{Kind: control.RecordLastSite, Machine: uint8(m), Step: int32(step), At: int64(v.At), Count: uint32(v.Site)}, "", "")
	})
}

func (rc *runContext) fail(check, detail string) { Fail(rc.Spec, check, "", detail) }

// Tolerate counts something that would fail the run, or a check that is left out.
func (rc *runContext) Tolerate(what string) { rc.block.Status.Tally.Tolerate(what) }

// notify wakes all who are in awaitChange.
func (rc *runContext) notify() {
	close(rc.changed)
	rc.changed = make(chan struct{})
}

// awaitChange waits for the next notify, or until some time.
func (rc *runContext) awaitChange(until time.Duration) {
	changed, timer := rc.changed, time.NewTimer(until-Now())
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	}
}

// withholds reports whether the run has come to the crash that it leaves out.
func (rc *runContext) withholds() bool {
	return rc.script.Withheld != 0 && soonest() >= rc.script.Withheld
}

func sleepUntil(at time.Duration) { time.Sleep(at - Now()) }
