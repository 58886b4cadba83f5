//go:build linux

package kernel

import (
	"time"

	"github.com/ijongo/ijongo/simulator/abi"
)

// A Fault is something that goes wrong on purpose.
type Fault struct {
	Kind      FaultKind
	From, To  uint64        // sets of machines: bit 3 is machine 3
	At, Until time.Duration // since the world began
	Arg       uint64
}

// A FaultKind says what goes wrong with the machines From, or on their way to those in To.
type FaultKind uint64

// The kinds of fault, which package abi describes.
const (
	Cut        = FaultKind(abi.Cut)
	Slow       = FaultKind(abi.Slow)
	Kill       = FaultKind(abi.Kill)
	PowerCut   = FaultKind(abi.PowerCut)
	Pause      = FaultKind(abi.Pause)
	ClockSkew  = FaultKind(abi.ClockSkew)
	DiskError  = FaultKind(abi.DiskError)
	DiskFull   = FaultKind(abi.DiskFull)
	DiskSlow   = FaultKind(abi.DiskSlow)
	Reseed     = FaultKind(abi.Reseed)
	RareKill   = FaultKind(abi.RareKill)
	RarePower  = FaultKind(abi.RarePower)
	Lossy      = FaultKind(abi.Lossy)
	Disconnect = FaultKind(abi.Disconnect)
	Late       = FaultKind(abi.Late)
)

// WaitsFor reports whether a fault that comes soon after something waits for this: a rare operation
// (0), or a place in code that the search is aimed at. It waits for some of these, which To chooses.
// Otherwise all would come after the place that runs first, or most.
func (f *Fault) WaitsFor(place uint64) bool {
	if place == 0 || f.To == 0 {
		return place == f.To
	}
	x, few := place^f.To, uint64(1)<<(f.To>>1%3*2) // one place in 1, 4 or 16
	if f.Kind != Late {
		few *= 4
	}
	return draw(&x)%few == 0
}

// strikes reports whether machine number from has a fault of some kind at an instant.
func (f *Fault) strikes(kind FaultKind, from int, at instant) bool {
	return f.Kind == kind && f.From>>uint(from)&1 != 0 && instant(f.At) <= at && at < instant(f.Until)
}

// salt is mixed into what is drawn now, which so follows from the latest Reseed.
func (n *Network) salt() (salt uint64) {
	if len(n.Faults) == 0 {
		return 0
	}
	now, latest := n.now(), time.Duration(0)
	for _, f := range n.Faults {
		if f.Kind == Reseed && f.From>>uint(n.Number)&1 != 0 && f.At >= latest && instant(f.At) <= now {
			salt, latest = f.Arg, f.At
		}
	}
	return salt
}

// A fault says how many of so many packets are lost.
const all = 256

// link reports how much longer packets to a remote machine take, and how many of all are lost.
func (r *remote) link(now instant) (slower instant, lost uint64) {
	n := r.k.net
	for i := range n.Faults {
		f := &n.Faults[i]
		switch {
		case f.To>>uint(r.number)&1 == 0:
		case f.strikes(Slow, n.Number, now):
			slower += instant(f.Arg)
		case f.strikes(Cut, n.Number, now):
			lost = all
		case f.strikes(Lossy, n.Number, now):
			lost = max(lost, f.Arg)
		}
	}
	return slower, lost
}

// loses reports whether a packet is lost that is sent at some time.
func (l *line) loses(at instant) bool {
	_, lost := l.to.link(at)
	return lost == all || lost > 0 && (draw(&l.state)^l.net.salt())%all < lost
}

func (l *line) slower(now instant) instant {
	if l.to == nil {
		return 0
	}
	d, _ := l.to.link(now)
	return d
}

// through is when a packet of a stream that is sent now gets through. Those that
// are sent while one is waiting go with it.
func (l *line) through(now instant) instant {
	if l.to == nil || !l.loses(now) {
		return now
	}
	if l.again < now {
		at := again(now, l.loses)
		if at == never {
			return never
		}
		l.again = at
	}
	return l.again
}

// How often Linux sends a packet again, and how long it waits before the first
// time. Then it waits twice as long, but not more than the most.
const (
	repeats      = 15
	firstPause   = instant(200 * time.Millisecond)
	longestPause = instant(120 * time.Second)
)

// never is when a packet arrives that is lost each time.
const never = 1 << 62

// again is when a packet that was lost is sent again, and lost no more.
func again(at instant, lost func(instant) bool) instant {
	for i, pause := 0, firstPause; i < repeats; i++ {
		if at += pause; !lost(at) {
			return at
		}
		pause = min(2*pause, longestPause)
	}
	return never
}
