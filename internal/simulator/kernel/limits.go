//go:build linux

package kernel

import (
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
)

const unlimited = 1<<64 - 1 // RLIM_INFINITY

// resources are those of getrlimit(2), by number, with the limits that a program begins with.
var resources = [...]struct {
	name, unit string
	soft, hard uint64
}{
	{"cpu time", "seconds", unlimited, unlimited},
	{"file size", "bytes", unlimited, unlimited},
	{"data size", "bytes", unlimited, unlimited},
	{"stack size", "bytes", 8 << 20, unlimited},
	{"core file size", "bytes", 0, unlimited},
	{"resident set", "bytes", unlimited, unlimited},
	{"processes", "processes", maxThreads / 2, maxThreads / 2},
	{"open files", "files", mostDescriptors, mostDescriptors},
	{"locked memory", "bytes", 8 << 20, 8 << 20},
	{"address space", "bytes", unlimited, unlimited},
	{"file locks", "locks", unlimited, unlimited},
	{"pending signals", "signals", maxThreads / 2, maxThreads / 2},
	{"msgqueue size", "bytes", 819200, 819200},
	{"nice priority", "", 0, 0},
	{"realtime priority", "", 0, 0},
	{"realtime timeout", "us", unlimited, unlimited},
}

// limits are the resource limits of a program. The simulation enforces that of descriptors.
type limits struct {
	of [len(resources)]syscall.Rlimit

	// descriptors counts those that the program has opened, real and simulated. The two kinds
	// have separate ranges of numbers, so the limit is on this count and not on the numbers.
	descriptors atomic.Int64
}

func (l *limits) init() {
	for i, r := range resources {
		l.of[i] = syscall.Rlimit{Cur: r.soft, Max: r.hard}
	}
}

func (l *limits) openFiles() uint64 { return l.of[syscall.RLIMIT_NOFILE].Cur }

// opens is the handler of a call that returns n new descriptors.
func opens(n int64, call handler) handler {
	const standard = 3
	return func(k *Kernel, a Args) (int, error) {
		if uint64(standard+k.limits.descriptors.Load()+n) > k.limits.openFiles() {
			return 0, syscall.EMFILE
		}
		fd, err := call(k, a)
		if err == syscall.EMFILE {
			k.net.leak("reaches the host's limit on open files")
		}
		return fd, err
	}
}

// duplicates is the handler of fcntl, which may return a new descriptor.
func duplicates(call handler) handler {
	dup := opens(1, call)
	return func(k *Kernel, a Args) (int, error) {
		switch {
		case a.B != syscall.F_DUPFD && a.B != syscall.F_DUPFD_CLOEXEC:
			return call(k, a)
		case k.limits.excludes(int(int32(a.C))) && a.C != 0:
			return 0, syscall.EINVAL
		}
		return dup(k, a)
	}
}

// excludes reports whether a number that the program has chosen for a descriptor is beyond the limit.
func (l *limits) excludes(fd int) bool { return !Simulated(fd) && uint64(fd) >= l.openFiles() }

func (k *Kernel) callGetrlimit(a Args) (int, error) { return k.callPrlimit(Args{B: a.A, D: a.B}) }
func (k *Kernel) callSetrlimit(a Args) (int, error) { return k.callPrlimit(Args{B: a.A, C: a.B}) }

func (k *Kernel) callPrlimit(a Args) (int, error) {
	if pid, err := k.process(a.A); pid != 0 || err != nil {
		return k.callForProcess(a)
	}
	resource := uint32(a.B)
	if resource >= uint32(len(resources)) {
		return 0, syscall.EINVAL
	}
	old := k.limits.of[resource]
	if a.C != 0 {
		if err := k.limits.set(resource, *(*syscall.Rlimit)(pointer(a.C))); err != nil {
			return 0, err
		}
	}
	give(a.D, old)
	return 0, nil
}

func (l *limits) set(resource uint32, to syscall.Rlimit) error {
	switch {
	case to.Cur > to.Max:
		return syscall.EINVAL
	case resource == syscall.RLIMIT_NOFILE && to.Max > mostDescriptors, // fs.nr_open
		to.Max > l.of[resource].Max && orPanic(raw(Args{Trap: syscall.SYS_GETEUID})) != 0:
		return syscall.EPERM
	}
	if l.of[resource] = to; resource == syscall.RLIMIT_NOFILE {
		return nil // the kernel needs real descriptors of its own
	}
	// The host enforces the others, and hands them to children, as far as its hard limit goes.
	real := new(syscall.Rlimit)
	orPanic(raw(Args{Trap: syscall.SYS_PRLIMIT64, B: uintptr(resource), D: heapAddress(real)}))
	real.Cur = min(to.Cur, real.Max)
	_, err := raw(Args{Trap: syscall.SYS_PRLIMIT64, B: uintptr(resource), C: heapAddress(real)})
	return err
}

// text is /proc/self/limits.
func (l *limits) text() string {
	line := func(name, soft, hard, unit string) string {
		return pad(name, 26) + pad(soft, 21) + pad(hard, 21) + pad(unit, 10) + "\n"
	}
	number := func(n uint64) string {
		if n == unlimited {
			return "unlimited"
		}
		return strconv.FormatUint(n, 10)
	}
	text := line("Limit", "Soft Limit", "Hard Limit", "Units")
	for i, r := range resources {
		text += line("Max "+r.name, number(l.of[i].Cur), number(l.of[i].Max), r.unit)
	}
	return text
}

func pad(s string, width int) string { return s + strings.Repeat(" ", max(0, width-len(s))) }
