//go:build go1.27

package tamper

import (
	"iter"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Result is a changed message. It shares memory with the original and with earlier messages, so it must be copied
// before anybody changes it.
type Result struct {
	Message  any
	Old, New any  // the values of the field, or those of the list for an element that is dropped or repeated
	IsSealed bool // the field is a sealed value, or holds some
}

// Apply makes a Change, an Omit or a Repeat. Earlier yields the messages from which a value may come, the latest first.
// Apply reports false if the message lacks the field, or would stay the same. The original is left as it is.
func (s Sealed) Apply(message any, verb scenario.Verb, lie *scenario.Lie, earlier iter.Seq[*Earlier]) (r Result, ok bool) {
	path := plain(lie.Field)
	e := editor{Sealed: s, passesReferences: true, adds: lie.IsMissing}
	var change func(v reflect.Value) bool
	switch {
	case verb != scenario.Change && strings.HasSuffix(path, "]"):
		bracket := strings.LastIndexByte(path, '[')
		position, _ := cutPosition(path[bracket:])
		path = path[:bracket]
		change = func(v reflect.Value) bool {
			return !s.isAtom(v.Type()) && editList(v, position, verb == scenario.Repeat)
		}
	case verb == scenario.Omit:
		e.passesReferences = false
		change = func(v reflect.Value) bool { return mayBeMissing(v) && setZero(v) }
	case lie.To == scenario.ToEarlier:
		e.passesReferences = false
		change = func(v reflect.Value) bool { return s.setEarlier(v, LastName(path), lie.Nth, earlier) }
	case lie.To == scenario.ToZero:
		change = setZero
	default:
		change = func(v reflect.Value) bool { return !s.isAtom(v.Type()) && editNumber(v, lie) }
	}
	e.atEnd = func(v reflect.Value) bool {
		r.Old = shallowCopy(v).Interface()
		wasZero := v.IsZero()
		if e.hasAdded != e.adds || !change(v) || !e.member.fit(v, e.hasAdded) {
			return false
		}
		r.New = v.Interface()
		if e.hasAdded {
			r.Old = nil
			return true
		}
		hasOtherPresence := e.member.hasPresence(v) && v.IsZero() != wasZero // a hash takes empty bytes for nil
		return hasOtherPresence || deep.Hash(r.Old) != deep.Hash(r.New)
	}
	if r.Message, ok = e.editMessage(message, path); ok {
		r.IsSealed = s.holdsOnlySealed(r.Old) || s.holdsOnlySealed(r.New)
	}
	return r, ok
}

// HasField reports whether a path leads to a part of a message.
func (s Sealed) HasField(message any, path string) bool {
	e := editor{Sealed: s, adds: true, atEnd: func(reflect.Value) bool { return true }}
	_, ok := e.editMessage(message, plain(path))
	return ok
}

// plain returns a path without the prefix that the fields of an opaque message have in Go, and may have in a scenario.
func plain(path string) string { return strings.ReplaceAll(path, protobuf.HiddenPrefix, "") }

// holdsOnlySealed reports whether a value is sealed, or is a list or a map of sealed values.
func (s Sealed) holdsOnlySealed(value any) bool {
	t := reflect.TypeOf(value)
	return t != nil && (s.Has(t) || (isList(t) || t.Kind() == reflect.Map) && s.Has(t.Elem()))
}

// An editor follows a path, and copies all that it passes.
type editor struct {
	Sealed
	atEnd            func(reflect.Value) bool
	passesReferences bool // atEnd gets what the pointers and interfaces at the end of the path hold
	adds             bool // a missing field of protobuf at the end of the path is made present

	member   *member // the latest on the path, or nil
	hasAdded bool
}

func (e *editor) editMessage(message any, path string) (any, bool) {
	if root := e.rootOf(message); root == "" {
		path = "." + path
	} else if rest, hasRoot := strings.CutPrefix(path, root); hasRoot {
		path = rest
	} else {
		return nil, false
	}
	v := shallowCopy(reflect.ValueOf(message))
	ok := e.edit(v, path, 0)
	return v.Interface(), ok
}

// edit changes the part at a path in the addressable value v.
func (e *editor) edit(v reflect.Value, path string, depth int) bool {
	t := v.Type()
	if isReference(v) && !e.isAtom(t) && (path != "" || e.passesReferences) {
		if v.IsNil() || depth > maxParts {
			return false
		}
		inner := shallowCopy(v.Elem())
		if t.Kind() == reflect.Pointer {
			v.Set(inner.Addr())
		}
		ok := e.edit(inner, path, depth+1)
		if t.Kind() == reflect.Interface {
			v.Set(inner)
		}
		return ok
	}
	switch {
	case path == "":
		return e.atEnd(v)
	case e.isAtom(t):
		return false
	case path[0] == '.' && t.Kind() == reflect.Struct:
		end := 1 + strings.IndexAny(path[1:]+".", ".[")
		all := membersOf(t)
		i := slices.IndexFunc(all, func(m *member) bool { return m.name == path[1:end] })
		return i >= 0 && e.editMember(v, all[i], path[end:], depth+1)
	case path[0] != '[' || !isList(t) && t.Kind() != reflect.Map || v.Len() == 0:
		return false
	}
	position, rest := cutPosition(path)
	position %= v.Len()
	unshare(v)
	if isList(t) {
		return e.edit(v.Index(position), rest, depth+1)
	}
	key := sortedKeys(v)[position]
	element := shallowCopy(v.MapIndex(key))
	ok := e.edit(element, rest, depth+1)
	v.SetMapIndex(key, element)
	return ok
}

// editMember is like edit for a path that begins in a member of the struct v.
func (e *editor) editMember(v reflect.Value, m *member, path string, depth int) bool {
	e.member = m
	value := m.get(v)
	e.hasAdded = e.hasAdded || e.adds && m.add(value, path)
	if !e.edit(value, path, depth) {
		return false
	}
	m.set(v, value)
	return true
}

// cutPosition splits a path such as "[1].Round". The parser of scenarios has checked the number.
func cutPosition(path string) (position int, rest string) {
	digits, rest, _ := strings.Cut(path[1:], "]")
	position, _ = strconv.Atoi(digits)
	return position, rest
}

// LastName returns the name of the innermost field of a path, such as "Votes" for "Cert.Votes[1]".
func LastName(path string) string {
	name, _, _ := strings.Cut(path[strings.LastIndexByte(path, '.')+1:], "[")
	return name
}

// unshare gives a slice or a map memory of its own.
func unshare(v reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()+1), v))
	case reflect.Map:
		own := reflect.MakeMap(v.Type())
		for key, element := range v.Seq2() {
			own.SetMapIndex(key, element)
		}
		v.Set(own)
	}
}

