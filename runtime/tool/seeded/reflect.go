//go:build go1.27

package seeded

import (
	"iter"
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// Reflected returns a value whose methods replace v.MapKeys, v.MapRange, v.Seq and v.Seq2.
func (p *Place) Reflected(v reflect.Value) reflected { return reflected{p, v} }

type reflected struct {
	place *Place
	v     reflect.Value
}

type reflectedEntry struct{ key, value reflect.Value }

// identity returns the hash by which [containsAll] recognizes an entry with a NaN key.
func (e reflectedEntry) identity() uint64 {
	keyHash := foldShallow(0, e.key)
	return foldShallow(keyHash, e.value)
}

// isNaNKey is [isNaN] for a reflected key. Only a key with a NaN differs from itself.
func isNaNKey(key reflect.Value) bool { return !key.Equal(key) }

// nansOf returns the entries of a map that have NaN keys.
func nansOf(m reflect.Value) (list []reflectedEntry) {
	for k, v := range m.Seq2() {
		if isNaNKey(k) {
			list = append(list, reflectedEntry{k, v})
		}
	}
	return list
}

// isReplaced reports whether the run decides the order of iteration. A value that is no map is left to package reflect.
func (r reflected) isReplaced() bool { return draw.On() && r.v.Kind() == reflect.Map }

// entries returns the entries of the map in an order that the run draws.
func (r reflected) entries() (list []ranked[reflectedEntry]) {
	order := r.place.newOrder()
	for k, v := range r.v.Seq2() {
		rank := order.rankOf(k)
		if isNaNKey(k) {
			rank += order.rankOf(v) // NaN keys look alike, so their values tell them apart
		}
		list = append(list, ranked[reflectedEntry]{rank: rank, item: reflectedEntry{k, v}})
	}
	sortRanked(order, list)
	return list
}

func (r reflected) MapKeys() []reflect.Value {
	if !r.isReplaced() {
		return r.v.MapKeys()
	}
	keys := make([]reflect.Value, 0, r.v.Len()) // never nil, as in package reflect
	for _, e := range r.entries() {
		keys = append(keys, e.item.key)
	}
	return keys
}

// Seq and Seq2 do not call isReplaced, because a sequence that is made outside a run may be used in a run. MapRange
// decides at the start of each loop.
func (r reflected) Seq() iter.Seq[reflect.Value] {
	if r.v.Kind() != reflect.Map {
		return r.v.Seq()
	}
	return func(yield func(reflect.Value) bool) {
		r.Seq2()(func(k, _ reflect.Value) bool { return yield(k) })
	}
}

func (r reflected) Seq2() iter.Seq2[reflect.Value, reflect.Value] {
	if r.v.Kind() != reflect.Map {
		return r.v.Seq2()
	}
	return func(yield func(k, v reflect.Value) bool) {
		for it := r.MapRange(); it.Next(); {
			if !yield(it.Key(), it.Value()) {
				return
			}
		}
	}
}

// A mapIter has three methods of *reflect.MapIter. The rewriter replaces MapRange only where they suffice.
type mapIter interface {
	Next() bool
	Key() reflect.Value
	Value() reflect.Value
}

func (r reflected) MapRange() mapIter {
	if !r.isReplaced() {
		return r.v.MapRange()
	}
	return &orderedIter{m: r.v, rest: r.entries(), nansAtStart: nansOf(r.v)}
}

// An orderedIter iterates over a map in a drawn order.
type orderedIter struct {
	m           reflect.Value
	rest        []ranked[reflectedEntry] // the entries that are still to come
	nansAtStart []reflectedEntry         // the entries with NaN keys when the iterator was made
	entry       reflectedEntry           // the current entry
}

func (it *orderedIter) Key() reflect.Value   { return it.entry.key }
func (it *orderedIter) Value() reflect.Value { return it.entry.value }

// Next looks each key up again, so that it skips deleted entries and sees the latest values.
func (it *orderedIter) Next() bool {
	for len(it.rest) > 0 {
		it.entry = it.rest[0].item
		it.rest = it.rest[1:]
		if isNaNKey(it.entry.key) {
			// A NaN key cannot be looked up, updated or deleted. Its entry stays until the whole map is cleared.
			wasCleared := !containsAll(nansOf(it.m), it.nansAtStart)
			if wasCleared {
				continue
			}
			return true
		}
		it.entry.value = it.m.MapIndex(it.entry.key)
		if it.entry.value.IsValid() {
			return true
		}
	}
	return false
}
