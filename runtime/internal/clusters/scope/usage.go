//go:build go1.27

package scope

import (
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// A Usage says which disks and links the machines have used, and so which faults can touch them.
type Usage struct {
	Writes, Syncs   set // the servers that have changed their disk, and that have synced it
	Sends, Connects Links
}

// Links is a set of directed links: element m has the machines to which a link leads from machine m. The last element
// stands for the clients.
type Links [MaxMachines + 1]set

// joins reports whether a link leads from one set of machines to another.
func (l *Links) joins(from, to set) bool {
	for m, ends := range l {
		otherEnds := ends &^ (1 << m) // a link of m to itself does not count
		if from&(1<<m) != 0 && otherEnds&to != 0 {
			return true
		}
	}
	return false
}

// UsageOf returns the usage of a run so far.
func UsageOf(c *abi.Credit) Usage {
	u := Usage{Sends: linksOf(&c.SentTo), Connects: linksOf(&c.Connected)}
	for m := range MaxMachines {
		if c.UsesDisk[1+m] { // the simulator counts the servers from 1
			u.Writes |= 1 << m
		}
		if c.Syncs[1+m] {
			u.Syncs |= 1 << m
		}
	}
	return u
}

// linksOf converts links from the simulator's numbering, in which the clients are machine 0. So it rotates both the
// indexes and the bits by one.
func linksOf(numbered *[abi.Machines]uint64) (l Links) {
	for m := range l {
		ends := numbered[(m+1)%len(l)]
		l[m] = ends >> 1
		if ends&1 != 0 {
			l[m] |= ClientsBit
		}
	}
	return l
}

// Add adds the usage of another run.
func (u *Usage) Add(more *Usage) {
	u.Writes |= more.Writes
	u.Syncs |= more.Syncs
	for m := range u.Sends {
		u.Sends[m] |= more.Sends[m]
		u.Connects[m] |= more.Connects[m]
	}
}

// Feels reports whether the fault m would affect a disk or a link that is in use. The fault strikes the machines in
// near, and for a fault of links, far has the other ends. [Spec.Ends] returns both sets.
func (u *Usage) Feels(m *fault.Action, near, far set) bool {
	switch {
	case m.Kind == abi.DiskSlow:
		return u.Syncs&near != 0
	case m.Has(fault.OnDisk):
		return u.Writes&near != 0
	case m.Kind == abi.Disconnect:
		return u.Connects.joins(near, far) || u.Connects.joins(far, near)
	case m.Has(fault.Symmetric):
		return u.Sends.joins(near, far) || u.Sends.joins(far, near)
	case m.Link != "":
		return u.Sends.joins(near, far)
	}
	return true
}
