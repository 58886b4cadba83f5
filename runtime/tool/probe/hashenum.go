//go:build go1.27

package probe

import (
	"fmt"
	"reflect"
	"sync/atomic"
)

// HashEnum is [HashInt] or [HashUint] for an integer whose type has a String method. The
// timeline shows the name before the number, as in "Leader (2)". String is called only then,
// for a [Listener] that wants names, and by [Run.NewValues].
func HashEnum(h uint64, v any) uint64 {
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
	if Tracing() || wanted.enumNames && noting {
		noteEnum(out, reflect.TypeOf(v), bits)
	}
	return out
}

func noteEnum(hash uint64, t reflect.Type, bits uint64) {
	asideUncounted(func() { noteName(hash, nameOf(t, bits)) })
}

// inStringMethod is set while this package calls a String method, which may have annotations itself.
var inStringMethod atomic.Bool

// nameOf calls the String method of a value, and returns "" if that panics. It makes the
// value from its bits so that the argument of HashEnum does not escape to the heap.
func nameOf(t reflect.Type, bits uint64) string {
	if !inStringMethod.CompareAndSwap(false, true) {
		return ""
	}
	defer inStringMethod.Store(false)
	defer func() { recover() }() // such as an index beyond a table of names
	return reflect.ValueOf(bits).Convert(t).Interface().(fmt.Stringer).String()
}
