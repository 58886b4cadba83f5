//go:build go1.26

package calls

import (
	"errors"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// This file knows the shapes of what protoc generates, and imports none of it.

// isMessage reports whether t is a message of protobuf, whose methods are all local.
func isMessage(t reflect.Type) bool { return reflect.PointerTo(indirect(t)).Implements(messageType) }

var messageType = reflect.TypeFor[interface{ ProtoMessage() }]()

// isStream reports whether t is the client's end of a stream of gRPC.
func isStream(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && hasMethod(t, "RecvMsg") && hasMethod(t, "CloseSend")
}

// streamMethods are those of a stream that become operations. Recv is called all the time.
var streamMethods = []string{"Send", "CloseSend", "CloseAndRecv"}

// variantsOf returns the types that a oneof field of a message can have.
func variantsOf(message reflect.Type, field reflect.StructField) (variants []reflect.Type) {
	if field.Tag.Get("protobuf_oneof") == "" {
		return nil
	}
	for _, wrapper := range oneofWrappers(reflect.New(message)) {
		if t := reflect.TypeOf(wrapper); t.AssignableTo(field.Type) {
			variants = append(variants, t)
		}
	}
	return variants
}

// oneofWrappers returns a nil pointer of each type that the oneof fields of a message can have.
func oneofWrappers(message reflect.Value) []any {
	if old, ok := message.Interface().(interface{ XXX_OneofWrappers() []any }); ok {
		return old.XXX_OneofWrappers()
	}
	// google.golang.org/protobuf has them in the protoimpl.MessageInfo that generated code fills.
	info := message
	for _, name := range []string{"ProtoReflect", "Type"} {
		method := info.MethodByName(name)
		if !method.IsValid() {
			return nil
		}
		info = reflect.ValueOf(method.Call(nil)[0].Interface())
	}
	if info = reflect.Indirect(info); info.Kind() != reflect.Struct || !info.FieldByName("OneofWrappers").IsValid() {
		return nil
	}
	wrappers, _ := info.FieldByName("OneofWrappers").Interface().([]any)
	return wrappers
}

// isBookkeeping reports whether a field of a struct is blank, or one that protobuf keeps for itself.
func isBookkeeping(of reflect.Type, f reflect.StructField) bool {
	own := strings.HasPrefix(f.Name, "XXX_") || f.Name == "state" || f.Name == "sizeCache" || f.Name == "unknownFields"
	return f.Name == "_" || own && isMessage(of)
}

// isTimestamp reports whether t is the message google.protobuf.Timestamp.
func isTimestamp(t reflect.Type) bool {
	if t.Name() != "Timestamp" || !isMessage(t) {
		return false
	}
	seconds, ok := t.FieldByName("Seconds")
	return ok && seconds.Type.Kind() == reflect.Int64
}

// A unixTime is the Seconds of a Timestamp. Its argument is a number, or is written like a time.Time.
type unixTime int64

var unixTimeType = reflect.TypeFor[unixTime]()

// parseUnixTime sets a unixTime.
func parseUnixTime(v reflect.Value, text string) error {
	if n, err := strconv.ParseInt(text, 0, 64); err == nil {
		v.SetInt(n)
		return nil
	}
	var t time.Time
	if parseInto(reflect.ValueOf(&t).Elem(), text) != nil {
		return errors.New("not a time such as +1s, 2030-01-31T12:00:00Z, or the seconds since 1970")
	}
	v.SetInt(t.Unix())
	return nil
}
