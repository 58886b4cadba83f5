//go:build linux

package kernel

import (
	"runtime"
	"syscall"
)

// oldRows are the calls of amd64 that arm64 has only in their newer forms. C libraries
// that were translated to Go use them.
var oldRows = []row{
	{name: "open", support: simulated, cost: 2000, call: as(func(a Args) Args { return inCWD(syscall.SYS_OPENAT, a) })},
	{name: "creat", support: simulated, cost: 2000, call: as(func(a Args) Args {
		return inCWD(syscall.SYS_OPENAT, Args{A: a.A, B: syscall.O_CREAT | syscall.O_WRONLY | syscall.O_TRUNC, C: a.B})
	})},
	{name: "stat", support: simulated, cost: 800, call: as(func(a Args) Args { return inCWD(sysFstatat, Args{A: a.A, B: a.B}) })},
	{name: "lstat", support: simulated, cost: 800, call: as(func(a Args) Args {
		return inCWD(sysFstatat, Args{A: a.A, B: a.B, C: atSymlinkNofollow})
	})},
	{name: "access", support: simulated, cost: 800, call: as(func(a Args) Args { return inCWD(syscall.SYS_FACCESSAT, a) })},
	{name: "readlink", support: simulated, cost: 800, call: as(func(a Args) Args { return inCWD(syscall.SYS_READLINKAT, a) })},
	{name: "getdents", support: simulated, cost: 3000, call: (*Kernel).callGetdents, socket: fails(syscall.ENOTDIR)},

	{name: "mkdir", support: simulated, cost: 8000, call: as(func(a Args) Args { return inCWD(syscall.SYS_MKDIRAT, a) })},
	{name: "mknod", support: simulated, cost: 8000, call: as(func(a Args) Args { return inCWD(syscall.SYS_MKNODAT, a) })},
	{name: "unlink", support: simulated, cost: 8000, call: as(func(a Args) Args { return inCWD(syscall.SYS_UNLINKAT, Args{A: a.A}) })},
	{name: "rmdir", support: simulated, cost: 8000, call: as(func(a Args) Args {
		return inCWD(syscall.SYS_UNLINKAT, Args{A: a.A, B: removeDir})
	})},
	{name: "rename", support: simulated, cost: 8000, call: as(func(a Args) Args {
		return inCWD(sysRenameat2, Args{A: a.A, B: atCWD, C: a.B})
	})},
	{name: "link", support: simulated, cost: 8000, call: as(func(a Args) Args {
		return inCWD(syscall.SYS_LINKAT, Args{A: a.A, B: atCWD, C: a.B})
	})},
	{name: "symlink", support: simulated, cost: 8000, call: as(func(a Args) Args {
		return Args{Trap: syscall.SYS_SYMLINKAT, A: a.A, B: atCWD, C: a.B}
	})},

	{name: "chmod", support: simulated, cost: 1500, call: as(func(a Args) Args { return inCWD(syscall.SYS_FCHMODAT, a) })},
	{name: "chown", support: simulated, cost: 1500, call: as(func(a Args) Args {
		return inCWD(syscall.SYS_FCHOWNAT, Args{A: a.A, B: a.B, C: a.C})
	})},
	{name: "lchown", support: simulated, cost: 1500, call: as(func(a Args) Args {
		return inCWD(syscall.SYS_FCHOWNAT, Args{A: a.A, B: a.B, C: a.C, D: atSymlinkNofollow})
	})},
	{name: "utime", support: simulated, cost: 1500, call: (*Kernel).callUtime},
	{name: "utimes", support: simulated, cost: 1500, call: func(k *Kernel, a Args) (int, error) { return k.callFutimesat(inCWD(0, a)) }},
	{name: "futimesat", support: simulated, cost: 1500, call: (*Kernel).callFutimesat},

	{name: "dup2", support: simulated, cost: 200, call: unlocked((*Kernel).callDup2)},
	{name: "pipe", support: simulated, cost: 2000, call: as(func(a Args) Args { return Args{Trap: syscall.SYS_PIPE2, A: a.A} })},
	{name: "inotify_init", support: simulated, cost: 2000, call: as(func(Args) Args { return Args{Trap: syscall.SYS_INOTIFY_INIT1} })},
}

// as is the handler of a call that is another one with other arguments.
func as(rewrite func(Args) Args) handler {
	return unlocked(func(k *Kernel, a Args) (int, error) { return k.perform(rewrite(a)) })
}

// inCWD is a call that has the working directory before the arguments of a.
func inCWD(trap uintptr, a Args) Args { return Args{trap, atCWD, a.A, a.B, a.C, a.D, a.E} }

func (k *Kernel) callDup2(a Args) (int, error) {
	if a.A == a.B { // it only has to be open
		_, err := k.perform(Args{Trap: syscall.SYS_FCNTL, A: a.A, B: syscall.F_GETFD})
		return int(a.A), err
	}
	return k.perform(Args{Trap: syscall.SYS_DUP3, A: a.A, B: a.B})
}

// callUtime has its times in seconds.
func (k *Kernel) callUtime(a Args) (int, error) {
	if a.B == 0 {
		return k.setTimes(atCWD, a.A, nil)
	}
	t := *(*[2]int64)(pointer(a.B))
	return k.setTimes(atCWD, a.A, &[2]syscall.Timespec{{Sec: t[0]}, {Sec: t[1]}})
}

// callFutimesat has them in microseconds.
func (k *Kernel) callFutimesat(a Args) (int, error) {
	if a.C == 0 {
		return k.setTimes(a.A, a.B, nil)
	}
	times := new([2]syscall.Timespec)
	for n, t := range *(*[2]syscall.Timeval)(pointer(a.C)) {
		if t.Usec < 0 || t.Usec >= 1e6 {
			return 0, syscall.EINVAL
		}
		times[n] = syscall.Timespec{Sec: t.Sec, Nsec: t.Usec * 1000}
	}
	return k.setTimes(a.A, a.B, times)
}

func (k *Kernel) setTimes(dir, name uintptr, times *[2]syscall.Timespec) (int, error) {
	defer runtime.KeepAlive(times)
	return k.callUtimensat(Args{Trap: syscall.SYS_UTIMENSAT, A: dir, B: name, C: heapAddress(times)})
}
