//go:build go1.27

package tamper

import (
	"reflect"
	"unicode/utf8"
)

// This file keeps a changed message of protobuf such that a decoder could have returned it.

// isNeeded reports whether a decoder never leaves the member nil.
func (m *member) isNeeded() bool { return m != nil && m.wire != nil && m.wire.IsNeeded }

// hasPresence reports whether the member is optional, and v is all of it.
func (m *member) hasPresence(v reflect.Value) bool {
	return m != nil && m.wire != nil && m.wire.HasPresence && v.Type() == m.typ
}

// otherCases returns the cases of a oneof that it does not have.
func (m *member) otherCases(v reflect.Value) (others []reflect.Type) {
	if m.wire == nil {
		return nil
	}
	for _, t := range m.wire.Cases {
		if v.IsNil() || v.Elem().Type() != t {
			others = append(others, t)
		}
	}
	return others
}

// add makes a missing member present with its zero value, or changes a oneof to the case that the rest of a path names.
// It reports whether it has.
func (m *member) add(v reflect.Value, rest string) bool {
	for _, t := range m.otherCases(v) {
		if wrapper := reflect.New(t.Elem()); rest == "."+membersOf(t.Elem())[0].name {
			v.Set(wrapper)
			return fill(wrapper.Elem(), 0)
		}
	}
	return rest == "" && m.hasPresence(v) && v.IsNil() && fill(v, 0)
}

// fit completes a changed value, which is the member or a part of it, and reports whether it can be encoded. The member
// is nil for a whole message.
func (m *member) fit(v reflect.Value, isAdded bool) bool {
	if m == nil || m.wire == nil {
		return v.Kind() != reflect.Struct || fill(v, 0)
	}
	isCollection := v.Kind() == reflect.Slice || v.Kind() == reflect.Map
	switch {
	case isAdded || m.isNeeded() || v.Type() != m.typ || v.Kind() == reflect.Struct:
		return fill(v, 0) && isUTF8(v)
	case isCollection && v.Len() == 0 && !m.wire.HasPresence:
		v.SetZero()
	}
	return isUTF8(v)
}

// fill replaces nil by an empty value, and gives a struct the members that it needs. That fails for a message that
// requires itself.
func fill(v reflect.Value, depth int) bool {
	switch {
	case v.Kind() == reflect.Slice && v.IsNil():
		v.Set(reflect.MakeSlice(v.Type(), 0, 0))
	case v.Kind() == reflect.Pointer && v.IsNil():
		v.Set(reflect.New(v.Type().Elem()))
		return depth < maxDepth && fill(v.Elem(), depth+1)
	case v.Kind() == reflect.Struct:
		for _, m := range membersOf(v.Type()) {
			if !m.isNeeded() && m.typ.Kind() != reflect.Struct {
				continue
			}
			value := m.get(v)
			if !fill(value, depth) {
				return false
			}
			m.set(v, value)
		}
	}
	return true
}

// isUTF8 reports whether the strings of a field are valid. An earlier value may come from a field that takes any bytes.
func isUTF8(v reflect.Value) bool {
	switch v = reflect.Indirect(v); {
	case v.Kind() == reflect.String:
		return utf8.ValidString(v.String())
	case v.Kind() == reflect.Map || v.Kind() == reflect.Slice && !isBytes(v.Type()):
		for key, element := range v.Seq2() {
			if !isUTF8(key) || !isUTF8(element) {
				return false
			}
		}
	}
	return true
}
