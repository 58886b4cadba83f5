//go:build go1.27

package player

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// A plan is the faults that have been injected so far.
type plan struct {
	names  spec.Roster
	faults []compiled.Injection

	carried *[abi.MaxFaults]*linkCounts // the messages in memory that have met each fault; nil without jitter
}

// since returns the plan of a process that has begun at some time. An earlier shutdown was that of
// another process, although its deadline may be yet to come.
func (p *plan) since(began time.Duration) *plan {
	own := &plan{names: p.names}
	for _, f := range p.faults {
		if !f.Has(fault.Graceful) || f.At >= began {
			own.faults = append(own.faults, f)
		}
	}
	return own
}

// back returns when a machine that has ended at some time may start again: when what has
// ended it is over. Faults without a duration are left to [plan.held].
func (p *plan) back(machine int, at time.Duration) time.Duration {
	back := at
	for _, f := range p.on(machine, at, at) {
		until := f.Until
		if f.CrashesLater() && f.Lasts >= 0 {
			until = at + f.Lasts // from the end of the process on
		}
		if endsWithProcess := f.Has(fault.OnProcess) && !f.Has(fault.Crashes); !endsWithProcess && until < compiled.Open {
			back = max(back, until)
		}
	}
	return back
}

// Faultless reports whether there are none.
func (p *plan) Faultless() bool {
	for i := range p.faults {
		if p.faults[i].Kind != abi.Reseed {
			return false
		}
	}
	return true
}

// downUntil returns until when the crashes that have begun keep a machine down.
func (p *plan) downUntil(machine int, now time.Duration) (until time.Duration) {
	for _, f := range p.faults {
		if f.From.Has(machine) && f.At <= now && f.HoldsDown() {
			until = max(until, f.Until)
		}
	}
	return until
}

// had reports whether a fault with some traits kept a machine from working between two instants.
func (p *plan) had(machine int, since, until time.Duration, traits fault.Traits) bool {
	return slices.ContainsFunc(p.on(machine, since, until), func(f compiled.Injection) bool { return f.Has(traits) })
}

// crashes reports whether a fault ends the process of a machine at once, between two instants. A process
// outlives a SIGTERM, and may outlive a window.
func (p *plan) crashes(machine int, since, until time.Duration) bool {
	return slices.ContainsFunc(p.faults, func(f compiled.Injection) bool {
		return f.From.Has(machine) && since < f.At && f.At <= until && f.HoldsDown() && !f.CrashesLater()
	})
}

// on returns the faults that keep a machine from working between two instants.
func (p *plan) on(machine int, since, until time.Duration) (list []compiled.Injection) {
	for _, f := range p.faults {
		if f.From.Has(machine) && f.At <= until && since < f.Until+f.Delay() && f.Has(fault.Stops) {
			list = append(list, f)
		}
	}
	return list
}
