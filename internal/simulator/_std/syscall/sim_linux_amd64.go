package syscall

import "unsafe"

func gettimeofday(tv *Timeval) (err Errno) {
	if simIntercepts() {
		_, _, err = RawSyscall(SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(tv)), 0, 0)
		return err
	}
	return simRealTimeofday(tv)
}
