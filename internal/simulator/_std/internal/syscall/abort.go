package kernel

import (
	abi "internal/runtime"
	"runtime"
	"syscall"
	"unsafe"
)

// A bug of the kernel, or a resource that the host refuses, ends the whole run at once. The
// program must not see either: it might recover and pass, or fail and be blamed.

// abortPanic reports a panic of the kernel as the Go runtime would, and ends the run.
func abortPanic(value any) {
	text, _ := value.(string)
	if err, ok := value.(error); ok {
		text = err.Error()
	}
	stack := make([]byte, 16<<10)
	stack = stack[:runtime.Stack(stack, false)]
	writeOutput(2, append([]byte("\npanic: ijongo: the simulated kernel: "+text+"\n\n"), stack...)) // nothing else could report an error
	abort()
}

func watchHost() { hostLacks = abortLack }

// abortLack ends a run for which the host has no more of something. The output may be full, so it
// says that in shared memory.
func abortLack(e syscall.Errno) {
	head().Lack = uint32(e)
	abort()
}

func head() *abi.Head {
	return (*abi.Head)(unsafe.Add(unsafe.Pointer(self.plan), -int(unsafe.Offsetof(abi.Head{}.Plan))))
}

// abort ends this process and, through the harness, the other machines.
func abort() {
	if self.number > 0 {
		realCall(syscall.SYS_KILL, uintptr(head().State[0].PID), uintptr(syscall.SIGKILL), 0, 0, 0, 0)
	}
	realCall(syscall.SYS_EXIT_GROUP, 2, 0, 0, 0, 0, 0)
}
