//go:build go1.27

package protobuf

import (
	"reflect"
	"strings"
)

// HiddenPrefix begins the names of the fields of an opaque message.
const HiddenPrefix = "xxx_hidden_"

// IsMessage reports whether t is a message of any generator, or embeds one.
func IsMessage(t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeFor[interface{ ProtoMessage() }]())
}

// IsOpaque reports whether a struct is a message of the Opaque API. Its memory does not show its content: a field may
// be present only by a bit, or wait in a buffer to be decoded.
func IsOpaque(t reflect.Type) bool {
	return t.NumField() > 0 && strings.HasPrefix(t.Field(0).Tag.Get("protogen"), "opaque.")
}

// IsCache reports whether a field with that name has the size of its message's encoding.
func IsCache(name string) bool { return name == "sizeCache" || name == "XXX_sizecache" }

// call calls a method or a function that has one result.
func call(f reflect.Value, args ...reflect.Value) reflect.Value { return f.Call(args)[0] }

// reflection returns the result of ProtoReflect, or the zero Value if the message lacks that method.
func reflection(message reflect.Value) reflect.Value {
	method := message.Addr().MethodByName("ProtoReflect")
	if !method.IsValid() {
		return method
	}
	return call(method)
}

// Cases returns the types that a field of a message can hold if it is a oneof. Each points to a struct with one field.
func Cases(message reflect.Type, field reflect.StructField) (cases []reflect.Type) {
	if field.Tag.Get("protobuf_oneof") == "" {
		return nil
	}
	for _, wrapper := range oneofWrappers(reflect.New(message)) {
		if t := reflect.TypeOf(wrapper); t.AssignableTo(field.Type) {
			cases = append(cases, t)
		}
	}
	return cases
}

// oneofWrappers returns a nil pointer of each type that the oneof fields of a message can hold.
func oneofWrappers(pointer reflect.Value) (wrappers []any) {
	if old, ok := pointer.Interface().(interface{ XXX_OneofWrappers() []any }); ok {
		return old.XXX_OneofWrappers()
	}
	m := reflection(pointer.Elem())
	if !m.IsValid() {
		return nil
	}
	// google.golang.org/protobuf has them in the protoimpl.MessageInfo that generated code fills.
	info := reflect.Indirect(call(m.MethodByName("Type")).Elem())
	if info.Kind() == reflect.Struct && info.FieldByName("OneofWrappers").IsValid() {
		wrappers, _ = info.FieldByName("OneofWrappers").Interface().([]any)
	}
	return wrappers
}

// fastPath returns one of the functions in protoiface.Methods, and a zero value of its argument.
func fastPath(m reflect.Value, name string) (f, in reflect.Value) {
	f = call(m.MethodByName("ProtoMethods")).Elem().FieldByName(name)
	return f, reflect.New(f.Type().In(0)).Elem()
}

// Encode returns the same bytes for equal messages. The message must have the method ProtoReflect.
func Encode(message reflect.Value) ([]byte, error) {
	const deterministic = 1 // protoiface.MarshalDeterministic
	m := reflection(message)
	marshal, in := fastPath(m, "Marshal")
	in.FieldByName("Message").Set(m)
	in.FieldByName("Flags").SetUint(deterministic)
	out := marshal.Call([]reflect.Value{in})
	err, _ := out[1].Interface().(error)
	return out[0].FieldByName("Buf").Bytes(), err
}

// Merge is proto.Merge.
func Merge(dst, src reflect.Value) {
	m := reflection(dst)
	merge, in := fastPath(m, "Merge")
	in.FieldByName("Destination").Set(m)
	in.FieldByName("Source").Set(reflection(src))
	call(merge, in)
}
