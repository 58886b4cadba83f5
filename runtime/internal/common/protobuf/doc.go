//go:build go1.27

// Package protobuf works with the messages that protoc generates, and imports none of it. It calls ProtoReflect and the
// methods of its result by reflection. Each method is named by a constant, or the linker would keep all methods of all
// types.
//
// The type of a message is its struct here, and its value is addressable.
package protobuf
