//go:build go1.27

package tamper

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// A member is a field of a struct that is content. That of an opaque message of protobuf looks as it does in the open
// API: its name has no prefix, a number that may be missing is a pointer, and a list is a slice.
type member struct {
	name     string
	typ      reflect.Type
	index    int
	wire     *protobuf.Field // or nil
	isHidden bool            // only its descriptor tells whether it is present
	cache    []int           // the index of the struct's cached size, or nil
}

// members caches membersOf, because reflection allocates for each field. One goroutine runs at a time.
var members = map[reflect.Type][]*member{}

func membersOf(t reflect.Type) []*member {
	all, isKnown := members[t]
	if isKnown {
		return all
	}
	cache, _ := t.FieldByNameFunc(protobuf.IsCache)
	for f := range t.Fields() {
		m := &member{name: strings.TrimPrefix(f.Name, protobuf.HiddenPrefix), typ: f.Type, index: f.Index[0], wire: protobuf.FieldOf(t, f)}
		if len(cache.Index) == 1 { // and not that of an embedded message
			m.cache = cache.Index
		}
		m.isHidden = m.wire != nil && protobuf.IsOpaque(t) && f.Type.Kind() != reflect.Interface
		if m.isHidden && m.wire.HasPresence && !mayBeMissing(reflect.Zero(f.Type)) {
			m.typ = reflect.PointerTo(f.Type)
		} else if m.isHidden && Target(f.Type).Kind() == reflect.Slice {
			m.typ = Target(f.Type)
		}
		if travels(f) {
			all = append(all, m)
		}
	}
	if protobuf.IsMessage(t) && slices.ContainsFunc(all, func(m *member) bool { return m.wire != nil }) {
		all = slices.DeleteFunc(all, func(m *member) bool { return m.wire == nil })
	}
	members[t] = all
	return all
}

// protobufFields are the bookkeeping of generated types, beside the field "state" and those that begin with XXX_.
var protobufFields = []string{"sizeCache", "unknownFields", "weakFields", "extensionFields"}

// travels reports whether a field is content, and not a lock or the bookkeeping of protobuf.
func travels(f reflect.StructField) bool {
	switch f.Type.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return false
	}
	pkg := f.Type.PkgPath()
	isBookkeeping := strings.HasPrefix(f.Name, "XXX_") || slices.Contains(protobufFields, f.Name) || strings.HasSuffix(pkg, "protobuf/internal/impl")
	return !isBookkeeping && pkg != "sync" && f.Name != "_"
}

// fieldOf returns a field of an addressable struct, so that it can be read and set even if it is unexported.
func fieldOf(v reflect.Value, i int) reflect.Value {
	f := v.Field(i)
	return reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Elem()
}

// get returns the member of an addressable struct. The result is addressable, but a change to it needs a call of set.
func (m *member) get(of reflect.Value) reflect.Value {
	stored := fieldOf(of, m.index)
	switch {
	case !m.isHidden:
		return stored
	case !m.wire.Has(of):
		return reflect.New(m.typ).Elem()
	}
	return shallowCopy(convert(stored, m.typ))
}

// set changes the member in a struct, which may be a shallow copy.
func (m *member) set(of, value reflect.Value) {
	stored := fieldOf(of, m.index)
	if m.cache != nil {
		fieldOf(of, m.cache[0]).SetZero()
	}
	if m.isHidden {
		stored.SetZero() // or protobuf would write to what the original points to
		m.wire.SetPresent(of, !value.IsZero())
		if value.IsZero() {
			return
		}
	}
	stored.Set(convert(value, stored.Type()))
}

// convert returns a value as a t, which is its own type, a pointer to that, or the type to which it points.
func convert(v reflect.Value, t reflect.Type) reflect.Value {
	switch {
	case v.Type() == t:
		return v
	case reflect.PointerTo(v.Type()) == t:
		return shallowCopy(v).Addr()
	}
	return v.Elem()
}
