//go:build go1.27

package probe

import (
	"fmt"
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// HashAny folds the type and content of any value into h. It uses reflection and calls
// none of the value's methods. A top-level pointer is followed. Nested pointers, maps,
// channels and functions contribute only whether they are nil, because addresses
// differ between runs; slices contribute their length. It allocates, so instrumented
// code uses it only for structs, arrays and interfaces.
func HashAny(h uint64, v any) uint64 {
	rv := reflect.ValueOf(v)
	out := hashing.Typed(h, rv, true)
	if trail.on {
		leaveAny(h, out, rv)
	}
	if noting {
		noteAny(h, out, rv)
	}
	return out
}

func noteAny(h, out uint64, v reflect.Value) {
	asideUnlessHeard(func() { takeNote(h, out, show(v, out)) })
}

// show is a value for the timeline, without calling its methods.
func show(v reflect.Value, hash uint64) string {
	if !v.IsValid() {
		return "nil"
	}
	switch {
	case v.Kind() == reflect.Bool:
		return fmt.Sprintf("%v(%v)", v.Type(), v.Bool())
	case v.CanInt():
		return fmt.Sprintf("%v(%d)", v.Type(), v.Int())
	case v.CanUint():
		return fmt.Sprintf("%v(%d)", v.Type(), v.Uint())
	case v.Kind() == reflect.String:
		return fmt.Sprintf("%v(%q)", v.Type(), v.String())
	}
	return fmt.Sprintf("%v#%04x", v.Type(), uint16(hash))
}
