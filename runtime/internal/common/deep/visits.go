//go:build go1.27

package deep

import "unsafe"

// An object is what a pointer, a slice or a map refers to: n elements at an address. A map has only an address.
type object struct {
	at   unsafe.Pointer
	elem *plan
	n    int
}

// visits is a map from objects to V that does not allocate while it is small.
type visits[V any] struct {
	n       int // how many entries are in the two arrays
	objects [8]object
	values  [8]V
	more    map[object]V // the entries that were added when the arrays were full
}

func (v *visits[V]) get(o object) (value V, ok bool) {
	for i := range v.n {
		if v.objects[i] == o {
			return v.values[i], true
		}
	}
	if v.more != nil {
		value, ok = v.more[o]
	}
	return value, ok
}

func (v *visits[V]) add(o object, value V) {
	if v.n < len(v.objects) {
		v.objects[v.n] = o
		v.values[v.n] = value
		v.n++
		return
	}
	if v.more == nil {
		v.more = map[object]V{}
	}
	v.more[o] = value
}

// removeLast removes o, which is the latest of the objects.
func (v *visits[V]) removeLast(o object) {
	if len(v.more) > 0 {
		delete(v.more, o)
	} else {
		v.n--
	}
}

func (v *visits[V]) len() int { return v.n + len(v.more) }

func (v *visits[V]) reset() {
	v.n = 0
	v.more = nil
}
