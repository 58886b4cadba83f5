//go:build go1.27

package player

import (
	"errors"
	"fmt"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// worldOf returns what annotations need to know of the run that has a plan.
func worldOf(plan *abi.Plan) *probe.World {
	d := control.BlockOf(control.HeadOf(plan))
	var sites *probe.SiteCounters // counting takes a fiftieth of a run
	if plan.Watch.Visits || plan.Watch.Census {
		sites = &d.Sites
	}
	return &probe.World{
		Sites:     sites,
		Aside:     aside,
		Event:     func() uint32 { return uint32(Now() / time.Microsecond) },
		Monitor:   reportObligation,
		Unchecked: cannotDecide,
		Seed:      func() uint64 { return d.Script.Seed },
		Instant: func() uint64 {
			m, _ := Machine()
			return uint64(Now())*(1+spec.MaxMachines) + uint64(m)
		},
		Awaits: func(name string) bool { return plan.Trigger.Name != 0 && plan.Trigger.Name == monitor.Key(name) },
		Injected: func(details probe.Details) bool {
			m, _ := Machine()
			tolerated := m > 0 && injected(plan.Faults[:plan.Planned], m, int64(Now()), details)
			if tolerated {
				d.Status.Tally.Tolerate("an assertion about an injected disk error")
			}
			return tolerated
		},
	}
}

// cannotDecide notes that a check of the run may miss a violation. The reason ends with what to
// change. Any process of the run may call it.
func cannotDecide(why string) { ownBlock().Status.Tally.CannotDecide(why) }

// injected reports whether details mention the error of a disk fault that a machine has had
// until some time. A server may remember an error long after the fault.
func injected(faults []abi.Fault, machine int, until int64, details probe.Details) bool {
	for _, f := range faults {
		if errno := fault.Errno(f.Kind); errno != 0 && spec.Set(f.From).Has(machine) && f.At <= until && mentions(details, errno) {
			return true
		}
	}
	return false
}

func mentions(details probe.Details, errno syscall.Errno) bool {
	for _, value := range details {
		text, _ := value.(string)
		if err, ok := value.(error); ok {
			if errors.Is(err, errno) {
				return true
			}
			text = fmt.Sprint(err)
		}
		if strings.Contains(text, errno.Error()) {
			return true
		}
	}
	return false
}
