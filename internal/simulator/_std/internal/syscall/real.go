package kernel

import (
	"syscall"
	_ "unsafe"
)

//go:linkname simRealCall syscall.simRealCall
//go:nosplit
func simRealCall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err syscall.Errno)

//go:linkname simPeekWall runtime.simPeekWall
func simPeekWall() int64

// This runs before the init function of sim.go, which makes the first calls.
func init() { realCall, peekClock = simRealCall, simPeekWall }
