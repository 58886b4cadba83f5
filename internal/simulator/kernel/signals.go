//go:build linux

package kernel

import (
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// signalRows are the calls that name a process. A program sees only itself, its ancestors and
// what it has started.
var signalRows = []row{
	{name: "kill", support: simulated, cost: 1000, call: (*Kernel).callKill},
	{name: "tkill", support: simulated, cost: 1000, call: (*Kernel).callTkill},
	{name: "tgkill", support: simulated, cost: 1000, call: (*Kernel).callTkill},
	{name: "wait4", support: simulated, cost: 1000, call: (*Kernel).callWait4},
	{name: "waitid", support: simulated, cost: 1000, call: (*Kernel).callWaitid},
	{name: "pidfd_open", support: simulated, cost: 500, call: fails(syscall.ENOSYS)}, // package os can do without

	{name: "getpid", support: simulated, call: (*Kernel).callGetpid},
	{name: "gettid", support: simulated, call: (*Kernel).callGetpid},
	{name: "getpgrp", support: simulated, call: (*Kernel).callGetpid},
	{name: "getppid", support: simulated, call: returns(parentPID)},
	{name: "getpgid", support: simulated, call: (*Kernel).callGetID},
	{name: "getsid", support: simulated, call: (*Kernel).callGetID},
	{name: "setpgid", support: simulated, call: (*Kernel).callSetpgid},
	{name: "setsid", support: simulated, call: fails(syscall.EPERM)}, // the program leads a group

	{name: "prlimit64", support: simulated, call: (*Kernel).callPrlimit},
	{name: "sched_getaffinity", support: simulated, call: (*Kernel).callGetaffinity},
	{name: "sched_setaffinity", support: simulated, call: (*Kernel).callForProcess},
	{name: "sched_setscheduler", support: simulated, call: (*Kernel).callForProcess},
}

// returns is the handler of a call that always has the same result.
func returns(n int) handler {
	return func(*Kernel, Args) (int, error) { return n, nil }
}

func (k *Kernel) callGetpid(Args) (int, error) { return k.pid, nil }

// process is the real number of the process that a call names, with 0 for the program and its threads.
func (k *Kernel) process(arg uintptr) (int, error) {
	pid := int(int32(arg))
	if pid == 0 || pid == k.pid || pid > abi.ThreadIDs {
		return 0, nil
	}
	if real := k.family.realProcess(pid); real != 0 {
		return real, nil
	}
	if isAncestor(pid) {
		return 0, syscall.EPERM
	}
	return 0, syscall.ESRCH
}

// callForProcess makes a real call whose first argument is a process.
func (k *Kernel) callForProcess(a Args) (int, error) {
	pid, err := k.process(a.A)
	if err != nil {
		return 0, err
	}
	a.A = uintptr(pid)
	return raw(a)
}

// callGetaffinity answers with the four processors that runtime.NumCPU reports.
func (k *Kernel) callGetaffinity(a Args) (int, error) {
	const word = 8
	if _, err := k.process(a.A); err != nil {
		return 0, err
	}
	if a.B == 0 || a.B%word != 0 {
		return 0, syscall.EINVAL
	}
	*(*uint64)(pointer(a.C)) = 1<<processors - 1
	return word, nil
}

// callGetID is getpgid and getsid.
func (k *Kernel) callGetID(a Args) (int, error) {
	if pid := int(int32(a.A)); isAncestor(pid) {
		return pid, nil
	}
	pid, err := k.process(a.A)
	if err != nil {
		return 0, err
	}
	return k.seenID(a.Trap, pid), nil
}

func (k *Kernel) callSetpgid(a Args) (int, error) {
	switch pid, err := k.process(a.A); {
	case err != nil:
		return 0, err
	case pid != 0:
		return 0, syscall.EACCES // the child has called execve
	case a.B != 0 && int(a.B) != k.pid:
		return 0, syscall.EPERM
	}
	return 0, nil
}

const lastSignal = 64

func (k *Kernel) callKill(a Args) (int, error) {
	pid, sig := int(int32(a.A)), a.B
	if sig > lastSignal {
		return 0, syscall.EINVAL
	}
	f, err := k.family, error(syscall.ESRCH)
	switch {
	case pid == k.pid:
		return 0, k.raise(sig)
	case pid == 0 || pid == -k.pid:
		f.signalGroup(k, k.realGroup(k.pid), sig)
		return 0, k.raise(sig)
	case isAncestor(pid) && sig == 0:
		return 0, nil
	case isAncestor(pid):
		err = syscall.EPERM
	case pid == -1:
		err = f.signalGroup(k, anyGroup, sig)
	case pid < 0:
		if group := k.realGroup(-pid); group != 0 {
			return 0, f.signalGroup(k, group, sig)
		}
	default:
		if real := f.realProcess(pid); real != 0 {
			_, err = raw(Args{Trap: syscall.SYS_KILL, A: uintptr(real), B: sig})
			f.signaled(k, sig)
		}
	}
	if (err == syscall.ESRCH || isAncestor(pid)) && sig != 0 && f.child(pid) == nil {
		k.net.refuse("process " + decimal(max(pid, -pid)) + ": a program can signal only what it has started" + caller())
	}
	return 0, err
}

const anyGroup = -1

// signalGroup sends a signal to those members of a real process group that the program has started.
// The group may have others: it can be that of this process, or have the number of an earlier one.
func (f *family) signalGroup(k *Kernel, group int, sig uintptr) error {
	if f == nil {
		return syscall.ESRCH
	}
	err := error(syscall.ESRCH)
	send := func(pid int) {
		if group == anyGroup || realID(syscall.SYS_GETPGID, pid) == group {
			if _, failed := raw(Args{Trap: syscall.SYS_KILL, A: uintptr(pid), B: sig}); err != nil {
				err = failed
			}
		}
	}
	for _, c := range f.children {
		if !c.reaped && !f.procfs.tagged(c.real, f.guard.tag) {
			send(c.real)
		}
	}
	f.procfs.each(0, func(pid int) bool {
		if f.procfs.tagged(pid, f.guard.tag) {
			send(pid)
		}
		return true
	})
	f.signaled(k, sig)
	return err
}

// signaled lets the children act on a signal that any of them, or of their descendants, may have got.
func (f *family) signaled(k *Kernel, sig uintptr) {
	for _, c := range f.children {
		if sig != 0 && c.active() {
			c.settle(k)
			c.timer.Reset(0)
		}
	}
}

// callTkill is tkill and tgkill. The program has one thread, as far as it can tell, and those of C.
func (k *Kernel) callTkill(a Args) (int, error) {
	if a.Trap == syscall.SYS_TKILL {
		a.B, a.C = a.A, a.B
	}
	if int(a.A) == k.pid && int32(a.B) > abi.ThreadIDs {
		if a.C == 0 {
			return 0, nil
		}
		k.net.refuse("signals between threads, as of pthread_kill and pthread_cancel" + caller())
		return 0, syscall.ENOSYS
	}
	if a.A != a.B || int32(a.A) <= 0 {
		return 0, syscall.ESRCH
	}
	return k.callKill(Args{A: a.A, B: a.C})
}

// dieOf ends a machine of a cluster if a signal is fatal. It is nil unless the package is part of
// a simulated standard library.
var dieOf func(sig uint32)

// raise sends a signal to the program itself. It has had its effect when raise returns.
func (k *Kernel) raise(sig uintptr) error {
	if sig == 0 {
		return nil
	}
	k.files.Unlock()
	defer k.files.Lock()
	if k.Signal != nil && k.Signal(syscall.Signal(sig)) {
		return nil
	}
	if k.net.Number > 0 && dieOf != nil {
		dieOf(uint32(sig))
	}
	pid, tid := orPanic(raw(Args{Trap: syscall.SYS_GETPID})), orPanic(raw(Args{Trap: syscall.SYS_GETTID}))
	_, err := raw(Args{Trap: syscall.SYS_TGKILL, A: uintptr(pid), B: uintptr(tid), C: sig})
	return err
}
