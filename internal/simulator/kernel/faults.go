//go:build linux

package kernel

import (
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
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
	Partition  = FaultKind(abi.Partition)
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

// appliesTo reports whether machine number from has a fault of some kind at an instant.
func (f *Fault) appliesTo(kind FaultKind, from int, at instant) bool {
	return f.Kind == kind && f.From>>uint(from)&1 != 0 && instant(f.At) <= at && at < instant(f.Until)
}

// onFelt is called with the index of a fault of a link or a disk, when that meets a packet or a call.
var onFelt = func(fault int) {}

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
