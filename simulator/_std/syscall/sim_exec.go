package syscall

import _ "unsafe"

// simPrologue are the calls, each a number and six arguments, that confine a new process.
var simPrologue [][7]uintptr

//go:linkname simSetPrologue
func simSetPrologue(calls [][7]uintptr) { simPrologue = calls }

// simBeforeExec makes them. It runs after the fork, where the stack cannot grow.
//
//go:nosplit
//go:norace
func simBeforeExec() (err Errno) {
	for i := 0; i < len(simPrologue) && err == 0; i++ {
		c := &simPrologue[i]
		_, _, err = simRealCall(c[0], c[1], c[2], c[3], c[4], c[5], c[6])
	}
	return err
}
