//go:build go1.27

package player

import (
	"math/bits"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

func size(s spec.Set) int { return bits.OnesCount64(uint64(s)) }

// changedAt returns when a fault has last begun or ended.
func (p *plan) changedAt(now time.Duration) (at time.Duration) {
	for i := range p.faults {
		switch f := &p.faults[i]; {
		case f.Kind == abi.Reseed || f.At > now:
		case f.Over() <= now:
			at = max(at, f.Over())
		default:
			at = max(at, f.At)
		}
	}
	return at
}

// healthyGroup returns the servers with which one can exchange a packet, directly or not. It returns
// none if a fault touches them, or a link among them and the clients.
func (p *plan) healthyGroup(machine int, up spec.Set, now time.Duration) spec.Set {
	var partitioned [1 + spec.MaxMachines]spec.Set // by sender
	p.eachActive(now, func(f *compiled.Injection) {
		if f.Kind == abi.Pause && now < f.Until {
			up &^= f.From
		}
		for m := range p.names {
			if f.Kind == abi.Partition && f.From.Has(m) {
				partitioned[m] |= f.To
			}
		}
	})
	group := spec.Only(machine) & up
	for grown := true; grown; {
		before := group
		for a := range p.names {
			for b := range p.names {
				if group.Has(a) && up.Has(b) && !(partitioned[a].Has(b) && partitioned[b].Has(a)) {
					group |= spec.Only(b)
				}
			}
		}
		grown = group != before
	}
	if p.touches(group|spec.Clients, now) {
		return 0
	}
	return group
}

// spared returns the machines that form, with the clients, some majority on and among which there is
// no fault. The others may be slow or half connected. The search is greedy, and may miss one.
func (p *plan) spared(up spec.Set, now time.Duration) (all spec.Set) {
	for first := range p.names {
		group := spec.Clients
		for i := range p.names {
			grown := group | spec.Only((first+i)%len(p.names))&up
			if !p.touches(grown, now) {
				group = grown
			}
		}
		if 2*size(group&up) > size(p.names.Servers()) {
			all |= group
		}
	}
	return all
}

func (p *plan) touches(machines spec.Set, now time.Duration) (some bool) {
	p.eachActive(now, func(f *compiled.Injection) { some = some || f.Touches(machines) })
	return some
}

func (p *plan) eachActive(now time.Duration, do func(*compiled.Injection)) {
	for i := range p.faults {
		if f := &p.faults[i]; f.Kind != abi.Reseed && f.At <= now && now < f.Over() {
			do(f)
		}
	}
}
