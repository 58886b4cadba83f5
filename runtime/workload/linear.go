//go:build go1.26

package workload

import (
	"cmp"
	"math"
	"slices"
	"sort"
)

// An access is an operation on a register: a read, a write, or both.
type access struct {
	*op
	reads      bool
	old, value string // what it has read, and what it writes unless that is ""
}

type accesses []*access

// writes returns those that write, by their values.
func (all accesses) writes() map[string]*access {
	writes := map[string]*access{}
	for _, a := range all {
		if a.value != "" {
			writes[a.value] = a
		}
	}
	return writes
}

// effective returns those that are known to have taken effect, in the order of their calls: the
// acknowledged ones, and the indeterminate writes that those have read. Values are unique, so the
// others cannot make a history linearizable.
func (all accesses) effective() (some accesses) {
	writes, read := all.writes(), map[*access]bool{}
	for _, a := range all {
		if a.ok() {
			some = append(some, a)
		}
	}
	for i := 0; i < len(some); i++ {
		if w := writes[some[i].old]; w != nil && !w.ok() && !w.rejected() && !read[w] {
			read[w], some = true, append(some, w)
		}
	}
	slices.SortFunc(some, func(a, b *access) int { return cmp.Compare(a.call, b.call) })
	return some
}

// unlinearizable returns a few of some effective accesses for which no order exists, or nil.
func (all accesses) unlinearizable() accesses {
	witness := all.misordered()
	for i := 0; i < len(witness); i++ {
		if w := witness[i]; !w.ok() { // a read has to show that it has taken effect
			witness = witness.with(all.reader(w.value))
		}
	}
	return witness
}

// reader returns an access that has read a value: an acknowledged one, if there is any.
func (all accesses) reader(value string) (found *access) {
	for _, a := range all {
		if a.reads && a.old == value && (found == nil || a.ack < found.ack) {
			found = a
		}
	}
	return found
}

// with adds an access, unless it is nil or among them.
func (all accesses) with(a *access) accesses {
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
func (all accesses) misordered() accesses {
	versions := map[string]*version{"": {}}
	for _, a := range all {
		if a.value != "" {
			versions[a.value] = &version{write: a}
		}
	}
	for _, a := range all {
		switch v := versions[a.old]; {
		case !a.reads:
		case v == nil:
			return accesses{a}
		case a.value == "":
			v.reads = append(v.reads, a)
		case v.swap != nil:
			return accesses{v.swap, a}
		default:
			v.swap = a
		}
	}
	return orderZones(all, versions)
}

// A version is a value of a register, with the accesses that have seen it.
type version struct {
	write, swap *access // nil for the initial value; nil if no swap has replaced it
	reads       accesses
	placed      bool // in a zone
}

// A zone is accesses that are adjacent in every order.
type zone struct {
	first, last *access // by acknowledgment, and by call; nil if there is none
	initial     bool    // it precedes all others
}

// from returns the instant by which one of the zone's accesses has taken effect.
func (z *zone) from() int64 {
	if z.initial {
		return math.MinInt64
	}
	return z.first.ack
}

// extend adds accesses, in any order, after those that the zone has. It returns two that real
// time orders the other way.
func (z *zone) extend(next ...*access) accesses {
	before := z.last
	for _, a := range next {
		if before != nil && a.precedes(before.op) {
			return accesses{a, before}
		}
		if z.first == nil || a.ack < z.first.ack {
			z.first = a
		}
		if z.last == nil || a.call > z.last.call {
			z.last = a
		}
	}
	return nil
}

// gather adds a version to the zone, and those that swaps have made of it.
func (z *zone) gather(v *version, versions map[string]*version) (misordered accesses) {
	for ; ; v = versions[v.swap.value] {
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
func orderZones(all accesses, versions map[string]*version) accesses {
	zones := []zone{{initial: true}}
	misordered := zones[0].gather(versions[""], versions)
	for _, a := range all {
		if misordered == nil && !a.reads {
			zones = append(zones, zone{})
			misordered = zones[len(zones)-1].gather(versions[a.value], versions)
		}
	}
	for _, a := range all {
		if misordered == nil && a.value != "" && !versions[a.value].placed { // swaps in a circle
			misordered = accesses{a}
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
func overlap(zones []zone) accesses {
	slices.SortStableFunc(zones, func(a, b zone) int { return cmp.Compare(a.from(), b.from()) })
	latest := make([]*zone, len(zones)) // of those up to each, the one whose last call is the latest
	for i := range zones {
		z := &zones[i]
		if n := sort.Search(i, func(j int) bool { return zones[j].from() > z.last.call }); n > 0 {
			switch other := latest[n-1]; {
			case other.last.call < z.from():
			case other.initial:
				return accesses{z.first, other.last}
			default:
				return accesses{other.first, z.last, z.first, other.last}
			}
		}
		if latest[i] = z; i > 0 && latest[i-1].last.call > z.last.call {
			latest[i] = latest[i-1]
		}
	}
	return nil
}
