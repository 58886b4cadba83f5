package unix

import (
	"syscall"
	_ "unsafe"
)

//go:linkname simIntercepts syscall.simIntercepts
func simIntercepts() bool

// simFcntl is Fcntl by way of the simulated kernel.
func simFcntl(fd, cmd, arg int) (int, error) {
	n, _, errno := syscall.RawSyscall(syscall.SYS_FCNTL, uintptr(fd), uintptr(cmd), uintptr(arg))
	if errno != 0 {
		return -1, errno
	}
	return int(n), nil
}
