//go:build go1.27

package deep

import (
	"fmt"
	"reflect"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// A Copier makes deep copies. The zero value is ready for use, by one goroutine at a time.
type Copier struct {
	copies visits[unsafe.Pointer] // the address of the copy of each object that may lie on a cycle
	heap   heap
	// recent caches the plans of the last two types given to Copy: mostly a type of message and a type of record.
	recent [2]*plan
}

// Copy returns a copy of v that shares no mutable memory with v. Unexported fields are copied too.
// Nil stays nil, empty stays empty, and a cycle stays a cycle. A slice loses its spare capacity, a mutex is unlocked,
// and two pointers to one value may become pointers to two values, as in a real message.
//
// Copy fails if v reaches a channel, a function or an unsafe pointer that is not nil.
func (c *Copier) Copy(v any) (any, error) {
	if v == nil {
		return nil, nil
	}
	var copied any
	c.copies.reset()
	if err := c.copyInterface(c.planOf(reflect.TypeOf(v)), unsafe.Pointer(&copied), unsafe.Pointer(&v)); err != nil {
		return nil, err.in("(" + reflect.TypeOf(v).String() + ")")
	}
	return copied, nil
}

// Large returns the bytes of the large arrays and strings in all copies so far.
func (c *Copier) Large() uint64 { return c.heap.large }

func (c *Copier) planOf(t reflect.Type) *plan {
	for _, p := range c.recent {
		if p != nil && p.typ == t {
			return p
		}
	}
	c.recent = [2]*plan{planOf(t), c.recent[0]}
	return c.recent[0]
}

// copyValue copies a value of p's type from src to dst, which must be zeroed.
func (c *Copier) copyValue(p *plan, dst, src unsafe.Pointer) *copyError {
	if p.hasExtensions(src) {
		protobuf.Merge(p.valueAt(dst), p.valueAt(src))
		return nil
	}
	for _, offset := range p.wordPointers {
		if word := pointerAt(unsafe.Add(src, offset)); word != nil {
			copied := c.heap.newWord()
			*copied = *(*uint64)(word)
			*(**uint64)(unsafe.Add(dst, offset)) = copied
		}
	}
	for _, f := range p.others {
		to := unsafe.Add(dst, f.offset)
		from := unsafe.Add(src, f.offset)
		canBeNil := f.kind >= pointerKind
		if canBeNil && pointerAt(from) == nil {
			continue
		}
		var err *copyError
		switch f.kind {
		case unsignedKind, signedKind:
			copyBytes(to, from, f.size)
		case stringKind:
			s := *(*string)(from)
			*(*string)(to) = s
			if len(s) > smallSize { // it is shared, but the copy keeps it alive
				c.heap.addLarge(uintptr(len(s)))
			}
		case timeKind:
			*(*time.Time)(to) = *(*time.Time)(from)
		case arrayKind:
			err = c.copyElements(f.elem, to, from, f.typ.Len())
		case sliceKind:
			s := (*sliceHeader)(from)
			copied := sliceHeader{len: s.len, cap: s.len}
			copied.data, err = c.copyObject(f, object{s.data, f.elem, s.len})
			*(*sliceHeader)(to) = copied
		case anyKind, interfaceKind:
			if f.shared {
				*(*interfaceHeader)(to) = *(*interfaceHeader)(from)
			} else {
				err = c.copyInterface(dynamicPlan(f.kind, from), to, from)
			}
		case pointerKind, mapKind, stringerKind, opaqueKind: // the field is a single pointer
			target := pointerAt(from)
			switch {
			case f.shared:
				// The target is immutable, so the copy points to it too.
			case f.kind == pointerKind:
				target, err = c.copyObject(f, object{target, f.elem, 1})
			case f.kind == mapKind:
				target, err = c.copyMap(f, target)
			default:
				err = &copyError{typ: f.typ}
			}
			*(*unsafe.Pointer)(to) = target
		}
		if err != nil {
			return err.in(f.path)
		}
	}
	return nil
}

// copyBytes copies memory without pointers. The common sizes need no call of memmove.
func copyBytes(dst, src unsafe.Pointer, size uintptr) {
	switch size {
	case 4:
		*(*[4]byte)(dst) = *(*[4]byte)(src)
	case 8:
		*(*[8]byte)(dst) = *(*[8]byte)(src)
	default:
		copy(bytesAt(dst, size), bytesAt(src, size))
	}
}

func (c *Copier) copyElements(p *plan, dst, src unsafe.Pointer, n int) *copyError {
	if p.flat {
		copyBytes(dst, src, uintptr(n)*p.size)
		return nil
	}
	for i := range n {
		if err := c.copyValue(p, p.index(dst, i), p.index(src, i)); err != nil {
			return err.in(fmt.Sprintf("[%d]", i))
		}
	}
	return nil
}

// copyObject returns the address of a copy of o, to which the pointer or slice f refers.
func (c *Copier) copyObject(f *field, o object) (unsafe.Pointer, *copyError) {
	p := o.elem
	if p.flat {
		size := uintptr(o.n) * p.size
		copied := c.heap.newFlat(size)
		copyBytes(copied, o.at, size)
		return copied, nil
	}
	if p.cyclic {
		if copied, ok := c.copies.get(o); ok {
			return copied, nil
		}
	}
	copied := c.heap.newArray(p, o.n)
	if p.cyclic {
		c.copies.add(o, copied)
	}
	if f.kind == sliceKind {
		return copied, c.copyElements(p, copied, o.at, o.n)
	}
	// A cycle may lead back to a struct inside the object, so the copies of such structs are recorded too. The elements
	// of a list.List, for example, point to a field of the list.
	for i := range p.nested {
		if inner := &p.nested[i]; inner.plan.cyclic {
			original := object{at: unsafe.Add(o.at, inner.offset), elem: inner.plan, n: 1}
			c.copies.add(original, unsafe.Add(copied, inner.offset))
		}
	}
	return copied, c.copyValue(p, copied, o.at)
}

// copyInterface copies an interface that holds a value of p.
func (c *Copier) copyInterface(p *plan, dst, src unsafe.Pointer) *copyError {
	copied := (*interfaceHeader)(dst)
	*copied = *(*interfaceHeader)(src)
	if p.flat {
		return nil // Nobody can change a value in an interface.
	}
	if !p.direct {
		copied.data = c.heap.newArray(p, 1)
	}
	return c.copyValue(p, p.inInterface(dst), p.inInterface(src))
}

func (c *Copier) copyMap(f *field, m unsafe.Pointer) (unsafe.Pointer, *copyError) {
	if copied, ok := c.copies.get(object{at: m}); ok {
		return copied, nil
	}
	copied := reflect.MakeMapWithSize(f.typ, f.value(m).Len())
	c.copies.add(object{at: m}, copied.UnsafePointer())
	newKey := reflect.New(f.key.typ)
	newElem := reflect.New(f.elem.typ)
	for key, elem := range f.entries(m) {
		err := c.copyValue(f.key, newKey.UnsafePointer(), key)
		if err == nil {
			err = c.copyValue(f.elem, newElem.UnsafePointer(), elem)
		}
		if err != nil {
			return nil, err.in("[...]") // No key is named, because the first key to fail is random.
		}
		copied.SetMapIndex(newKey.Elem(), newElem.Elem())
		newKey.Elem().SetZero()
		newElem.Elem().SetZero()
	}
	return copied.UnsafePointer(), nil
}

// A copyError describes a value that cannot be copied.
type copyError struct {
	path string
	typ  reflect.Type
}

// in puts outer at the beginning of the path.
func (e *copyError) in(outer string) *copyError {
	e.path = outer + e.path
	return e
}

func (e *copyError) Error() string {
	return fmt.Sprintf("%s has type %v, which cannot be copied", e.path, e.typ)
}
