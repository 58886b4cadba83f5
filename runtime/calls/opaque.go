//go:build go1.27

package calls

import (
	"reflect"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// A message of protobuf's Opaque API hides its fields, and has the methods GetX and SetX for each.
// This file lets the rest of the package treat it like a struct with exported fields, so that the
// arguments of a call have the same names with both APIs.

// A member is an exported field of a struct, or a hidden one of a message.
type member struct {
	reflect.StructField
	hidden bool
	boxed  bool // its Type is a pointer to that of the setter, since zero differs from no value
	oneof  bool // it is a hidden variant of a oneof
}

// membersOf returns those of a struct, or of the one that t points to.
func membersOf(t reflect.Type) (members []member) {
	for _, f := range fieldsOf(t) {
		members = append(members, member{StructField: f})
	}
	if t = indirect(t); len(members) > 0 || t.Kind() != reflect.Struct || !isMessage(t) {
		return members
	}
	add := func(name string, oneof bool) {
		if m, ok := hiddenMember(t, name); ok {
			m.oneof = oneof
			members = append(members, m)
		}
	}
	for f := range t.Fields() {
		for _, variant := range protobuf.Cases(t, f) {
			add(variant.Elem().Field(0).Name, true)
		}
		if strings.HasPrefix(f.Name, protobuf.HiddenPrefix) {
			add(f.Name[len(protobuf.HiddenPrefix):], false)
		}
	}
	return members
}

// hiddenMember returns the member of a message for which it has a getter and a setter.
func hiddenMember(message reflect.Type, name string) (m member, ok bool) {
	pointer := reflect.PointerTo(message)
	set, hasSetter := pointer.MethodByName("Set" + name)
	get, hasGetter := pointer.MethodByName("Get" + name)
	if !hasSetter || !hasGetter || set.Type.NumIn() != 2 || get.Type.NumIn() != 1 || get.Type.NumOut() != 1 || get.Type.Out(0) != set.Type.In(1) {
		return m, false
	}
	t := set.Type.In(1)
	boxed := isScalar(t) && t.Kind() != reflect.Slice && hasMethod(pointer, "Has"+name)
	if boxed {
		t = reflect.PointerTo(t)
	}
	return member{Name: name, Type: t, hidden: true, boxed: boxed}, true
}

// set gives the member a value in an addressable struct.
func (m *member) set(in, value reflect.Value) {
	if !m.hidden {
		in.Field(m.Index[0]).Set(value)
		return
	}
	if m.boxed {
		value = value.Elem()
	}
	in.Addr().MethodByName("Set" + m.Name).Call([]reflect.Value{value})
}

// get returns the value of the member in a struct, or in the one that v points to. It is never boxed.
func (m *member) get(v reflect.Value) reflect.Value {
	if !m.hidden {
		return reflect.Indirect(v).Field(m.Index[0])
	}
	if v.Kind() != reflect.Pointer {
		p := reflect.New(v.Type())
		p.Elem().Set(v)
		v = p
	}
	return v.MethodByName("Get" + m.Name).Call(nil)[0]
}

// result returns the type of what get returns.
func (m *member) result() reflect.Type {
	if m.boxed {
		return m.Type.Elem()
	}
	return m.Type
}
