//go:build go1.27

package tamper

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
)

// Sealed has the types that are atoms because honest nodes sign them. It has no pointer types, but their targets.
type Sealed []reflect.Type

// Has reports whether a type, or the type to which it points, is sealed.
func (s Sealed) Has(t reflect.Type) bool { return slices.Contains(s, Target(t)) }

// Target returns the type to which a pointer type leads, and any other type as it is.
func Target(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer && t.Name() == "" {
		t = t.Elem()
	}
	return t
}

// opaquePackages are those of the standard library whose types are not encoded field by field.
var opaquePackages = []string{"time", "math", "net", "crypto", "errors", "fmt", "unique", "reflect", "sync"}

func (s Sealed) isAtom(t reflect.Type) bool {
	if t.Kind() == reflect.Struct {
		top, _, _ := strings.Cut(t.PkgPath(), "/")
		if slices.Contains(opaquePackages, top) {
			return true
		}
	}
	return isBytes(t) || slices.Contains(s, t)
}

func isBytes(t reflect.Type) bool {
	return t.Kind() == reflect.String || isList(t) && t.Elem().Kind() == reflect.Uint8
}

func isList(t reflect.Type) bool { return t.Kind() == reflect.Slice || t.Kind() == reflect.Array }

func isReference(v reflect.Value) bool {
	return v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface
}

// shallowCopy returns an addressable copy of v.
func shallowCopy(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// sortedKeys returns the keys of a map in an order that is the same in every process.
func sortedKeys(m reflect.Value) []reflect.Value {
	keys := m.MapKeys()
	slices.SortFunc(keys, func(a, b reflect.Value) int {
		switch {
		case a.CanInt():
			return cmp.Compare(a.Int(), b.Int())
		case a.CanUint():
			return cmp.Compare(a.Uint(), b.Uint())
		case a.Kind() == reflect.String:
			return cmp.Compare(a.String(), b.String())
		}
		return cmp.Compare(deep.Hash(a.Interface()), deep.Hash(b.Interface()))
	})
	return keys
}

// rootName begins the paths in a message that is no struct.
const rootName = "value"

// rootOf returns the path of a message itself.
func (s Sealed) rootOf(message any) string {
	if t := Target(reflect.TypeOf(message)); t.Kind() == reflect.Struct && !s.isAtom(t) {
		return ""
	}
	return rootName
}

// A message may have cycles, or refer to a whole chain of blocks. These bounds end a walk through it.
const (
	maxDepth = 12
	maxParts = 2048
)

// A Part is a field or an element of a message.
type Part struct {
	Path   []byte        // with [] in place of each position; it is valid only during the visit
	Name   string        // the last name in the path
	Value  reflect.Value // as it is declared
	Inner  reflect.Value // Value behind its pointers and interfaces, as far as they are neither nil nor sealed
	Parent reflect.Type  // of an element; nil for a field

	member    *member // of a field
	isMissing bool    // it is an optional field of protobuf that is absent, or a case that its oneof does not have
}

type walker struct {
	Sealed
	visit func(Part) bool
	path  []byte
	left  int // how many more parts may be visited
}

// Walk visits the parts of a message, the outer ones first, until visit returns false.
func (s Sealed) Walk(message any, visit func(Part) bool) {
	root := s.rootOf(message)
	w := walker{Sealed: s, visit: visit, path: append(make([]byte, 0, 64), root...), left: maxParts}
	w.walk(Part{Name: root, Value: reflect.ValueOf(message)}, 0)
}

func (w *walker) walk(p Part, depth int) {
	if depth > maxDepth || w.left <= 0 {
		return
	}
	w.left--
	v := p.Value
	for i := 0; i < maxDepth && isReference(v) && !v.IsNil() && !w.isAtom(v.Type()); i++ {
		v = v.Elem()
	}
	p.Inner = v
	p.Path = w.path
	if len(p.Path) > 0 && !w.visit(p) {
		w.left = 0
	}
	t := v.Type()
	if w.isAtom(t) || p.isMissing {
		return
	}
	if !v.CanAddr() && (t.Kind() == reflect.Struct || t.Kind() == reflect.Array) {
		v = shallowCopy(v)
	}
	outer := len(w.path)
	element := func(value reflect.Value) {
		w.path = append(w.path[:outer], "[]"...)
		w.walk(Part{Name: p.Name, Value: value, Parent: t}, depth+1)
	}
	switch t.Kind() {
	case reflect.Struct:
		for _, m := range membersOf(t) {
			value := m.get(v)
			w.walkMember(outer, Part{Value: value, member: m, isMissing: m.hasPresence(value) && value.IsNil()}, depth+1)
		}
	case reflect.Slice, reflect.Array:
		for i := range min(v.Len(), w.left) {
			element(v.Index(i))
		}
	case reflect.Map:
		for _, key := range sortedKeys(v) {
			element(v.MapIndex(key))
		}
	}
}

// walkMember walks a field of the struct whose path has the length outer.
func (w *walker) walkMember(outer int, p Part, depth int) {
	p.Name = p.member.name
	w.path = w.path[:outer]
	if outer > 0 {
		w.path = append(w.path, '.')
	}
	w.path = append(w.path, p.Name...)
	own := len(w.path)
	w.walk(p, depth)
	for _, t := range p.member.otherCases(p.Value) {
		m := membersOf(t.Elem())[0]
		w.walkMember(own, Part{Value: reflect.New(m.typ).Elem(), member: m, isMissing: true}, depth+1)
	}
}
