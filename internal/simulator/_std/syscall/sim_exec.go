package syscall

import _ "unsafe"

// A simForkState is that of the runtime, which describes it.
type simForkState struct {
	forking  bool
	prologue *[][7]uintptr
}

//go:linkname simFork runtime.simForkOf
//go:nosplit
func simFork() *simForkState

//go:linkname simSetPrologue
func simSetPrologue(calls *[][7]uintptr) { simFork().prologue = calls }

// simBeforeExec makes the calls of the prologue. It runs after the fork, where the stack cannot grow.
//
//go:nosplit
//go:norace
func simBeforeExec() (err Errno) {
	calls := simFork().prologue
	for i := 0; calls != nil && i < len(*calls) && err == 0; i++ {
		c := &(*calls)[i]
		_, _, err = simRealCall(c[0], c[1], c[2], c[3], c[4], c[5], c[6])
	}
	return err
}
