//go:build go1.27

package player

import (
	"math/rand"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// Carry waits as long as a message takes between two machines, and reports whether it arrives.
func (h *Harness) Carry(from, to string) bool {
	m := message{from: h.plan.number(from), to: h.plan.number(to), at: Now()}
	h.beginMessage(&m)
	takes, arrives := h.plan.carry(&m, &h.block.Credit)
	h.recordMessage(&m)
	if from == spec.HarnessName {
		h.block.Credit.LastAsked = int64(Now())
	}
	time.Sleep(takes)
	if to == spec.HarnessName && arrives {
		h.block.Credit.LastAnswered = int64(Now())
	}
	return arrives
}

// A message is one call of Carry.
type message struct {
	from, to int
	at       time.Duration
	late     time.Duration // by how much faults delay it; set by carry

	// In an experiment:
	where  abi.Where
	faults *[abi.MaxFaults]abi.Fault // if not nil, the message is spared those that are selective
}

// beginMessage lets an experiment select a message, as it selects a system call.
func (h *Harness) beginMessage(m *message) {
	if !h.block.Experiment.On {
		return
	}
	m.where = where()
	began, spared := h.block.Experiment.Begin(m.from, m.at, uint32(m.where.Stack))
	*callBegan(m.where.Goroutine) = began
	if spared&abi.Selected == 0 {
		m.faults = &h.shared.Faults
	}
}

// recordMessage makes a message a point of an experiment.
func (h *Harness) recordMessage(m *message) {
	if h.block.Experiment.On {
		h.reporter.point(m.from, abi.Call{Where: m.where, Kind: abi.CallSend, Name: h.names[m.to], Late: int64(m.late)}, 0, false)
	}
}

// latency is the least that a message takes, and half of the most while nothing is slow.
const latency = 100 * time.Microsecond

// carry returns the fate of a message. It notes the link, and the faults that the message meets.
func (p *plan) carry(m *message, credit *abi.Credit) (takes time.Duration, arrives bool) {
	credit.SentTo[m.from] |= 1 << m.to
	takes = latency + time.Duration(rand.Int63n(int64(latency)))
	arrives = true
	var jitter int64
	for i := range p.faults {
		f := &p.faults[i]
		if !f.From.Has(m.from) || !f.To.Has(m.to) || m.at < f.At || f.Until <= m.at {
			continue
		}
		isSpared := m.faults != nil && m.faults[i].To&abi.Selective != 0
		switch {
		case f.Kind == abi.Jitter || f.Kind == abi.SlowPacket: // a spared message counts too
			delay := abi.Lateness(f.Arg).Delay(f.Kind, m.from, m.to, p.count(i, m.from, m.to))
			if delay == 0 || m.from == m.to || isSpared {
				continue
			}
			jitter = max(jitter, delay)
		case isSpared:
			continue
		case f.Kind == abi.Slow:
			m.late += time.Duration(f.Arg)
		case f.Kind == abi.Partition:
			arrives = false
		case f.Kind == abi.Lossy:
			lost := uint64(rand.Intn(256)) < f.Arg
			arrives = arrives && !lost
		default:
			continue
		}
		credit.Felt[i] = true
	}
	m.late += time.Duration(jitter)
	return takes + m.late, arrives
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
