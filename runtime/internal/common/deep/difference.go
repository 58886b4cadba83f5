//go:build go1.27

package deep

import (
	"fmt"
	"reflect"
	"unsafe"
)

// Difference returns the first part in which two values differ for [Hash], and its path, such as ".Entries[2].Term".
// The path is "" if they differ as a whole, or not at all.
func Difference(a, b any) (path string, ofA, ofB any) {
	whole := field{kind: anyKind, typ: reflect.TypeFor[any]()}
	d := differing{a: unsafe.Pointer(&a), b: unsafe.Pointer(&b), field: &whole}
	const deepest = 64 // the values may have cycles
	for range deepest {
		if !d.descend() {
			break
		}
	}
	return d.path, d.field.content(d.a), d.field.content(d.b)
}

// A differing is a field that has another content in each of two values.
type differing struct {
	path  string
	field *field
	a, b  unsafe.Pointer
}

func (f *field) content(at unsafe.Pointer) any { return reflect.NewAt(f.typ, at).Elem().Interface() }

// descend goes on to a part of the field that differs, and reports whether there is one.
func (d *differing) descend() bool {
	switch f := d.field; f.kind {
	case anyKind, interfaceKind:
		p := dynamicPlan(f.kind, d.a)
		return p != nil && p == dynamicPlan(f.kind, d.b) && d.enter("", p, p.inInterface(d.a), p.inInterface(d.b))
	case pointerKind:
		a := pointerAt(d.a)
		b := pointerAt(d.b)
		return a != nil && b != nil && d.enter("", f.elem, a, b)
	case arrayKind:
		return d.enterElement(d.a, d.b, f.typ.Len())
	case sliceKind:
		a := (*sliceHeader)(d.a)
		b := (*sliceHeader)(d.b)
		return d.enterElement(a.data, b.data, min(a.len, b.len))
	}
	return false
}

// enterElement is like enter for the first n elements of two arrays. Bytes are shown as a whole.
func (d *differing) enterElement(a, b unsafe.Pointer, n int) bool {
	p := d.field.elem
	for i := 0; i < n && p.size > 1; i++ {
		if d.enter(fmt.Sprintf("[%d]", i), p, p.index(a, i), p.index(b, i)) {
			return true
		}
	}
	return false
}

// enter goes on to the first field that differs in two values of a type, and reports whether there is one.
func (d *differing) enter(path string, p *plan, a, b unsafe.Pointer) bool {
	if p.isEncoded(a) || p.isEncoded(b) {
		return false
	}
	for i := range p.fields {
		f := &p.fields[i]
		inner := differing{d.path + path + f.path, f, unsafe.Add(a, f.offset), unsafe.Add(b, f.offset)}
		if !f.unhashed && new(hasher).hashField(f, inner.a) != new(hasher).hashField(f, inner.b) {
			*d = inner
			return true
		}
	}
	return false
}
