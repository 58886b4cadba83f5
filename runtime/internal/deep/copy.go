//go:build go1.26

package deep

import (
	"fmt"
	"reflect"
	"time"
	"unsafe"
)

// A Copier makes deep copies. The zero value is ready for use, by one goroutine at a time.
type Copier struct {
	copies visits[unsafe.Pointer] // of the objects that may lie on a cycle
	chunk  []uint64               // small objects without pointers are cut from it
	used   int                    // words of chunk
}

const (
	chunkWords = 512
	smallWords = 32 // the largest object in a chunk
)

// Copy returns a copy of v that shares no mutable memory with v. Unexported fields are copied too.
// Nil stays nil, empty stays empty, and a cycle stays a cycle. A slice loses its spare capacity, a mutex is unlocked,
// and two pointers to one value may become pointers to two values, as in a real message.
//
// Copy fails if v reaches a channel, a function or an unsafe pointer that is not nil.
func (c *Copier) Copy(v any) (any, error) {
	var copied any
	c.copies.reset()
	if err := c.copyInterface(anyKind, unsafe.Pointer(&copied), unsafe.Pointer(&v)); err != nil {
		return nil, err.in("(" + reflect.TypeOf(v).String() + ")")
	}
	return copied, nil
}

// copyValue copies a value of p from src to dst, which is zero.
func (c *Copier) copyValue(p *plan, dst, src unsafe.Pointer) *copyError {
	for i := range p.fields {
		f := &p.fields[i]
		to := unsafe.Add(dst, f.offset)
		from := unsafe.Add(src, f.offset)
		var err *copyError
		switch f.kind {
		case unsignedKind, signedKind:
			copyBytes(to, from, f.size)
		case stringKind:
			*(*string)(to) = *(*string)(from)
		case timeKind:
			*(*time.Time)(to) = *(*time.Time)(from)
		case arrayKind:
			err = c.copyElements(f.elem, to, from, f.typ.Len())
		case sliceKind:
			if s := (*sliceHeader)(from); s.data != nil {
				copied := sliceHeader{len: s.len, cap: s.len}
				copied.data, err = c.copyObject(f, object{s.data, f.elem, s.len})
				*(*sliceHeader)(to) = copied
			}
		case anyKind, interfaceKind:
			if f.shared {
				*(*interfaceHeader)(to) = *(*interfaceHeader)(from)
			} else {
				err = c.copyInterface(f.kind, to, from)
			}
		default:
			target := pointed(from)
			switch {
			case target == nil:
				continue
			case f.shared:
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

func copyBytes(dst, src unsafe.Pointer, size uintptr) {
	if size == 8 {
		*(*[8]byte)(dst) = *(*[8]byte)(src)
	} else {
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
	if p.flat || o.n == 0 {
		return c.copyFlat(o.at, uintptr(o.n)*p.size), nil
	}
	if p.cyclic {
		if copied, ok := c.copies.get(o); ok {
			return copied, nil
		}
	}
	var copied unsafe.Pointer
	if o.n == 1 {
		copied = reflect.New(p.typ).UnsafePointer()
	} else {
		copied = reflect.MakeSlice(f.typ, o.n, o.n).UnsafePointer()
	}
	if p.cyclic {
		c.copies.add(o, copied)
	}
	if f.kind == sliceKind {
		return copied, c.copyElements(p, copied, o.at, o.n)
	}
	// The elements of a list.List, for example, point to a field of the list.
	for i := range p.nested {
		if inner := &p.nested[i]; inner.elem.cyclic {
			c.copies.add(object{unsafe.Add(o.at, inner.offset), inner.elem, 1}, unsafe.Add(copied, inner.offset))
		}
	}
	return copied, c.copyValue(p, copied, o.at)
}

// empty is the address of every copy of size zero.
var empty [0]uint64

// copyFlat returns the address of a copy of memory without pointers.
func (c *Copier) copyFlat(src unsafe.Pointer, size uintptr) unsafe.Pointer {
	words := int((size + 7) / 8)
	var copied unsafe.Pointer
	switch {
	case words == 0:
		return unsafe.Pointer(&empty)
	case words > smallWords:
		copied = unsafe.Pointer(&make([]uint64, words)[0])
	default:
		if c.used+words > len(c.chunk) {
			c.chunk = make([]uint64, chunkWords)
			c.used = 0
		}
		copied = unsafe.Pointer(&c.chunk[c.used])
		c.used += words
	}
	copyBytes(copied, src, size)
	return copied
}

func (c *Copier) copyInterface(k kind, dst, src unsafe.Pointer) *copyError {
	p := dynamic(k, src)
	if p == nil {
		return nil
	}
	copied := (*interfaceHeader)(dst)
	*copied = *(*interfaceHeader)(src)
	if p.flat {
		return nil // Nobody can change a value in an interface.
	}
	if !p.direct {
		copied.data = reflect.New(p.typ).UnsafePointer()
	}
	return c.copyValue(p, p.within(dst), p.within(src))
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
			return nil, err.in("[...]") // The key would depend on the order of the map.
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
