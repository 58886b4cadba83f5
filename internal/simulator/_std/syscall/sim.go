package syscall

import (
	"runtime"
	_ "unsafe"
)

//go:linkname simMember runtime.simMember
//go:nosplit
func simMember() bool

//go:linkname simPin runtime.simPin
//go:nosplit
func simPin(p uintptr) uintptr

//go:linkname simLocate runtime.simLocate
//go:nosplit
func simLocate(p uintptr) uintptr

//go:linkname simInitKernel runtime.simInitKernel
func simInitKernel()

// A simStarter starts a process.
type simStarter = func(argv0 string, argv []string, attr *ProcAttr) (pid int, err error)

// simKernel is the simulated kernel, once it is there.
var simKernel struct {
	// call reports false if the real call is to be made.
	call  func(trap, a1, a2, a3, a4, a5, a6 uintptr) (r uintptr, err Errno, done bool)
	start func(argv0 string, argv []string, attr *ProcAttr, start simStarter) (pid int, err error)
}

//go:linkname simSetKernel
func simSetKernel(
	call func(trap, a1, a2, a3, a4, a5, a6 uintptr) (r uintptr, err Errno, done bool),
	start func(argv0 string, argv []string, attr *ProcAttr, start simStarter) (pid int, err error),
) {
	simKernel.call, simKernel.start = call, start
}

// simIntercepts reports whether a raw call of this goroutine goes to the simulated kernel.
// After a fork it must not: there the stack cannot grow.
//
//go:linkname simIntercepts
//go:nosplit
//go:norace
func simIntercepts() bool { return simMember() && !simFork().forking }

//go:nosplit
//go:norace
func rawSyscallNoError(trap, a1, a2, a3 uintptr) (r1, r2 uintptr) {
	if simIntercepts() {
		r1, r2, _ = simSyscall(trap, simPin(a1), simPin(a2), simPin(a3), 0, 0, 0)
		return r1, r2
	}
	return simRealNoError(trap, a1, a2, a3)
}

func simSyscall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	if simKernel.call == nil {
		simInitKernel()
	}
	if simKernel.call != nil && !simFork().forking {
		if r, err, done := simKernel.call(trap, a1, a2, a3, a4, a5, a6); done {
			if err == 0 {
				r2 = simSecond(a2, a3)
			}
			return r, r2, err
		}
	}
	return simRealCall(trap, simLocate(a1), simLocate(a2), simLocate(a3), simLocate(a4), simLocate(a5), simLocate(a6))
}

// simSecond is the second result of a system call: what was in that register before, as Linux leaves
// it alone. Some programs read it.
func simSecond(a2, a3 uintptr) uintptr {
	if runtime.GOARCH == "arm64" {
		return simLocate(a2)
	}
	return simLocate(a3)
}

// simForkExec is forkExec for a simulated process.
func simForkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {
	if simInitKernel(); simKernel.start == nil {
		return simStart(argv0, argv, attr)
	}
	return simKernel.start(argv0, argv, attr, simStart)
}

// simStart starts a real process.
//
//go:linkname simStart
func simStart(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {
	simFork().forking = true
	defer func() { simFork().forking = false }()
	return forkExec(argv0, argv, attr)
}

//go:linkname simOwnPID runtime.simOwnPID
func simOwnPID() int

//go:linkname simHasNodeDisks runtime.simHasNodeDisks
func simHasNodeDisks() bool

// simPID returns the number of the simulated process, which its kernel sets.
func simPID() int {
	if simHasNodeDisks() { // only a node with a disk has a kernel
		pid, _ := rawSyscallNoError(SYS_GETPID, 0, 0, 0)
		return int(pid)
	}
	if simKernel.call == nil {
		simInitKernel()
	}
	return simOwnPID()
}
