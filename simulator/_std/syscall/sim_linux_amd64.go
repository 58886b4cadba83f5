package syscall

import "unsafe"

// gettimeofday is also called by assembly in golang.org/x/sys/unix, which needs the linkname.
//
//go:linkname gettimeofday
func gettimeofday(tv *Timeval) (err Errno) {
	if simIntercepts() {
		_, _, err = RawSyscall(SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(tv)), 0, 0)
		return err
	}
	return simRealTimeofday(tv)
}
