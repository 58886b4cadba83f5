//go:build linux

package kernel

import (
	"syscall"
	"time"
)

func (k *Kernel) callUname(a Args) (int, error) {
	if _, err := raw(a); err != nil {
		return 0, err
	}
	node := (*syscall.Utsname)(pointer(a.A)).Nodename[:]
	clear(node)
	for i := range min(len(node), len(k.name)) {
		node[i] = int8(k.name[i])
	}
	return 0, nil
}

// callSysinfo answers with 8 GiB of memory, half of them free.
func (k *Kernel) callSysinfo(a Args) (int, error) {
	*(*syscall.Sysinfo_t)(pointer(a.A)) = syscall.Sysinfo_t{
		Uptime: int64(time.Duration(k.net.now()) / time.Second), Totalram: 8 << 30, Freeram: 4 << 30, Procs: 100, Unit: 1,
	}
	return 0, nil
}

// callGetrusage answers as if the program had worked all the time.
func (k *Kernel) callGetrusage(a Args) (int, error) {
	*(*syscall.Rusage)(pointer(a.B)) = syscall.Rusage{Utime: syscall.NsecToTimeval(int64(k.net.now())), Maxrss: 50 << 10}
	return 0, nil
}
