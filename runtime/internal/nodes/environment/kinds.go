//go:build go1.27

package environment

import (
	"bytes"
	"cmp"
	"reflect"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// messageKinds names the kind of a message, so that a step can say "lose every MsgApp". The first rule that applies
// gives the name:
//   - A message that c.Decode can read has the kind of the result.
//   - A packet has the kind that package sockets gives it, and a call that of its request or response.
//   - A struct with a tag, which is a field such as Type or Kind, has the tag's value as its kind.
//   - A struct with a field of an interface type has the kind of the value in that field. In a harness with
//     liars that value has to be a struct that is not sealed, because the field is often a signature.
//   - Any other message has the name of its type.
type messageKinds struct {
	ms     *messages
	fields map[reflect.Type]int // caches fieldOf
	known  map[kindKey]string   // caches the name of each key
	names  []string             // the distinct names, in order of discovery
}

// A kindKey identifies a kind without the cost of formatting its name. It is a type, and for a tag also the value.
type kindKey struct {
	t      reflect.Type
	number uint64
	text   string
}

const (
	maxKinds     = 256 // bounds the kinds that are remembered
	maxKindDepth = 8   // bounds the pointers, interfaces and fields that keyOf follows, since they may form a cycle
)

// of returns the kind of a message, and remembers it.
func (k *messageKinds) of(message any) string {
	if k.ms.current.spec.Decode != nil && isOpenToLies(message) {
		if decoded := k.ms.decode(bodyOf(message)); decoded != nil {
			message = decoded
		}
	}
	return k.ofContent(message)
}

// ofContent is like of for a message that needs no decoding.
func (k *messageKinds) ofContent(message any) string {
	var key kindKey
	isTag := true
	switch m := message.(type) {
	case *sockets.Packet:
		key = kindKey{t: reflect.TypeFor[string](), text: m.Kind()}
	case *callMessage:
		return k.ofContent(m.content())
	default:
		key, isTag = k.keyOf(reflect.ValueOf(message))
	}
	name, ok := k.known[key]
	if ok {
		return name
	}
	// With liars, runs of bytes name kinds too. Their coverage must not show which run has first called a tag's String.
	if k.ms.current.spec.HasLiars {
		defer copy(probe.Counters(), bytes.Clone(probe.Counters()))
	}
	name = key.name(isTag)
	if len(k.known) < maxKinds {
		k.known[key] = name
		k.names = ordered.Add(k.names, name)
	}
	return name
}

// keyOf descends into a message until it finds a tag, or a value that only its type describes.
func (k *messageKinds) keyOf(v reflect.Value) (key kindKey, isTag bool) {
	var outer reflect.Type // the struct that contains v
	for range maxKindDepth {
		kind := v.Kind()
		switch {
		case kind == reflect.Interface && (v.IsNil() || outer != nil && k.isLikeSignature(v)):
			return kindKey{t: outer}, false
		case kind == reflect.Pointer && v.IsNil():
			v = reflect.Zero(v.Type().Elem())
		case kind == reflect.Pointer || kind == reflect.Interface:
			v = v.Elem()
		case isTag:
			return keyOfTag(v), true
		case kind != reflect.Struct || k.fieldOf(v.Type()) < 0:
			return kindKey{t: v.Type()}, false
		default: // a struct with a tag or an interface
			outer = v.Type()
			v = v.Field(k.fieldOf(outer))
			isTag = v.Kind() != reflect.Interface
		}
	}
	return kindKey{t: v.Type()}, false
}

func (k *messageKinds) isLikeSignature(v reflect.Value) bool {
	spec := k.ms.current.spec
	held := v.Elem().Type()
	return spec.HasLiars && (spec.Sealed.Has(v.Type()) || spec.Sealed.Has(held) || tamper.Target(held).Kind() != reflect.Struct)
}

func keyOfTag(v reflect.Value) kindKey {
	switch {
	case v.CanInt():
		return kindKey{t: v.Type(), number: uint64(v.Int())}
	case v.CanUint():
		return kindKey{t: v.Type(), number: v.Uint()}
	}
	return kindKey{t: v.Type(), text: v.String()}
}

// fieldOf returns the index of a struct's tag, or else of its first interface other than an error, or else -1.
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

// isTagField reports whether a field is an integer or a string with a name such as Type, Kind or MsgType.
func isTagField(f reflect.StructField) bool {
	t := f.Type
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	name := strings.TrimPrefix(strings.TrimPrefix(strings.ToLower(f.Name), "msg"), "message")
	isInteger := reflect.Int <= t.Kind() && t.Kind() <= reflect.Uint64
	isScalar := isInteger || t.Kind() == reflect.String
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
	tag := reflect.ValueOf(key.number).Convert(key.t).Interface() // its own type may have a String method
	return cmp.Or(narrate.Describe(tag), strconv.FormatUint(key.number, 10))
}
