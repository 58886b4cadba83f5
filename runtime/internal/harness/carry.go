//go:build go1.26

package harness

import (
	"math/rand"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// Carry waits as long as a message takes between two machines, and reports whether it arrives.
func (h *Harness) Carry(from, to string) bool {
	takes, arrives := h.carry(h.bit(from), h.bit(to), Now())
	if from == spec.HarnessName {
		h.block.Credit.LastAsked = int64(Now())
	}
	time.Sleep(takes)
	if to == spec.HarnessName && arrives {
		h.block.Credit.LastAnswered = int64(Now())
	}
	return arrives
}

// latency is the least that a message takes, and half of the most while nothing is slow.
const latency = 100 * time.Microsecond

func (p *plan) carry(from, to spec.Set, at time.Duration) (takes time.Duration, arrives bool) {
	takes, arrives = latency+time.Duration(rand.Int63n(int64(latency))), true
	for i := range p.faults {
		switch f := &p.faults[i]; {
		case f.From&from == 0 || f.To&to == 0 || at < f.At || f.Until <= at:
		case f.Kind == abi.Slow:
			takes += time.Duration(f.Arg)
		case f.Kind == abi.Cut, f.Kind == abi.Lossy && uint64(rand.Intn(256)) < f.Arg:
			arrives = false
		}
	}
	return takes, arrives
}

// bit is the set of one machine.
func (p *plan) bit(name string) spec.Set {
	if k := p.names.Number(name); k >= 0 {
		return spec.Only(k)
	}
	panic("cluster: Carry: there is no machine " + name + " (name one that was added)")
}
