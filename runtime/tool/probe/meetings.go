//go:build go1.27

package probe

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// A Sample is the bins of the points of one instance of a group.
type Sample struct {
	Group uint64 // the same in each process
	By    uint64
	Bins  []int // read-only, since equal samples share them
}

// Meetings crosses the instances of different processes, which no process can do by itself.
// One process gets the samples of all others, in order of time. The zero value is ready for use.
type Meetings struct {
	latest []processSample
}

type processSample struct {
	process int
	Sample
}

// Add crosses a sample with the latest one of each instance in the other processes. It counts
// the bins and returns them as visits. The violation is not nil if one must never be hit.
func (x *Meetings) Add(process int, s Sample) ([]NamedVisit, *Violation) {
	g := program.group(s.Group)
	if g == nil || len(s.Bins) != len(g.points) {
		return nil, nil // only the other process has declared it
	}
	var hit []uint32
	bad, known := noBin, false
	collected = &hit
	for i := range x.latest {
		switch other := &x.latest[i]; {
		case other.Group != s.Group:
		case other.process != process:
			bad = g.meet(other.Bins, s.Bins, g.meet(s.Bins, other.Bins, bad))
		case other.By == s.By:
			other.Sample, known = s, true
		}
	}
	collected = nil
	if !known {
		x.latest = append(x.latest, processSample{process, s})
	}
	var visits []NamedVisit
	for _, bin := range hit {
		if v, counts := program.visitOf(bin, s.By); counts {
			visits = append(visits, v)
		}
	}
	if bad != noBin {
		return visits, violationOf(bad)
	}
	return visits, nil
}

// Remove forgets the instances of a process that has ended.
func (x *Meetings) Remove(process int) {
	x.latest = slices.DeleteFunc(x.latest, func(s processSample) bool { return s.process == process })
}

// meet counts the crosses of one instance as a and another as b.
func (g *Group) meet(a, b []int, bad binRef) binRef {
	for i := range g.meetings {
		m := &g.meetings[i]
		if x, y := place(m.a, a), place(m.b, b); x != absent && y != absent {
			bad = hitRef(m.bins[x+y], bad)
		}
	}
	return bad
}

func (g *Group) identity() uint64 { return groupIdentity(g.spec.Package, g.spec.Name) }

func groupIdentity(pkg, name string) uint64 {
	return some(hashing.Text(hashing.Text(Hash, pkg), name))
}

// Meets returns the [Sample.Group] of the item if it crosses two instances, or else 0.
func (i *Item) Meets() uint64 {
	if i.Kind != "cross" || !strings.Contains(i.Axes[0].Name, "@") {
		return 0
	}
	return groupIdentity(i.Package, i.Group)
}

func (r *registry) group(identity uint64) *Group {
	for _, g := range r.allGroups() {
		if g.identity() == identity {
			return g
		}
	}
	return nil
}
