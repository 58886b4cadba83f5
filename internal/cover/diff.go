package cover

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Change is a bin that differs between two profiles.
type Change struct {
	Kind string // one of the changes
	Item *Item  // in the later profile, or in the earlier one if it is gone
	Bin  *Bin   // likewise
	Was  uint64 // hits
	Is   uint64 // hits
}

// The kinds of change.
const (
	Lost     = "lost"     // was covered, and is a hole
	Gained   = "gained"   // was a hole, and is covered
	Violated = "violated" // is a never bin that was not hit, and now is
	Fixed    = "fixed"    // is a never bin that was hit, and now is not
	Gone     = "gone"     // no longer exists
	New      = "new"      // did not exist
)

// Diff lists the bins that changed from one profile to another. It matches bins
// as Merge does. A different number of hits alone is not a change.
func Diff(from, to *Profile) (list []Change) {
	was := newFinder(from)
	for k, i := range to.Items {
		at, ok := was.item(k, i)
		for j := range i.Bins {
			b := &i.Bins[j]
			n := 0
			if ok {
				n = was.bin(at, j, b.Name)
			}
			if !ok || n == len(from.Items[at].Bins) {
				if b.Kind != probe.Info {
					list = append(list, Change{New, i, b, 0, b.Hits})
				}
				continue
			}
			old := &from.Items[at].Bins[n]
			if kind := change(from.Items[at], old, i, b); kind != "" {
				list = append(list, Change{kind, i, b, old.Hits, b.Hits})
			}
		}
	}
	return append(list, gone(from, to)...)
}

// change returns the kind of change of a bin that both profiles have, or "".
func change(wasOf *Item, was *Bin, isOf *Item, is *Bin) string {
	switch {
	case wasOf.Covered(was) && isOf.Hole(is):
		return Lost
	case wasOf.Hole(was) && isOf.Covered(is):
		return Gained
	case is.Kind == probe.Never && is.Hits > 0 && was.Hits == 0:
		return Violated
	case is.Kind == probe.Never && is.Hits == 0 && was.Hits > 0 && (!isOf.Vacuous() || isOf.Kind == string(probe.VerbUnreachable)): // it has no bin for holding
		return Fixed
	}
	return ""
}

// gone lists the bins that only the first profile has.
func gone(from, to *Profile) (list []Change) {
	is := newFinder(to)
	for k, i := range from.Items {
		at, ok := is.item(k, i)
		for j := range i.Bins {
			b := &i.Bins[j]
			if b.Kind != probe.Info && (!ok || is.bin(at, j, b.Name) == len(to.Items[at].Bins)) {
				list = append(list, Change{Gone, i, b, b.Hits, 0})
			}
		}
	}
	return list
}

// A FuncChange is a function with a different number of edges taken.
type FuncChange struct {
	Package, Func string
	Was, Is       int // edges taken
	Of            int // edges of the function, before it was removed if it is gone
}

// DiffEdges lists the functions of which more or fewer edges were taken.
func DiffEdges(from, to *Profile) (list []FuncChange) {
	was, is := byFunction(from.Edges), byFunction(to.Edges)
	for _, e := range slices.Concat(to.Edges, from.Edges) {
		name := e.function()
		before, now := EdgeScore(was[name]), EdgeScore(is[name])
		delete(was, name)
		delete(is, name)
		if before.Covered != now.Covered {
			list = append(list, FuncChange{e.Package, e.Func, before.Covered, now.Covered, cmp.Or(now.Wanted, before.Wanted)})
		}
	}
	return list
}
