package runtime

import _ "unsafe"

// simPeekWall is the wall clock in nanoseconds, for the kernel: looking costs no time.
//
//go:linkname simPeekWall
func simPeekWall() int64 {
	return simClock.epoch + simClock.now - simClock.begin + getg().simOwn().skew
}
