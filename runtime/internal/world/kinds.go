//go:build go1.26

package world

import (
	"cmp"
	"reflect"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/narrate"
)

// messageKinds names the kind of a message. That is the value of a field such as Type or Kind, or else the kind of
// what an interface in the message holds, or else the name of the message's type.
type messageKinds struct {
	fields map[reflect.Type]int // the index of that field, or -1
	known  map[kindKey]string
	names  []string
}

type kindKey struct {
	t      reflect.Type
	number uint64
	text   string
}

const (
	maxKinds     = 256 // that a guide is told of
	maxKindDepth = 8   // of pointers, interfaces and fields, which may form a cycle
)

func (k *messageKinds) of(message any) string {
	key, isTag := k.keyOf(reflect.ValueOf(message))
	name, ok := k.known[key]
	if ok {
		return name
	}
	name = key.name(isTag)
	if len(k.known) < maxKinds {
		k.known[key] = name
		k.names = appendNew(k.names, name)
	}
	return name
}

// keyOf also reports whether the key has the value of a field, and not only a type.
func (k *messageKinds) keyOf(v reflect.Value) (key kindKey, isTag bool) {
	for range maxKindDepth {
		switch kind := v.Kind(); {
		case kind == reflect.Interface && v.IsNil():
			return key, false
		case kind == reflect.Pointer && v.IsNil():
			v = reflect.Zero(v.Type().Elem())
		case kind == reflect.Pointer || kind == reflect.Interface:
			v = v.Elem()
		case isTag && v.CanInt():
			return kindKey{t: v.Type(), number: uint64(v.Int())}, true
		case isTag && v.CanUint():
			return kindKey{t: v.Type(), number: v.Uint()}, true
		case isTag:
			return kindKey{t: v.Type(), text: v.String()}, true
		case kind != reflect.Struct || k.fieldOf(v.Type()) < 0:
			return kindKey{t: v.Type()}, false
		default:
			key.t = v.Type()
			v = v.Field(k.fieldOf(key.t))
			isTag = v.Kind() != reflect.Interface
		}
	}
	return kindKey{t: v.Type()}, false
}

// fieldOf returns the index of the field that tells the kinds of a struct apart, or -1.
func (k *messageKinds) fieldOf(t reflect.Type) int {
	index, ok := k.fields[t]
	if ok {
		return index
	}
	index = -1
	for i := range t.NumField() {
		f := t.Field(i)
		if isTagField(f) {
			index = i
			break
		}
		if index < 0 && f.Type.Kind() == reflect.Interface && f.Type != reflect.TypeFor[error]() {
			index = i
		}
	}
	k.fields[t] = index
	return index
}

func isTagField(f reflect.StructField) bool {
	t := f.Type
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	name := strings.TrimPrefix(strings.TrimPrefix(strings.ToLower(f.Name), "msg"), "message")
	isScalar := reflect.Int <= t.Kind() && t.Kind() <= reflect.Uint64 || t.Kind() == reflect.String
	return isScalar && (name == "type" || name == "typ" || name == "kind")
}

func (key kindKey) name(isTag bool) string {
	typeName := cmp.Or(key.t.Name(), key.t.String())
	switch {
	case !isTag:
		return typeName
	case key.t.Kind() == reflect.String:
		return cmp.Or(key.text, typeName)
	}
	return cmp.Or(narrate.Describe(reflect.ValueOf(key.number).Convert(key.t).Interface()), strconv.FormatUint(key.number, 10))
}
