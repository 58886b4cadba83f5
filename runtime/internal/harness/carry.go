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
	takes, arrives := h.carry(h.number(from), h.number(to), Now(), &h.block.Credit)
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

// carry returns the fate of a message that is sent at some time. It notes the link, and the faults that the message meets.
func (p *plan) carry(from, to int, at time.Duration, credit *abi.Credit) (takes time.Duration, arrives bool) {
	credit.SentTo[from] |= 1 << to
	takes = latency + time.Duration(rand.Int63n(int64(latency)))
	arrives = true
	var jitter int64
	for i := range p.faults {
		f := &p.faults[i]
		if !f.From.Has(from) || !f.To.Has(to) || at < f.At || f.Until <= at {
			continue
		}
		switch f.Kind {
		case abi.Slow:
			takes += time.Duration(f.Arg)
		case abi.Cut:
			arrives = false
		case abi.Lossy:
			lost := uint64(rand.Intn(256)) < f.Arg
			arrives = arrives && !lost
		case abi.Jitter, abi.SlowPacket:
			delay := abi.Lateness(f.Arg).Delay(f.Kind, from, to, p.count(i, from, to))
			if delay == 0 || from == to {
				continue
			}
			jitter = max(jitter, delay)
		default:
			continue
		}
		credit.Felt[i] = true
	}
	return takes + time.Duration(jitter), arrives
}

// linkCounts has a count for each link, by the numbers of its two machines.
type linkCounts [1 + spec.MaxMachines][1 + spec.MaxMachines]int32

// count returns the number of the next message that meets a fault on a link.
func (p *plan) count(fault, from, to int) int {
	if p.carried == nil {
		p.carried = new([abi.MaxFaults]*linkCounts)
	}
	if p.carried[fault] == nil {
		p.carried[fault] = new(linkCounts)
	}
	p.carried[fault][from][to]++
	return int(p.carried[fault][from][to])
}

// number returns the number of a machine.
func (p *plan) number(name string) int {
	if k := p.names.Number(name); k >= 0 {
		return k
	}
	panic("cluster: Carry: there is no machine " + name + " (name one that was added)")
}
