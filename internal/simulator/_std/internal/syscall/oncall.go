package kernel

import (
	abi "internal/runtime"
	"syscall"
	_ "unsafe"
)

//go:linkname simGoroutine runtime.simGoroutine
func simGoroutine() uint32

//go:linkname simSpared runtime.simSpared
func simSpared() *abi.Spare

// onCall is the function of abi.OpCalls, for all machines of this process. It may be nil.
var onCall func(abi.Call) abi.Spare

func where() abi.Where { return abi.Where{Stack: simStackHash(), Goroutine: simGoroutine()} }

// spared is Kernel.Spared.
func spared() abi.Spare { return *simSpared() }

// endCall tells onCall what a system call has done, and returns the result that the program gets.
func (m *member) endCall(at abi.Where, a Args, did string, r uintptr, errno syscall.Errno) (uintptr, syscall.Errno) {
	if spared()&abi.SpareBrokenPipe != 0 && a.Trap == syscall.SYS_WRITE && (errno == syscall.EPIPE || errno == syscall.ECONNRESET) {
		r, errno = a.C, 0
	}
	c := m.k.effectOf(a, did, errno)
	*simSpared() = 0
	if c.Kind != "" && !m.ending {
		c.Where = at
		onCall(c)
	}
	return r, errno
}
