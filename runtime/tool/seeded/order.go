//go:build go1.27

package seeded

import (
	"cmp"
	"reflect"
	"slices"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// An order sorts the keys of one loop by a salted hash, their rank. That needs no ordered type, and makes
// every permutation possible.
type order struct {
	place   *Place
	salt    uint64
	isDrawn bool // if not, the keys stay as Go has produced them
}

func (p *Place) newOrder() order { return order{place: p, salt: p.stream.Next(), isDrawn: true} }

// A ranked is an item to sort, usually a key of a map, with its rank.
type ranked[T any] struct {
	rank uint64
	item T
}

// rank computes the ranks of keys. For integers, strings and arrays of bytes it does not allocate.
func rank[K comparable](o order, keys []ranked[K]) {
	t := reflect.TypeFor[K]()
	kind := t.Kind()
	isBoolOrInteger := reflect.Bool <= kind && kind <= reflect.Uintptr
	switch {
	case isBoolOrInteger:
		for i := range keys {
			keys[i].rank = hashing.Fold(o.salt, bitsOf(keys[i].item))
		}
	case kind == reflect.String:
		for i := range keys {
			keys[i].rank = hashing.Text(o.salt, *(*string)(unsafe.Pointer(&keys[i].item)))
		}
	case kind == reflect.Array && t.Elem().Kind() == reflect.Uint8:
		for i := range keys {
			keys[i].rank = hashing.Text(o.salt, unsafe.String((*byte)(unsafe.Pointer(&keys[i].item)), t.Len()))
		}
	default:
		key := new(K)
		v := reflect.ValueOf(key).Elem()
		for i := range keys {
			*key = keys[i].item
			keys[i].rank = o.rankOf(v)
		}
	}
}

// bitsOf returns the bits of an integer or a boolean.
func bitsOf[K any](key K) uint64 {
	p := unsafe.Pointer(&key)
	switch unsafe.Sizeof(key) {
	case 1:
		return uint64(*(*uint8)(p))
	case 2:
		return uint64(*(*uint16)(p))
	case 4:
		return uint64(*(*uint32)(p))
	}
	return *(*uint64)(p)
}

// The last argument of [hashing.Value] says whether it follows pointers.
const (
	shallow     = false
	withTargets = true
)

// rankOf returns the rank of a key of any type. Addresses differ between processes, so a pointer is hashed by the
// number that [Key] has given it. A pointer without a number was inserted before the run or by uninstrumented code, and
// is hashed by its target.
func (o order) rankOf(key reflect.Value) uint64 {
	h := hashing.Value(o.salt, key, shallow)
	eachReference(key, func(ref reflect.Value) {
		if n := draw.PointerNumber(ref.UnsafePointer()); n != 0 {
			h = hashing.Fold(h, uint64(n))
		} else {
			h = hashing.Value(^h, ref, withTargets)
		}
	})
	return h
}

// eachReference calls f for each part of v that is an address.
func eachReference(v reflect.Value, f func(reflect.Value)) {
	switch v.Kind() {
	case reflect.Pointer, reflect.UnsafePointer, reflect.Chan, reflect.Map, reflect.Slice, reflect.Func:
		f(v)
	case reflect.Interface:
		eachReference(v.Elem(), f)
	case reflect.Struct:
		for i := range v.NumField() {
			eachReference(v.Field(i), f)
		}
	case reflect.Array:
		for i := range v.Len() {
			eachReference(v.Index(i), f)
		}
	}
}

// Key returns a key that is about to be inserted into a map, and numbers the pointers and channels in it.
func Key[K any](key K) K {
	kind := reflect.TypeFor[K]().Kind()
	isScalar := kind <= reflect.Complex128 || kind == reflect.String
	if !isScalar && draw.On() {
		eachReference(reflect.ValueOf(key), func(ref reflect.Value) { draw.AddPointer(ref.UnsafePointer()) })
	}
	return key
}

// sortRanked sorts keys by rank. Keys with equal ranks stay in Go's random order, so the place is then reported as a
// cause of nondeterminism.
func sortRanked[K any](o order, keys []ranked[K]) {
	if len(keys) > smallMap {
		slices.SortFunc(keys, func(a, b ranked[K]) int { return cmp.Compare(a.rank, b.rank) })
	} else { // an insertion sort, which needs no call for each comparison
		for i := 1; i < len(keys); i++ {
			for k := i; k > 0 && keys[k].rank < keys[k-1].rank; k-- {
				keys[k], keys[k-1] = keys[k-1], keys[k]
			}
		}
	}
	for i := 1; i < len(keys); i++ {
		if keys[i].rank == keys[i-1].rank {
			o.place.cause.Ran()
		}
	}
}
