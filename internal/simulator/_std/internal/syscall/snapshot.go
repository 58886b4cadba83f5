package kernel

import (
	abi "internal/runtime"
	"syscall"
	"unsafe"
)

// A forked is runtime.simForked.
type forked interface {
	Freeze()
	Renumber(device uint64, copies []abi.Copy)
	Twin(fd int32, among []abi.Handle) int32
}

//go:linkname simSetForked runtime.simSetForked
func simSetForked(forked)

//go:linkname simTie runtime.simTie
func simTie(tie uint32)

//go:linkname simPIDOf runtime.simPIDOf
func simPIDOf(machine int32) int

// This runs after the init function of sim.go, which makes the kernel.
func init() { simSetForked(&self) }

func (m *member) Renumber(device uint64, copies []abi.Copy) {
	m.k.files.inodes.renumber(device, copies)
}
func (m *member) Twin(fd int32, among []abi.Handle) int32 { return m.k.files.twin(fd, among) }

// sibling stands in member.pids for a process that comes from a snapshot. Each branch has
// another, which is no child of the harness.
const sibling = -1

// Freeze reaps the children of the harness. They have ended, or are replacing themselves by forks.
func (m *member) Freeze() {
	for i, pid := range &m.pids {
		if pid > 0 {
			reap(pid) // it fails only if there is no such child
		}
		if m.pids[i] = 0; pid != 0 && simAlive(int32(i)) {
			m.pids[i] = sibling
		}
	}
}

// pid returns the ID of a machine's latest process, or 0 if it is gone.
func (m *member) pid(machine int) int {
	if m.pids[machine] == sibling {
		return simPIDOf(int32(machine))
	}
	return m.pids[machine]
}

// reap waits until Linux has cleaned up after a process that has ended. Until then its locks
// on files are not free.
func reap(pid int) error {
	for pid != 0 {
		switch _, err := raw(Args{Trap: syscall.SYS_WAIT4, A: uintptr(pid)}); err {
		case syscall.ECHILD:
			return outlive(pid)
		case syscall.EINTR:
		default:
			return err
		}
	}
	return nil
}

// outlived is the struct pollfd of outlive, which must not allocate.
var outlived struct{ fd, events int32 }

// outlive waits for the end of a sibling. Their parent reaps it after the run.
func outlive(pid int) error {
	fd, err := raw(Args{Trap: sysPidfdOpen, A: uintptr(pid)})
	if err != nil {
		return err
	}
	const pollIn = 1
	outlived.fd, outlived.events = int32(fd), pollIn
	for err = syscall.EINTR; err == syscall.EINTR; {
		_, err = raw(Args{Trap: syscall.SYS_PPOLL, A: uintptr(unsafe.Pointer(&outlived)), B: 1})
	}
	closeRaw(fd)
	return err
}
