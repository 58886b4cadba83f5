//go:build go1.27

package deep

import (
	"iter"
	"reflect"
	"unsafe"
)

// This file has what the package assumes about the layout of Go's values.

type sliceHeader struct {
	data     unsafe.Pointer
	len, cap int
}

type interfaceHeader struct {
	typ  unsafe.Pointer // the type, or the table of methods
	data unsafe.Pointer
}

// dynamicPlan returns the plan of the value in the interface at the given address, or nil if there is no value.
func dynamicPlan(k kind, at unsafe.Pointer) *plan {
	if (*interfaceHeader)(at).typ == nil {
		return nil
	}
	if k == anyKind {
		return planOf(reflect.TypeOf(*(*any)(at)))
	}
	// Every table of methods has the type in the same place, so any interface with methods will do.
	return planOf(reflect.TypeOf(*(*error)(at)))
}

// inInterface takes the address of an interface that holds a value of p's type, and returns the address of that value.
func (p *plan) inInterface(at unsafe.Pointer) unsafe.Pointer {
	header := (*interfaceHeader)(at)
	if p.direct {
		return unsafe.Pointer(&header.data)
	}
	return header.data
}

// index returns the address of element i in an array of values of p.
func (p *plan) index(array unsafe.Pointer, i int) unsafe.Pointer {
	return unsafe.Add(array, uintptr(i)*p.size)
}

// pointerAt returns the pointer at the given address. A map, a channel and a function are pointers too.
func pointerAt(at unsafe.Pointer) unsafe.Pointer { return *(*unsafe.Pointer)(at) }

func bytesAt(at unsafe.Pointer, size uintptr) []byte { return unsafe.Slice((*byte)(at), size) }

// value returns a pointer or a map as a value of the field's type, even if the field is unexported.
func (f *field) value(pointer unsafe.Pointer) reflect.Value {
	v := reflect.Zero(f.typ).Interface()
	(*interfaceHeader)(unsafe.Pointer(&v)).data = pointer
	return reflect.ValueOf(v)
}

// entries yields the addresses of each key and element of the map m. They are valid until the next entry.
func (f *field) entries(m unsafe.Pointer) iter.Seq2[unsafe.Pointer, unsafe.Pointer] {
	return func(yield func(key, elem unsafe.Pointer) bool) {
		key := reflect.New(f.key.typ)
		elem := reflect.New(f.elem.typ)
		for entry := f.value(m).MapRange(); entry.Next(); {
			key.Elem().SetIterKey(entry)
			elem.Elem().SetIterValue(entry)
			if !yield(key.UnsafePointer(), elem.UnsafePointer()) {
				return
			}
		}
	}
}
