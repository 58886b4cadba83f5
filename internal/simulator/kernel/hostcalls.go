//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// What a program learns of its machine, by system calls and from /proc and /sys.
const (
	kernelRelease = "6.12.0"
	kernelVersion = "#1 SMP"

	processors    = 4
	processorList = "0-3\n"
	maxThreads    = 1 << 16

	totalMemory  = 8 << 30
	freeMemory   = totalMemory / 2
	virtualSize  = 100 << 20 // of the program
	residentSize = 50 << 20
)

func (k *Kernel) callUname(a Args) (int, error) {
	if _, err := raw(a); err != nil {
		return 0, err
	}
	set := func(field []int8, text string) {
		clear(field)
		for i := range min(len(field), len(text)) {
			field[i] = int8(text[i])
		}
	}
	u := (*syscall.Utsname)(pointer(a.A))
	set(u.Nodename[:], k.name)
	set(u.Release[:], kernelRelease)
	set(u.Version[:], kernelVersion)
	set(u.Domainname[:], "(none)")
	return 0, nil
}

func (k *Kernel) callSysinfo(a Args) (int, error) {
	*(*syscall.Sysinfo_t)(pointer(a.A)) = syscall.Sysinfo_t{
		Uptime: int64(time.Duration(k.net.now()) / time.Second), Totalram: totalMemory, Freeram: freeMemory, Procs: 100, Unit: 1,
	}
	return 0, nil
}

// callGetrusage answers as if the program had worked all the time.
func (k *Kernel) callGetrusage(a Args) (int, error) {
	*(*syscall.Rusage)(pointer(a.B)) = syscall.Rusage{Utime: syscall.NsecToTimeval(int64(k.net.now())), Maxrss: residentSize >> 10}
	return 0, nil
}
