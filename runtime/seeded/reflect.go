//go:build go1.26

package seeded

import (
	"iter"
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/draw"
)

// Reflected returns a value whose methods replace v.MapKeys, v.MapRange, v.Seq and v.Seq2.
func (p *Place) Reflected(v reflect.Value) reflected { return reflected{p, v} }

type reflected struct {
	place *Place
	v     reflect.Value
}

type reflectedEntry struct{ key, value reflect.Value }

func (e reflectedEntry) identity() uint64 { return identity(identity(0, e.key), e.value) }

// nansOf returns the entries of a map whose keys are not equal to themselves.
func nansOf(m reflect.Value) (list []reflectedEntry) {
	for k, v := range m.Seq2() {
		if !k.Equal(k) {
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
		if !k.Equal(k) {
			rank += order.rankOf(v) // NaN keys look alike, so their values tell them apart
		}
		list = append(list, ranked[reflectedEntry]{rank: rank, key: reflectedEntry{k, v}})
	}
	sortRanked(order, list)
	return list
}

func (r reflected) MapKeys() (keys []reflect.Value) {
	if !r.isReplaced() {
		return r.v.MapKeys()
	}
	for _, e := range r.entries() {
		keys = append(keys, e.key.key)
	}
	return keys
}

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
	return &orderedIter{m: r.v, rest: r.entries(), nans: nansOf(r.v)}
}

type orderedIter struct {
	m     reflect.Value
	rest  []ranked[reflectedEntry]
	nans  []reflectedEntry
	entry reflectedEntry
}

func (it *orderedIter) Key() reflect.Value   { return it.entry.key }
func (it *orderedIter) Value() reflect.Value { return it.entry.value }

// Next looks each key up again, so that it skips deleted entries and sees the latest values.
func (it *orderedIter) Next() bool {
	for len(it.rest) > 0 {
		it.entry = it.rest[0].key
		it.rest = it.rest[1:]
		if key := it.entry.key; key.Equal(key) {
			it.entry.value = it.m.MapIndex(key)
		} else if !containsAll(nansOf(it.m), it.nans) {
			continue // a NaN key cannot be looked up, but the map has been cleared
		}
		if it.entry.value.IsValid() {
			return true
		}
	}
	return false
}
