//go:build go1.27

package sharing

import (
	"reflect"
	"sync"
	"time"
)

// A Depth says how much of a value is copied for a node.
type Depth int

const (
	NoCopy  Depth = iota // the value has state that a copy would share, as a closure does
	Shallow              // nodes only add, replace and remove the elements of a map or a slice
	Deep                 // nodes may change any part
)

// Larger values would slow down the runs.
const (
	maxSize     = 16 << 10 // bytes of the variable itself, which are moved whenever another node runs
	maxElements = 4096     // of maps and slices, which are copied for each start of a node
)

// snapshot returns an addressable value that is equal to v.
func snapshot(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// clone returns an addressable copy of v, and reports whether changing it leaves v alone. Unlike package deep it does
// not follow pointers, because other variables may have the same ones.
func clone(v reflect.Value, depth Depth) (reflect.Value, bool) {
	c := cloner{depth: depth}
	v = snapshot(v)
	return v, depth != NoCopy && c.detach(v)
}

type cloner struct {
	depth    Depth
	elements int
}

// detach replaces the maps and slices in the addressable value v by copies. It reports whether v then shares nothing.
func (c *cloner) detach(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Pointer, reflect.Chan, reflect.UnsafePointer:
		return v.IsNil() || v.Type() == reflect.TypeFor[*time.Location]()
	case reflect.Interface:
		if v.IsNil() || v.Type() == reflect.TypeFor[error]() {
			return true
		}
		return c.replace(v.Elem(), v.Set)
	case reflect.Struct:
		for i := range v.NumField() {
			if !c.detach(field(v, i)) {
				return false
			}
		}
	case reflect.Array:
		return c.detachElements(v)
	case reflect.Slice:
		if v.IsNil() {
			return true
		}
		if !c.admits(v) {
			return false
		}
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Cap()), v))
		return c.detachElements(v)
	case reflect.Map:
		return v.IsNil() || c.admits(v) && c.detachMap(v)
	}
	return true
}

func (c *cloner) admits(v reflect.Value) bool {
	c.elements += v.Len()
	return c.elements <= maxElements
}

func (c *cloner) detachElements(v reflect.Value) bool {
	for i := 0; i < v.Len() && c.depth == Deep; i++ {
		if !c.detach(v.Index(i)) {
			return false
		}
	}
	return true
}

func (c *cloner) detachMap(v reflect.Value) bool {
	m := reflect.MakeMapWithSize(v.Type(), v.Len())
	for key, element := range v.Seq2() {
		if !c.replace(element, func(element reflect.Value) { m.SetMapIndex(key, element) }) {
			return false
		}
	}
	v.Set(m)
	return true
}

// replace is like detach for an element that is not addressable, and passes the result to set.
func (c *cloner) replace(element reflect.Value, set func(reflect.Value)) bool {
	element = snapshot(element)
	ok := c.depth == Shallow || c.detach(element)
	set(element)
	return ok
}

// field returns a field of an addressable struct. It can be set even if it is not exported.
func field(v reflect.Value, i int) reflect.Value {
	f := v.Field(i)
	return reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem()
}

// appendLocks appends the parts of the addressable value v for which goroutines can wait.
func appendLocks(locks []reflect.Value, v reflect.Value) []reflect.Value {
	switch t := v.Type(); {
	case t == reflect.TypeFor[sync.Mutex](), t == reflect.TypeFor[sync.RWMutex](), t == reflect.TypeFor[sync.WaitGroup]():
		return append(locks, v)
	case t.Kind() == reflect.Struct:
		for i := range v.NumField() {
			locks = appendLocks(locks, field(v, i))
		}
	case t.Kind() == reflect.Array && t.Elem().Kind() == reflect.Struct:
		for i := range v.Len() {
			locks = appendLocks(locks, v.Index(i))
		}
	}
	return locks
}

func isHeld(lock reflect.Value) bool { return !lock.IsZero() }
