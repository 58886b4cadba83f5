//go:build go1.26

package ijon

import (
	"fmt"
	"reflect"
	"sync/atomic"
)

// HashEnum is [HashInt] or [HashUint] for an integer whose type has a String method. The
// timeline shows the name before the number, as in "Leader (2)". String is called only then,
// for an [Observer] that wants names, and by [Run.NewValues].
func HashEnum(h uint64, v interface{}) uint64 {
	rv := reflect.ValueOf(v)
	var out, bits uint64
	if rv.Kind() < reflect.Uint {
		out, bits = HashInt(h, rv.Int()), uint64(rv.Int())
	} else {
		out, bits = HashUint(h, rv.Uint()), rv.Uint()
	}
	if trail.on {
		leaveEnum(out, reflect.TypeOf(v))
	}
	if tracing() || observer.Names && noting {
		noteEnum(out, reflect.TypeOf(v), bits)
	}
	return out
}

func noteEnum(hash uint64, t reflect.Type, bits uint64) {
	asideUncounted(func() { noteName(hash, nameOf(t, bits)) })
}

// naming is 1 during a call of String, which may have annotations itself.
var naming uint32

// nameOf calls the String method of a value, and returns "" if that panics. It makes the
// value from its bits so that the argument of HashEnum does not escape to the heap.
func nameOf(t reflect.Type, bits uint64) string {
	if !atomic.CompareAndSwapUint32(&naming, 0, 1) {
		return ""
	}
	defer atomic.StoreUint32(&naming, 0)
	defer func() { recover() }() // such as an index beyond a table of names
	return reflect.ValueOf(bits).Convert(t).Interface().(fmt.Stringer).String()
}
