//go:build linux

package kernel

import (
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A line is one direction of one connection. It draws its own latencies, so
// that one more packet on one line changes nothing on the others.
type line struct {
	net          *Network
	base, spread time.Duration
	state        uint64
	last         instant // when the latest packet arrives
	to           *remote // that it leads to, or nil
	free         instant // when all that was written before is on the wire
}

func (n *Network) line(from, to Addr) line {
	l := line{net: n, state: n.seed ^ uint64(from.Port)<<32 ^ uint64(to.Port)<<16, spread: 1}
	if from.Path != "" || to.Path != "" || n.remote(from.IP) != nil { // what comes from there has an instant already
		return l
	}
	if n.Latency > 0 {
		most := n.Latency / 2
		l.base = 1 + time.Duration((draw(&l.state)^n.salt())%uint64(most))
		l.spread = 1 + l.base/4
	}
	if l.to = n.remote(to.IP); l.to != nil {
		l.base += n.Least
	}
	return l
}

// takes draws how long a packet is on its way that is sent now.
func (l *line) takes() instant {
	if l.base == 0 {
		return 0
	}
	return l.healthy() + l.slower()
}

// healthy draws how long a packet takes without faults.
func (l *line) healthy() instant {
	return instant(l.base) + instant((draw(&l.state)^l.net.salt())%uint64(l.spread))
}

// arrival is when a packet of a stream arrives that is sent at an instant, in order with
// those before it. Toward a remote machine it is when the packet leaves: there a [sender]
// decides the rest.
func (l *line) arrival(sent instant) instant {
	if l.to != nil {
		return sent
	}
	l.last = max(l.last, sent+l.takes())
	return l.last
}

// Between two machines a connection has a gigabit a second. One that is slower by some time
// needs that for each slowBytes too.
const (
	perByte   = 8
	slowBytes = 64 << 10
)

// sent is when so many bytes are on the wire that are written now. A connection does not share
// its wire with others: one more packet on one changes nothing on the others.
func (l *line) sent(bytes int, now instant) instant {
	if l.to == nil {
		return now
	}
	l.free = max(l.free, now) + instant(bytes)*(perByte+l.slower()/slowBytes)
	return l.free
}

// allLost is the loss rate of a partition: a [Lossy] fault loses Arg of so many packets.
const allLost = 256

// link reports how much longer packets from one machine to another take, and how many of
// allLost are lost. Like [remote.jitter], the other place where the network looks at faults, it knows
// only the present. So faults may be added, and those in force ended, during a run.
func (n *Network) link(from, to int) (slower instant, lost uint64) {
	now := n.present()
	for i := range n.Faults {
		f := &n.Faults[i]
		switch {
		case f.To>>uint(to)&1 == 0, f.To&abi.Selective != 0 && !n.selected():
			continue
		case f.appliesTo(Slow, from, now):
			slower += instant(f.Arg)
		case f.appliesTo(Partition, from, now):
			lost = allLost
		case f.appliesTo(Lossy, from, now):
			lost = max(lost, f.Arg)
		default:
			continue
		}
		onFelt(i)
	}
	return slower, lost
}

// slower is how much longer packets take now because of faults.
func (l *line) slower() instant {
	if l.to == nil {
		return 0
	}
	d, _ := l.net.link(l.net.Number, l.to.number)
	return d
}

// loses draws whether a packet is lost that is sent to the remote machine now.
func (l *line) loses() bool { return l.to.off || l.drops(l.net.Number, l.to.number) }

// losesBack draws whether a packet is lost that the remote machine sends now.
func (l *line) losesBack() bool { return l.drops(l.to.number, l.net.Number) }

func (l *line) drops(from, to int) bool {
	_, lost := l.net.link(from, to)
	return lost == allLost || lost > 0 && (draw(&l.state)^l.net.salt())%allLost < lost
}
