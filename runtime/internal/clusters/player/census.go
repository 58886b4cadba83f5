//go:build go1.27

package player

import (
	"runtime"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// This file is what a census records beside states, so that runs can be compared. It takes no
// simulated time, and allocates only in a process that is ending.

// reached has the sites that each machine of this process has recorded in the epoch of its visitLog.
// It is not on the heap, and a run that is no census does not touch its pages.
var reached [1 + spec.MaxMachines]monitor.SiteSet

// countSite records a machine's first visit of a site in an epoch, and notes each as its latest.
func (r *reporter) countSite(m int, l *visitLog, site int) {
	c := &r.block.Census
	if l.epoch != 1+c.Epoch {
		l.epoch, reached[m] = 1+c.Epoch, monitor.SiteSet{}
	}
	c.Latest[m].Add(control.SiteVisit{Site: site, At: Now()})
	if reached[m].Add(site) {
		record(abi.Record{Kind: control.RecordReached, Step: int32(c.Epoch), Count: uint32(site)}, "", r.reach(site))
	}
}

// noteCall notes a disk call as a machine's latest.
func (r *reporter) noteCall(m, call int, callers string, stack uint64) {
	l := &r.block.Census.Latest[m]
	l.Call, l.CallAt, l.Stack = call, Now(), uint32(stack)
	l.Callers.Set(callers)
}

// recordStack records the traceback of the current system call, whose stack has a hash.
func recordStack(hash uint64) {
	text := traceback[:runtime.Stack(traceback[:], false)]
	record(abi.Record{Kind: control.RecordStack, Count: uint32(hash)}, "", unsafe.String(&text[0], len(text)))
}

// maxTraceback bounds that of all goroutines of a machine, in bytes.
const maxTraceback = 4 << 20

// recordGoroutines records where those of this process are, if a fault has ended it. It has run
// since some time.
func recordGoroutines(plan *abi.Plan, began time.Duration) {
	m, _ := Machine()
	if m <= 0 || !mayCrash(plan.Faults[:plan.Planned], m, int64(began), int64(Now())) {
		return
	}
	aside(func() {
		text := make([]byte, maxTraceback)
		record(abi.Record{Kind: control.RecordGoroutines}, "", string(text[:runtime.Stack(text, true)]))
	})
}

// mayCrash reports whether a machine has had a fault between two times that ends its process.
func mayCrash(faults []abi.Fault, m int, from, until int64) bool {
	for _, f := range faults {
		switch f.Kind {
		case abi.Kill, abi.PowerCut, abi.RareKill, abi.RarePower, abi.Terminate:
			if spec.Set(f.From).Has(m) && f.At <= until && (f.At > from || f.Until > from) {
				return true
			}
		}
	}
	return false
}
