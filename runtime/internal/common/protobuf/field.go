//go:build go1.27

package protobuf

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// A Field is what the wire format says of a field of a message, or of the struct around a case of a oneof.
type Field struct {
	IsNeeded    bool           // no decoder leaves it nil: it is required, or the case of a oneof
	HasPresence bool           // it may be missing, which differs from zero
	Cases       []reflect.Type // of a oneof

	descriptor reflect.Value // a protoreflect.FieldDescriptor, if there is one
}

// FieldOf describes a field of a struct, or returns nil if protobuf does not encode it. A message without ProtoReflect
// has no descriptors, so its tags take their place.
func FieldOf(t reflect.Type, f reflect.StructField) *Field {
	if f.Tag.Get("protobuf_oneof") != "" {
		return &Field{Cases: Cases(t, f)}
	}
	words := strings.Split(f.Tag.Get("protobuf"), ",") // such as "varint,1,opt,name=term"
	if len(words) < 3 {
		return nil
	}
	number, err := strconv.Atoi(words[1])
	if err != nil {
		return nil
	}
	field := &Field{IsNeeded: words[2] == "req" || slices.Contains(words, "oneof") && !IsMessage(t)}
	if m := reflection(reflect.New(t).Elem()); m.IsValid() {
		byNumber := call(call(m.MethodByName("Descriptor")).MethodByName("Fields")).MethodByName("ByNumber")
		field.descriptor = call(byNumber, reflect.ValueOf(number).Convert(byNumber.Type().In(0)))
		field.HasPresence = call(field.descriptor.MethodByName("HasPresence")).Bool()
	} else if !strings.Contains(f.Tag.Get("protobuf"), ",customtype=") { // whose zero value may have no encoding
		isOptionalBytes := f.Type.Kind() == reflect.Slice && words[2] == "opt" && !slices.Contains(words, "proto3")
		field.HasPresence = f.Type.Kind() == reflect.Pointer || isOptionalBytes
	}
	return field
}

// Has reports whether a field of an opaque message is present. If so, its memory has its value afterwards.
func (f *Field) Has(message reflect.Value) bool {
	m := reflection(message)
	call(m.MethodByName("Get"), f.descriptor) // decodes a lazy field
	return call(m.MethodByName("Has"), f.descriptor).Bool()
}

// SetPresent gives a field of an opaque message its default value, or clears it.
func (f *Field) SetPresent(message reflect.Value, isPresent bool) {
	m := reflection(message)
	if isPresent {
		m.MethodByName("Set").Call([]reflect.Value{f.descriptor, call(m.MethodByName("NewField"), f.descriptor)})
	} else {
		m.MethodByName("Clear").Call([]reflect.Value{f.descriptor})
	}
}
