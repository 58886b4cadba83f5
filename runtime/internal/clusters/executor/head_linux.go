//go:build go1.27

package executor

import (
	"math"
	"os"
	"syscall"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// mapHead maps the beginning of the memory that the machines of a run share.
func mapHead(name string) (*abi.Head, error) {
	file, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	b, err := posix.Map(file, int(unsafe.Sizeof(abi.Head{})))
	if err != nil {
		return nil, os.NewSyscallError("mmap", err)
	}
	return (*abi.Head)(unsafe.Pointer(&b[0])), nil
}

func unmapHead(head *abi.Head) error {
	return os.NewSyscallError("munmap", syscall.Munmap(control.BytesOf(head)))
}

const futexWait, futexWake = 0, 1

// sleepOn sleeps while a word of shared memory has a value. It returns early, at least
// ten times a second.
func sleepOn(word *uint32, value uint32) {
	timeout := syscall.Timespec{Nsec: 100e6}
	syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), futexWait, uintptr(value), uintptr(unsafe.Pointer(&timeout)), 0, 0)
}

// wake wakes all processes that sleep on a word.
func wake(word *uint32) {
	syscall.Syscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), futexWake, math.MaxInt32)
}
