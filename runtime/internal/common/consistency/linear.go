//go:build go1.27

package consistency

import (
	"cmp"
	"math"
	"slices"
	"sort"
)

// An Access is an operation on a register: a read, a write, or both.
// A register begins with the value "", and no two accesses write the same value.
type Access struct {
	ID         int   // the caller's name for the operation
	Call, Ack  int64 // when it began and was acknowledged; no Call equals another Call or an Ack
	Rejected   bool  // it certainly had no effect
	Reads      bool
	Old, Value string // what it has read, and what it writes unless that is ""
}

// Never is the Ack of an operation that is running or has failed.
const Never = math.MaxInt64

func (a *Access) ok() bool { return a.Ack != Never }

// A History is the accesses to one register.
type History []*Access

// writes returns the accesses that write, by their values.
func (all History) writes() map[string]*Access {
	writes := map[string]*Access{}
	for _, a := range all {
		if a.Value != "" {
			writes[a.Value] = a
		}
	}
	return writes
}

// Effective returns the accesses that are known to have taken effect, in the order of their calls: the
// acknowledged ones, and the indeterminate writes that those have read. Values are unique, so the
// others cannot make a history linearizable.
func (all History) Effective() (some History) {
	writes := all.writes()
	read := map[*Access]bool{}
	for _, a := range all {
		if a.ok() {
			some = append(some, a)
		}
	}
	for i := 0; i < len(some); i++ {
		if w := writes[some[i].Old]; w != nil && !w.ok() && !w.Rejected && !read[w] {
			read[w] = true
			some = append(some, w)
		}
	}
	slices.SortFunc(some, func(a, b *Access) int { return cmp.Compare(a.Call, b.Call) })
	return some
}

// Unlinearizable returns a few accesses for which no order exists, or nil.
// The history is a result of [History.Effective].
func (all History) Unlinearizable() History {
	witness := all.misordered()
	for i := 0; i < len(witness); i++ {
		if w := witness[i]; !w.ok() { // a read has to show that it has taken effect
			witness = witness.with(all.reader(w.Value))
		}
	}
	return witness
}

// WithSources adds to a witness the writes of the history that it has read, even if they were rejected.
func (all History) WithSources(witness History) History {
	writes := all.writes()
	for _, a := range witness {
		witness = witness.with(writes[a.Old])
	}
	return witness
}

// reader returns an access that has read a value: an acknowledged one, if there is any.
func (all History) reader(value string) (found *Access) {
	for _, a := range all {
		if a.Reads && a.Old == value && (found == nil || a.Ack < found.Ack) {
			found = a
		}
	}
	return found
}

// with adds an access, unless it is nil or among them.
func (all History) with(a *Access) History {
	if a == nil || slices.Contains(all, a) {
		return all
	}
	return append(all, a)
}

// misordered returns up to four accesses that contradict each other, or nil.
//
// With unique values that takes no search (Gibbons and Korach, Testing Shared Memories, 1997). In any
// order a write is followed at once by its reads, then by the one swap of its value, the reads of
// that, and so on. These zones may be in any order that real time allows, and one exists unless
// two of them must each precede the other.
func (all History) misordered() History {
	versions := map[string]*version{"": {}}
	for _, a := range all {
		if a.Value != "" {
			versions[a.Value] = &version{write: a}
		}
	}
	for _, a := range all {
		switch v := versions[a.Old]; {
		case !a.Reads:
		case v == nil:
			return History{a}
		case a.Value == "":
			v.reads = append(v.reads, a)
		case v.swap != nil:
			return History{v.swap, a}
		default:
			v.swap = a
		}
	}
	return orderZones(all, versions)
}

// A version is a value of a register, with the accesses that have seen it.
type version struct {
	write, swap *Access // nil for the initial value; nil if no swap has replaced it
	reads       History
	placed      bool // in a zone
}

// A zone is accesses that are adjacent in every order.
type zone struct {
	first, last *Access // by acknowledgment, and by call; nil if there is none
	initial     bool    // it precedes all others
}

// from returns the instant by which one of the zone's accesses has taken effect.
func (z *zone) from() int64 {
	if z.initial {
		return math.MinInt64
	}
	return z.first.Ack
}

// extend adds accesses, in any order, after those that the zone has. It returns two that real
// time orders the other way.
func (z *zone) extend(next ...*Access) History {
	before := z.last
	for _, a := range next {
		if before != nil && a.Ack < before.Call {
			return History{a, before}
		}
		if z.first == nil || a.Ack < z.first.Ack {
			z.first = a
		}
		if z.last == nil || a.Call > z.last.Call {
			z.last = a
		}
	}
	return nil
}

// gather adds a version to the zone, and those that swaps have made of it.
func (z *zone) gather(v *version, versions map[string]*version) (misordered History) {
	for ; ; v = versions[v.swap.Value] {
		if v.placed = true; v.write != nil {
			misordered = z.extend(v.write)
		}
		if misordered == nil {
			misordered = z.extend(v.reads...)
		}
		if misordered != nil || v.swap == nil {
			return misordered
		}
	}
}

// orderZones returns accesses that contradict each other within a zone, or between two.
func orderZones(all History, versions map[string]*version) History {
	zones := []zone{{initial: true}}
	misordered := zones[0].gather(versions[""], versions)
	for _, a := range all {
		if misordered == nil && !a.Reads {
			zones = append(zones, zone{})
			misordered = zones[len(zones)-1].gather(versions[a.Value], versions)
		}
	}
	for _, a := range all {
		if misordered == nil && a.Value != "" && !versions[a.Value].placed { // swaps in a circle
			misordered = History{a}
		}
	}
	if misordered != nil {
		return misordered
	}
	if zones[0].last == nil {
		zones = zones[1:]
	}
	return overlap(zones)
}

// overlap returns the accesses by which two zones must each precede the other, or nil.
func overlap(zones []zone) History {
	slices.SortStableFunc(zones, func(a, b zone) int { return cmp.Compare(a.from(), b.from()) })
	latest := make([]*zone, len(zones)) // of those up to each, the one whose last call is the latest
	for i := range zones {
		z := &zones[i]
		if n := sort.Search(i, func(j int) bool { return zones[j].from() > z.last.Call }); n > 0 {
			switch other := latest[n-1]; {
			case other.last.Call < z.from():
			case other.initial:
				return History{z.first, other.last}
			default:
				return History{other.first, z.last, z.first, other.last}
			}
		}
		if latest[i] = z; i > 0 && latest[i-1].last.Call > z.last.Call {
			latest[i] = latest[i-1]
		}
	}
	return nil
}
