package poll

import (
	kernel "internal/syscall"
	"time"
	_ "unsafe"
)

// The runtime waits for real descriptors. Its functions have these names, so
// those of the simulation, which stand between it and this package, have others.

//go:linkname realPollOpen internal/poll.runtime_pollOpen
func realPollOpen(fd uintptr) (uintptr, int)

//go:linkname realPollClose internal/poll.runtime_pollClose
func realPollClose(ctx uintptr)

//go:linkname realPollWait internal/poll.runtime_pollWait
func realPollWait(ctx uintptr, mode int) int

//go:linkname realPollWaitCanceled internal/poll.runtime_pollWaitCanceled
func realPollWaitCanceled(ctx uintptr, mode int)

//go:linkname realPollReset internal/poll.runtime_pollReset
func realPollReset(ctx uintptr, mode int) int

//go:linkname realPollSetDeadline internal/poll.runtime_pollSetDeadline
func realPollSetDeadline(ctx uintptr, d int64, mode int)

//go:linkname realPollUnblock internal/poll.runtime_pollUnblock
func realPollUnblock(ctx uintptr)

// A simulated descriptor is its own context: no pointer is so small.
func simulated(ctx uintptr) bool { return kernel.Simulated(int(ctx)) }

func modeOf(mode int) kernel.Mode {
	if mode == 'r' {
		return kernel.Read
	}
	return kernel.Write
}

func result(err error) int {
	switch err {
	case nil:
		return pollNoError
	case kernel.ErrDeadline:
		return pollErrTimeout
	}
	return pollErrClosing
}

//go:linkname runtime_pollOpen internal/poll.simPollOpen
func runtime_pollOpen(fd uintptr) (uintptr, int) {
	if k := kernel.Machine(); k != nil {
		defer kernel.Leave(kernel.Enter())
		fd = uintptr(k.Resolve(int(fd)))
	}
	if simulated(fd) {
		return fd, 0
	}
	return realPollOpen(fd)
}

//go:linkname runtime_pollClose internal/poll.simPollClose
func runtime_pollClose(ctx uintptr) {
	if !simulated(ctx) {
		realPollClose(ctx)
	}
}

//go:linkname runtime_pollReset internal/poll.simPollReset
func runtime_pollReset(ctx uintptr, mode int) int {
	if simulated(ctx) {
		defer kernel.Leave(kernel.Enter())
		return result(kernel.Machine().Given(int(ctx), modeOf(mode)))
	}
	return realPollReset(ctx, mode)
}

//go:linkname runtime_pollWait internal/poll.simPollWait
func runtime_pollWait(ctx uintptr, mode int) int {
	if simulated(ctx) {
		defer kernel.Leave(kernel.Enter())
		return result(kernel.Machine().Wait(int(ctx), modeOf(mode)))
	}
	if k := kernel.Machine(); k != nil {
		bubble := kernel.Enter()
		k.Waits()
		kernel.Leave(bubble)
	}
	return realPollWait(ctx, mode)
}

//go:linkname runtime_pollWaitCanceled internal/poll.simPollWaitCanceled
func runtime_pollWaitCanceled(ctx uintptr, mode int) {
	if !simulated(ctx) {
		realPollWaitCanceled(ctx, mode)
	}
}

//go:linkname simNameTimer runtime.simNameTimer
func simNameTimer(lasts int64)

//go:linkname runtime_pollSetDeadline internal/poll.simPollSetDeadline
func runtime_pollSetDeadline(ctx uintptr, d int64, mode int) {
	if !simulated(ctx) {
		realPollSetDeadline(ctx, d, mode)
		return
	}
	simNameTimer(d)
	defer kernel.Leave(kernel.Enter())
	if mode != 'w' {
		kernel.Machine().SetDeadline(int(ctx), kernel.Read, time.Duration(d))
	}
	if mode != 'r' {
		kernel.Machine().SetDeadline(int(ctx), kernel.Write, time.Duration(d))
	}
}

//go:linkname runtime_pollUnblock internal/poll.simPollUnblock
func runtime_pollUnblock(ctx uintptr) {
	if simulated(ctx) {
		defer kernel.Leave(kernel.Enter())
		kernel.Machine().Unblock(int(ctx))
		return
	}
	realPollUnblock(ctx)
}
