//go:build go1.27

package seeded

import "github.com/ijongo/ijongo/runtime/internal/common/draw"

// A Loop is one range loop over a map. It lists the keys when it starts, and looks each key up when its turn
// comes. So it produces no entry that has been deleted, and always the latest value. The specification lets
// an entry that is added during the loop be produced or skipped, and the input decides.
type Loop[K comparable, V any] struct {
	m     map[K]V
	order order
	next  int // index of the next key
	count int // of the keys

	// The keys are in small if they fit, so that most loops do not allocate.
	small [smallMap]ranked[K]
	large []ranked[K]

	nans        *nanList[K, V] // the entries whose keys are NaN, or nil
	listedAdded bool           // listAddedKeys has replaced the list
}

// smallMap is the size up to which Go keeps a map in one group. A larger array would slow every loop, which clears it.
const smallMap = 8

// Comparable is for generated code in a package that has declared another comparable.
type Comparable = comparable

// Range returns a loop over m. It is small enough to be inlined, which keeps the loop on the caller's stack.
//
//	for l, k, v := Range(m).Start(place); l.Next(&k, &v); {
func Range[K comparable, V any](m map[K]V) *Loop[K, V] { return &Loop[K, V]{m: m} }

// Start lists the keys. It returns the loop, and zero values with which the caller declares its variables.
func (l *Loop[K, V]) Start(p *Place) (_ *Loop[K, V], key K, value V) {
	if len(l.m) == 0 {
		return l, key, value
	}
	if len(l.m) > smallMap {
		l.large = make([]ranked[K], 0, len(l.m))
	}
	for k := range l.m {
		if !isNaN(k) {
			l.add(ranked[K]{item: k})
		}
		if l.count == len(l.m) {
			break // all keys are listed, so skip Go's scan of the remaining empty slots
		}
	}
	l.order.place = p // listAddedKeys needs the place even if no order is drawn here
	if draw.On() && len(l.m) > 1 {
		l.order = p.newOrder()
		rank(l.order, l.keys())
	}
	if l.count < len(l.m) { // the remaining keys are NaN
		l.addNaNs()
	}
	if l.order.isDrawn {
		sortRanked(l.order, l.keys())
	}
	return l, key, value
}

func (l *Loop[K, V]) keys() []ranked[K] {
	if l.large != nil {
		return l.large
	}
	return l.small[:l.count]
}

func (l *Loop[K, V]) add(r ranked[K]) {
	if l.large != nil {
		l.large = append(l.large, r)
	} else {
		l.small[l.count] = r
	}
	l.count++
}

// Next stores the next entry, and reports whether there is one.
func (l *Loop[K, V]) Next(key *K, value *V) bool {
	// When the listed keys are used up and the map has grown, the loop goes on with the added keys.
	for l.next < l.count || (l.mapHasGrown() && l.listAddedKeys()) {
		r := &l.keys()[l.next]
		l.next++
		v, ok := l.m[r.item]
		if !ok && isNaN(r.item) {
			v, ok = l.nextNaN()
		}
		if ok {
			*key = r.item
			*value = v
			return true
		}
	}
	return false
}

func (l *Loop[K, V]) mapHasGrown() bool { return len(l.m) > l.count }

// listAddedKeys replaces the list by a random subset of the keys that were added during the loop, and reports whether
// that subset has any key. It does so only once, so that a loop which keeps adding keys ends.
func (l *Loop[K, V]) listAddedKeys() bool {
	if l.listedAdded || !draw.On() {
		return false
	}
	l.listedAdded = true
	listed := make(map[K]bool, l.count)
	for _, r := range l.keys() {
		listed[r.item] = true
	}
	var added []ranked[K]
	for k := range l.m {
		if !listed[k] && !isNaN(k) {
			added = append(added, ranked[K]{item: k})
		}
	}
	order := l.order.place.newOrder()
	rank(order, added)
	sortRanked(order, added)
	l.large = added
	l.next = 0
	l.count = int(order.salt % uint64(len(added)+1)) // the salt is random, so this takes a random prefix
	return l.count > 0
}

// Iterate begins each iteration of a loop in a harness of nodes, so that an endless loop can be ended.
//
//go:norace
func (*Place) Iterate() {
	draw.IterationsLeft--
	if draw.IterationsLeft < 0 {
		draw.Iterated()
	}
}
