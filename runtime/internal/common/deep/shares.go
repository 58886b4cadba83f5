//go:build go1.27

package deep

import (
	"cmp"
	"maps"
	"slices"
	"unsafe"
)

// Shares reports whether a and b reach the same mutable memory.
// It does not look into channels and functions, nor beyond the length of a slice.
func Shares(a, b any) bool {
	x := objectsOf(a)
	y := objectsOf(b)
	// Walk through both sorted lists until two objects overlap.
	for len(x) > 0 && len(y) > 0 {
		switch {
		case x[0].end() <= y[0].start():
			x = x[1:]
		case y[0].end() <= x[0].start():
			y = y[1:]
		default:
			return true
		}
	}
	return false
}

// objectsOf returns the mutable objects that v reaches, in the order of their addresses.
func objectsOf(v any) []object {
	r := reached{}
	r.addField(&field{kind: anyKind}, unsafe.Pointer(&v))
	return slices.SortedFunc(maps.Keys(r), func(a, b object) int { return cmp.Compare(a.start(), b.start()) })
}

func (o object) start() uintptr { return uintptr(o.at) }

func (o object) end() uintptr {
	if o.elem == nil { // a map is identified by its address alone
		return o.start() + 1
	}
	return o.start() + uintptr(o.n)*o.elem.size
}

// reached is the set of objects that a walk through a value has found.
type reached map[object]bool

// add adds o unless it is empty, and reports whether it is new.
func (r reached) add(o object) bool {
	if o.at == nil || o.start() == o.end() || r[o] {
		return false
	}
	r[o] = true
	return true
}

func (r reached) addElements(p *plan, at unsafe.Pointer, n int) {
	if p.flat {
		return
	}
	for i := range n {
		for j := range p.fields {
			if f := &p.fields[j]; !f.shared {
				r.addField(f, unsafe.Add(p.index(at, i), f.offset))
			}
		}
	}
}

func (r reached) addField(f *field, at unsafe.Pointer) {
	switch f.kind {
	case arrayKind:
		r.addElements(f.elem, at, f.typ.Len())
	case pointerKind:
		if r.add(object{pointerAt(at), f.elem, 1}) {
			r.addElements(f.elem, pointerAt(at), 1)
		}
	case sliceKind:
		s := (*sliceHeader)(at)
		if r.add(object{s.data, f.elem, s.len}) {
			r.addElements(f.elem, s.data, s.len)
		}
	case mapKind:
		if r.add(object{at: pointerAt(at)}) {
			for key, elem := range f.entries(pointerAt(at)) {
				r.addElements(f.key, key, 1)
				r.addElements(f.elem, elem, 1)
			}
		}
	case anyKind, interfaceKind:
		if p := dynamicPlan(f.kind, at); p != nil {
			r.addElements(p, p.inInterface(at), 1)
		}
	}
}
