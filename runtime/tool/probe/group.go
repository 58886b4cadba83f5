//go:build go1.27

package probe

import (
	"fmt"
	"iter"
	"sync"
	"sync/atomic"
	"unsafe"
)

// A Group is a declared covergroup: its lookup tables and the state of its instances.
type Group struct {
	spec    *GroupSpec
	number  int // in the order of declaration
	points  []point
	crosses []cross
	missed  uint32 // the bin of the first part of the spec's Guard

	instanced []int // indices in Items of what depends on instances
	forbids   bool  // one of those has a bin that must never be hit

	isSampled atomic.Bool // it is in the list registry.sampled
	next      *Group      // in that list

	mu       sync.Mutex // of all that follows
	tally    tally
	live     live
	meetings []meeting
	trans    []transitions
	seqs     []sequence

	// For listeners:
	collected []uint32 // the bins that the latest sample has hit
	copies    sampleCopies
}

// DeclareGroup declares a covergroup of a harness. Call it from a package-level
// variable, so that the group's holes are known before the first run. It panics if the
// spec is invalid or the package already has a group of that name.
func DeclareGroup(spec GroupSpec) *Group {
	g, err := program.declareGroup(&spec)
	if err != nil {
		panic("ijon: DeclareGroup: " + err.Error())
	}
	return g
}

// Sample samples the group for the instance by. Bit j of events reports whether event
// j of the spec holds; bins[i] is the bin of point i, or NotSampled, Outside or
// Panicked. It panics if the sample does not match the spec or hits a Never bin. It is
// safe for concurrent use, does not allocate, and is a no-op unless [Observed] reports
// true.
func (g *Group) Sample(by, events uint64, bins ...int) {
	if counting {
		g.sample(by, nil, events, bins)
	}
}

// SampleObject is like Sample for the instance identified by a pointer. The object is
// kept alive while the group remembers it, so that one address never identifies two
// instances in a run.
func (g *Group) SampleObject(pointer any, events uint64, bins ...int) {
	if counting {
		g.sample(address(pointer), pointer, events, bins)
	}
}

// SampleGroup is Sample for the i-th group that the rewriter injected.
func SampleGroup(i int, by, events uint64, bins ...int) {
	if counting {
		program.injected[i].sample(by, nil, events, bins)
	}
}

// SampleObject is Group.SampleObject for the i-th group that the rewriter
// injected.
func SampleObject(i int, pointer any, events uint64, bins ...int) {
	if counting {
		program.injected[i].sample(address(pointer), pointer, events, bins)
	}
}

// MissGroup reports that the clause if of the i-th injected group is false. Part is the index in [GroupSpec.Guard] of
// its first false part.
func MissGroup(i, part int) {
	if !counting {
		return
	}
	if bin := program.injected[i].missed + uint32(part); !hitAgain(bin) {
		hitBinIn(bin, peekEvent)
	}
}

// address is the address that an interface with a pointer in it holds.
func address(pointer any) uint64 {
	return uint64((*[2]uintptr)(unsafe.Pointer(&pointer))[1])
}

// sample counts the bins of a sample. The first Never bin among them fails the
// run, when all have been counted.
func (g *Group) sample(by uint64, object any, events uint64, bins []int) {
	if len(bins) != len(g.points) {
		panic(fmt.Sprintf("ijon: sample of group %s has %d bins, and the group %d points", g.spec.Name, len(bins), len(g.points)))
	}
	program.noteSampled(g)
	key := g.key(bins)
	bad := noBin
	switch {
	case (wants(VisitBin) || wanted.samples && len(g.meetings) > 0) && !inStringMethod.Load():
		bad = g.sampleAndVisit(key, by, object, events, bins)
	case on:
		g.mu.Lock()
		bad = g.count(key, bins)
		if g.live.words > 0 {
			bad = g.sampleInstance(by, object, events, bins, bad)
		}
		g.mu.Unlock()
	case g.live.words > 0:
		bad = g.hit(bins)
		g.mu.Lock()
		bad = g.sampleInstance(by, object, events, bins, bad)
		g.mu.Unlock()
	default:
		bad = g.hit(bins)
	}
	if bad != noBin {
		fail(violationOf(bad))
	}
}

// key is a number for a tuple of bins, if there is room for that: see tally.
func (g *Group) key(bins []int) (key uint64) {
	for i, p := range g.points {
		bin := uint(bins[i] + beforeBins)
		if bin >= uint(len(p)) {
			panic(fmt.Sprintf("ijon: sample of group %s: point %s has no bin %d", g.spec.Name, g.spec.Points[i].Name, bins[i]))
		}
		key = key*uint64(len(p)) + uint64(bin)
	}
	return key
}

// binsOf yields the bins of a sample that do not depend on other samples: those of its points, and then those of
// their crosses.
func (g *Group) binsOf(bins []int) iter.Seq[binRef] {
	return func(yield func(binRef) bool) {
		for i, p := range g.points {
			if c := p[bins[i]+beforeBins]; c != noBin && !yield(c) {
				return
			}
		}
		for i := range g.crosses {
			x := &g.crosses[i]
			if at := place(x.axes, bins); at != absent && x.bins[at] != noBin && !yield(x.bins[at]) {
				return
			}
		}
	}
}

// hit counts the bins of [Group.binsOf], and returns the first Never one of them.
func (g *Group) hit(bins []int) binRef {
	bad := noBin
	for c := range g.binsOf(bins) {
		bad = hitRef(c, bad)
	}
	return bad
}

// hitRef counts a cell of a sample, and returns the first Never one of it:
// the one so far, or this.
func hitRef(c, bad binRef) binRef {
	if c == noBin {
		return bad
	}
	hitBin(uint32(c &^ neverBin))
	if c >= neverBin && bad == noBin {
		return c
	}
	return bad
}

// violationOf returns the violation of a Never bin.
func violationOf(c binRef) *Violation {
	item, bin := program.find(uint32(c &^ neverBin))
	v := &Violation{Oracle: "never " + item.Title() + ": " + bin.Name, Pos: item.Pos}
	if bin.Kind != Never { // see forbidPanic
		v.Detail = "\n" + unevaluable
	}
	return v
}

// forget forgets the instances, and what hits were not asked for.
func (g *Group) forget() {
	g.mu.Lock()
	g.tally.clear()
	g.live.clear()
	g.mu.Unlock()
}
