//go:build go1.27

package deep

import (
	"reflect"
	"runtime"
	"slices"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// This file has the messages of protobuf for which a plan is not enough. Equal opaque messages may differ in memory,
// and the value of an extension is behind an unsafe pointer.

// extensionsName is the name of the map in which a message has its extensions.
const extensionsName = "extensionFields"

func isExtendable(t reflect.Type) bool {
	f, ok := t.FieldByName(extensionsName)
	return ok && len(f.Index) == 1 && protobuf.IsMessage(t)
}

func (p *plan) hasExtensions(at unsafe.Pointer) bool {
	f := p.extensions
	return f != nil && f.value(pointerAt(unsafe.Add(at, f.offset))).Len() > 0
}

// isEncoded reports whether a value is hashed by its encoding.
func (p *plan) isEncoded(at unsafe.Pointer) bool { return p.isOpaque || p.hasExtensions(at) }

// valueAt returns a message. No message is on the stack, because Copy and Hash reach it through an interface. So the
// address is hidden from escape analysis, which would move that interface to the heap in every call.
func (p *plan) valueAt(at unsafe.Pointer) reflect.Value {
	address := uintptr(at)
	v := reflect.NewAt(p.typ, pointerAt(unsafe.Pointer(&address))).Elem()
	runtime.KeepAlive(at)
	return v
}

func (p *plan) encode(at unsafe.Pointer) ([]byte, error) {
	if slices.Max(bytesAt(at, p.size)) == 0 { // protobuf writes to a message, and a zero value may be in constant memory
		return nil, nil
	}
	return protobuf.Encode(p.valueAt(at))
}
