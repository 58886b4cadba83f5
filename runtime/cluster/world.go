package cluster

import (
	"errors"
	"fmt"
	"strings"
	"syscall"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
)

// worldOf returns what annotations need to know of the run that has a plan.
func worldOf(plan *abi.Plan) *ijon.World {
	d := deskOf(headOf(plan))
	return &ijon.World{
		Entries: &d.entries,
		Aside:   aside,
		Seed:    func() uint64 { return d.script.seed },
		Instant: func() uint64 {
			m, _ := who()
			return uint64(now())*(1+maxMachines) + uint64(m)
		},
		Awaits: func(name string) bool { return plan.Trigger.Name != 0 && plan.Trigger.Name == keyOf(name) },
		Injected: func(details ijon.Details) bool {
			m, _ := who()
			return m > 0 && injected(plan.Faults[:plan.Planned], m, int64(now()), details)
		},
	}
}

// injected reports whether details mention the error of a disk fault that a machine has had
// until some time. A server may remember an error long after the fault.
func injected(faults []abi.Fault, machine int, until int64, details ijon.Details) bool {
	for _, f := range faults {
		if errno := fault.Errno(f.Kind); errno != 0 && set(f.From).has(machine) && f.At <= until && mentions(details, errno) {
			return true
		}
	}
	return false
}

func mentions(details ijon.Details, errno syscall.Errno) bool {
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
