//go:build go1.27

package probe

import (
	"reflect"
	"runtime"
)

// maxFrames is how many frames of a call stack are compared.
const maxFrames = 64

// stackBase is where the program's code is: a position-independent program is
// loaded elsewhere every time.
var stackBase = reflect.ValueOf(Enable).Pointer()

// Stack returns a deterministic hash of the top 64 frames of the call stack.
// MaxInt(id, Stack(), v) has one slot per call path.
func Stack() uint64 {
	if !on {
		return 0
	}
	var pcs [maxFrames]uintptr
	h := Hash
	for _, pc := range pcs[:runtime.Callers(2, pcs[:])] {
		h = HashUint(h, uint64(pc-stackBase))
	}
	return h
}