func mayBeMissing(v reflect.Value) bool {
	return isReference(v) || v.Kind() == reflect.Slice || v.Kind() == reflect.Map
}

func setZero(v reflect.Value) bool {
	v.SetZero()
	return true
}

// editNumber adds to a number, or sets it to a limit of its type. A sum wraps around, as it does in Go.
func editNumber(v reflect.Value, lie *scenario.Lie) bool {
	unused := 64 - 8*int(v.Type().Size()) // bits
	switch {
	case v.CanInt() && lie.To == scenario.ToMax:
		v.SetInt(math.MaxInt64 >> unused)
	case v.CanInt() && lie.To == scenario.ToMin:
		v.SetInt(math.MinInt64 >> unused)
	case v.CanInt():
		v.SetInt(v.Int() + lie.By)
	case lie.To == scenario.ToMin && (v.CanUint() || v.Kind() == reflect.Bool):
		v.SetZero()
	case v.CanUint() && lie.To == scenario.ToMax:
		v.SetUint(math.MaxUint64)
	case v.CanUint():
		v.SetUint(v.Uint() + uint64(lie.By))
	case v.CanFloat() && lie.To == "":
		v.SetFloat(v.Float() + float64(lie.By))
	case v.Kind() == reflect.Bool && lie.To == scenario.ToMax:
		v.SetBool(true)
	default:
		return false
	}
	return true
}

// editList drops or repeats an element of a slice or a map.
func editList(v reflect.Value, position int, repeats bool) bool {
	if v.Kind() != reflect.Slice && v.Kind() != reflect.Map || v.Len() == 0 {
		return false
	}
	position %= v.Len()
	original := shallowCopy(v)
	unshare(v)
	if v.Kind() == reflect.Slice {
		end, rest := position, position+1
		if repeats {
			end, rest = rest, end
		}
		v.Set(reflect.AppendSlice(v.Slice(0, end), original.Slice(rest, original.Len())))
		return true
	}
	key := shallowCopy(sortedKeys(v)[position])
	if !repeats {
		v.SetMapIndex(key, reflect.Value{})
		return true
	}
	element := v.MapIndex(key)
	for range v.Len() {
		if editNumber(key, &scenario.Lie{By: 1}) && !v.MapIndex(key).IsValid() {
			v.SetMapIndex(key, element)
			return true
		}
	}
	return false
}
