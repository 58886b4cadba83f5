//go:build go1.27

package seeded

import (
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// A nanEntry is an entry of a map whose key is or contains a NaN. Such a key is not equal to itself, so a [Loop] cannot
// look it up, and has to remember the value.
type nanEntry[K comparable, V any] struct {
	key   K
	value V
}

// isNaN reports whether a key is a NaN or contains one.
func isNaN[K comparable](key K) bool {
	same := key
	return key != same
}

// A nanList has the NaN entries that a map had when a loop started.
type nanList[K comparable, V any] struct {
	atStart []nanEntry[K, V]
	rest    []ranked[V] // the values that are still to come, in the order of their keys in the loop
}

// addNaNs adds the map's NaN entries to the loop. Their ranks depend on their values too, because their keys look
// alike.
func (l *Loop[K, V]) addNaNs() {
	l.nans = &nanList[K, V]{atStart: l.currentNaNs()}
	for _, e := range l.nans.atStart {
		var rank uint64
		if l.order.isDrawn {
			rank = l.order.rankOf(reflect.ValueOf(e))
		}
		l.add(ranked[K]{rank, e.key})
		l.nans.rest = append(l.nans.rest, ranked[V]{rank, e.value})
	}
	if l.order.isDrawn {
		sortRanked(l.order, l.nans.rest)
	}
}

// nextNaN returns the value of the next NaN entry, and reports whether the map still has it.
func (l *Loop[K, V]) nextNaN() (value V, ok bool) {
	value = l.nans.rest[0].item
	l.nans.rest = l.nans.rest[1:]
	return value, containsAll(l.currentNaNs(), l.nans.atStart)
}

func (l *Loop[K, V]) currentNaNs() (list []nanEntry[K, V]) {
	for k, v := range l.m {
		if isNaN(k) {
			list = append(list, nanEntry[K, V]{k, v})
		}
	}
	return list
}

// identity stands in for ==, which never holds for an entry with a NaN.
func (e nanEntry[K, V]) identity() uint64 { return foldShallow(0, reflect.ValueOf(e)) }

// foldShallow folds a shallow hash of v into h. A pointer counts by its address, so the hash stays the same when the
// loop's body changes the pointer's target.
func foldShallow(h uint64, v reflect.Value) uint64 {
	h = hashing.Value(h, v, shallow)
	eachReference(v, func(ref reflect.Value) { h = hashing.Fold(h, uint64(ref.Pointer())) })
	return h
}

// containsAll reports whether a map still has all the entries with NaN keys that it had before. Only clear
// can remove such an entry, so if one entry is gone, all are.
func containsAll[E interface{ identity() uint64 }](now, before []E) bool {
	counts := map[uint64]int{}
	for _, e := range now {
		counts[e.identity()]++
	}
	for _, e := range before {
		if counts[e.identity()] == 0 {
			return false
		}
		counts[e.identity()]--
	}
	return true
}
