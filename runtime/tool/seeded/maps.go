//go:build go1.27

package seeded

import (
	"iter"
	"sync"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// All replaces maps.All.
func All[K comparable, V any](p *Place, m map[K]V) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for l, k, v := Range(m).Start(p); l.Next(&k, &v); {
			if !yield(k, v) {
				return
			}
		}
	}
}

// Keys replaces maps.Keys.
func Keys[K comparable, V any](p *Place, m map[K]V) iter.Seq[K] {
	return func(yield func(K) bool) { All(p, m)(func(k K, _ V) bool { return yield(k) }) }
}

// Values replaces maps.Values.
func Values[K comparable, V any](p *Place, m map[K]V) iter.Seq[V] {
	return func(yield func(V) bool) { All(p, m)(func(_ K, v V) bool { return yield(v) }) }
}

// DeleteFunc replaces maps.DeleteFunc.
func DeleteFunc[K comparable, V any](p *Place, m map[K]V, del func(K, V) bool) {
	for k, v := range All(p, m) {
		if del(k, v) {
			delete(m, k)
		}
	}
}

// EqualFunc replaces maps.EqualFunc.
func EqualFunc[K comparable, V1, V2 any](p *Place, m1 map[K]V1, m2 map[K]V2, eq func(V1, V2) bool) bool {
	if len(m1) != len(m2) {
		return false
	}
	for k, v1 := range All(p, m1) {
		if v2, ok := m2[k]; !ok || !eq(v1, v2) {
			return false
		}
	}
	return true
}

// SyncMap returns a value whose method replaces m.Range.
func (p *Place) SyncMap(m *sync.Map) syncMap { return syncMap{p, m} }

// A ranger has the method Range of a sync.Map.
type ranger interface {
	Range(f func(key, value any) bool)
}

// Ranger is like SyncMap, for an interface that may hold a sync.Map.
func (p *Place) Ranger(r ranger) ranger {
	if m, ok := r.(*sync.Map); ok {
		return p.SyncMap(m)
	}
	return r
}

type syncMap struct {
	place *Place
	m     *sync.Map
}

func (s syncMap) Range(f func(key, value any) bool) {
	if !draw.On() {
		s.m.Range(f)
		return
	}
	entries := map[any]any{}
	for k, v := range s.m.Range {
		entries[k] = v
	}
	for k, v := range All(s.place, entries) {
		present := true
		if !isNaN(k) {
			v, present = s.m.Load(k)
		}
		if present && !f(k, v) {
			return
		}
	}
}
