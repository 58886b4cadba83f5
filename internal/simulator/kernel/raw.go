//go:build linux

package kernel

import (
	"runtime"
	"sync/atomic"
	"syscall"
	"unsafe"
)

// realCall goes to the real kernel. In a simulated program syscall.RawSyscall6 comes back
// here, so there it is replaced.
var realCall = syscall.RawSyscall6

// raw makes the real system call. Nobody else runs meanwhile.
func raw(a Args) (int, error) {
	r, _, e := realCall(a.Trap, Locate(a.A), Locate(a.B), Locate(a.C), Locate(a.D), Locate(a.E), Locate(a.F))
	if e == 0 {
		return int(r), nil
	}
	if hostLacks != nil && (e == syscall.ENOSPC || e == syscall.EDQUOT || e == syscall.EMFILE || e == syscall.ENFILE) {
		hostLacks(e)
	}
	return 0, e
}

// hostLacks is called when Linux has no more space or descriptors, which no fault has asked
// for. It is nil unless the process is part of a cluster.
var hostLacks func(syscall.Errno)

// atCWD stands for the working directory in calls that take a directory and a name.
const atCWD = ^uintptr(99)

// rawPath makes a real call that begins with a directory and a name, in the working directory.
func rawPath(trap uintptr, name string, c, d, e uintptr) (int, error) {
	return rawAt(trap, atCWD, name, c, d, e)
}

// rawAt makes a real call that begins with a directory and a name.
func rawAt(trap, dir uintptr, name string, c, d, e uintptr) (int, error) {
	p := cstring(name)
	n, err := raw(Args{trap, dir, address(&p[0]), c, d, e, 0})
	runtime.KeepAlive(p)
	return n, err
}

// rawName makes a real call that begins with a name. The other arguments are those of a.
func rawName(trap uintptr, name string, a Args) (int, error) {
	p := cstring(name)
	a.Trap, a.A = trap, address(&p[0])
	n, err := raw(a)
	runtime.KeepAlive(p)
	return n, err
}

// rawTwo makes a real call that has two directories and two names, for others.
func rawTwo(a Args, from, to string) (int, error) {
	p, q := cstring(from), cstring(to)
	a.B, a.D = address(&p[0]), address(&q[0])
	n, err := raw(a)
	runtime.KeepAlive(p)
	runtime.KeepAlive(q)
	return n, err
}

// cstring is s with a zero byte at its end.
func cstring(s string) []byte {
	b := make([]byte, len(s)+1)
	copy(b, s)
	return b
}

// address is that of p, which is on the heap from now on: there nothing moves.
func address(p *byte) uintptr {
	atomic.StorePointer(&heap, unsafe.Pointer(p))
	return uintptr(unsafe.Pointer(p))
}

var heap unsafe.Pointer

// panicIf is for the error of a real system call that can fail only by a bug of the kernel or a broken host.
func panicIf(err error) {
	if err != nil {
		panic("kernel: " + err.Error())
	}
}

// orPanic is like panicIf, and returns the result of the call.
func orPanic(n int, err error) int {
	panicIf(err)
	return n
}
