package calls

import "reflect"

// This file knows the shapes of what protoc generates, and imports none of it.

// isMessage reports whether t is a message of protobuf, whose methods are all local.
func isMessage(t reflect.Type) bool { return reflect.PtrTo(indirect(t)).Implements(messageType) }

var messageType = reflect.TypeOf((*interface{ ProtoMessage() })(nil)).Elem()

// isStream reports whether t is the client's end of a stream of gRPC.
func isStream(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && hasMethod(t, "RecvMsg") && hasMethod(t, "CloseSend")
}

// streamMethods are those of a stream that become moves. Recv is called all the time.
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
func oneofWrappers(message reflect.Value) []interface{} {
	if old, ok := message.Interface().(interface{ XXX_OneofWrappers() []interface{} }); ok {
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
	wrappers, _ := info.FieldByName("OneofWrappers").Interface().([]interface{})
	return wrappers
}
