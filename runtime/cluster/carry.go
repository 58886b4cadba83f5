package cluster

import (
	"math/rand"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// Carry is for transports in memory, which no fault of the network touches by itself. It waits
// as long as a message takes from one machine to another one, and reports whether it arrives.
// Clients are on the machine "harness". It needs [Cluster.OneProcess].
func (c *Cluster) Carry(from, to string) bool {
	if !c.OneProcess || c.running == nil {
		panic("cluster: Carry is for a run of machines that share their memory (set OneProcess)")
	}
	takes, arrives := c.running.carry(c.running.bit(from), c.running.bit(to), now())
	time.Sleep(takes)
	return arrives
}

// latency is the least that a message takes, and half of the most while nothing is slow.
const latency = 100 * time.Microsecond

func (p *plan) carry(from, to set, at time.Duration) (takes time.Duration, arrives bool) {
	takes, arrives = latency+time.Duration(rand.Int63n(int64(latency))), true
	for i := range p.faults {
		switch f := &p.faults[i]; {
		case f.from&from == 0 || f.to&to == 0 || at < f.at || f.until <= at:
		case f.kind == abi.Slow:
			takes += time.Duration(f.arg)
		case f.kind == abi.Cut, f.kind == abi.Lossy && uint64(rand.Intn(256)) < f.arg:
			arrives = false
		}
	}
	return takes, arrives
}

// bit is the set of one machine.
func (p *plan) bit(name string) set {
	if k := p.names.number(name); k >= 0 {
		return only(k)
	}
	panic("cluster: Carry: there is no machine " + name + " (name one that was added)")
}
