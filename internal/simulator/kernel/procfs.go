//go:build linux

package kernel

import (
	"bytes"
	"encoding/binary"
	"strconv"
	"syscall"
	"time"
)

// A procfs looks at real processes. It has all the memory for that: how often it looks depends on
// real time, and an allocation would move the objects of the program.
type procfs struct {
	path    [64]byte
	text    [4096]byte
	entries [4096]byte
	tree    [512]int // the processes that busy has yet to visit
	info    siginfo
	limit   syscall.Rlimit
	clock   syscall.Timespec
	runner  runner // the thread that busy has last found able to run
}

// A runner is a thread with its CPU time, which is 0 if Linux does not tell.
type runner struct {
	tid, cpu int
}

// worked returns how much of the time since an earlier look counts as work: the CPU time of a thread that could
// run at both looks, since it may have waited for a core.
func (r runner) worked(earlier runner, elapsed time.Duration) time.Duration {
	if r.tid == earlier.tid && r.cpu > 0 {
		return time.Duration(r.cpu - earlier.cpu)
	}
	return elapsed
}

// A siginfo is what waitid says of a child.
type siginfo struct {
	signal, errno, code, _ int32
	pid, uid, status, _    int32
	times                  [2]int64
	_                      [80]byte
}

// The first and the last code of a siginfo for a child that is gone.
const cldExited, cldDumped = 1, 3

// now reads the real monotonic clock.
func (p *procfs) now() time.Duration {
	orPanic(raw(Args{Trap: syscall.SYS_CLOCK_GETTIME, A: clockMonotonic, B: heapAddress(&p.clock)}))
	return time.Duration(p.clock.Nano())
}

// pause lets real time pass. Nobody runs meanwhile.
func (p *procfs) pause(d time.Duration) {
	p.clock = syscall.NsecToTimespec(int64(d))
	for err := error(syscall.EINTR); d > 0 && err == syscall.EINTR; {
		_, err = raw(Args{Trap: syscall.SYS_NANOSLEEP, A: heapAddress(&p.clock), B: heapAddress(&p.clock)})
	}
}

// peek returns the code of what waitid would report of a child with these options, or 0.
func (p *procfs) peek(pid int, options uintptr) (code int32, err error) {
	p.info.code = 0
	_, err = raw(Args{Trap: syscall.SYS_WAITID, A: pPID, B: uintptr(pid), C: heapAddress(&p.info), D: options | syscall.WNOHANG | syscall.WNOWAIT})
	return p.info.code, err
}

// open opens /proc/PID/task/TID/FILE, or the directory that is as far as the numbers are not 0.
func (p *procfs) open(pid, tid int, file string) (int, error) {
	name := append(p.path[:0], "/proc/"...)
	if pid != 0 {
		name = append(strconv.AppendInt(name, int64(pid), 10), "/task/"...)
	}
	if tid != 0 {
		name = append(strconv.AppendInt(name, int64(tid), 10), file...)
	}
	name = append(name, 0)
	return raw(Args{Trap: syscall.SYS_OPENAT, A: atCWD, B: address(&name[0]), C: syscall.O_RDONLY | syscall.O_CLOEXEC})
}

// read returns the start of a file of a thread, or nothing if that is gone.
func (p *procfs) read(pid, tid int, file string) []byte {
	fd, err := p.open(pid, tid, file)
	if err != nil {
		return nil
	}
	defer closeRaw(fd)
	n, _ := raw(Args{Trap: syscall.SYS_READ, A: uintptr(fd), B: address(&p.text[0]), C: uintptr(len(p.text))})
	return p.text[:n]
}

// each calls f with the threads of a process, or for 0 with all processes, while f returns true.
// It reports whether it has seen them all.
func (p *procfs) each(pid int, f func(id int) bool) bool {
	fd, err := p.open(pid, 0, "")
	if err != nil {
		return false
	}
	defer closeRaw(fd)
	for {
		n, err := raw(Args{Trap: syscall.SYS_GETDENTS64, A: uintptr(fd), B: address(&p.entries[0]), C: uintptr(len(p.entries))})
		if n == 0 {
			return err == nil
		}
		const lengthAt, nameAt = 16, 19 // in a linux_dirent64
		for e := p.entries[:n]; len(e) > 0; e = e[binary.LittleEndian.Uint16(e[lengthAt:]):] {
			if id, _ := leadingNumber(e[nameAt:]); id != 0 && !f(id) {
				return false
			}
		}
	}
}

// leadingNumber returns the number with which b begins, or 0, and what follows the byte after it.
func leadingNumber(b []byte) (n int, rest []byte) {
	for i, c := range b {
		if c < '0' || c > '9' {
			return n, b[i+1:]
		}
		n = 10*n + int(c-'0')
	}
	return n, nil
}

// busy reports whether a thread of a process or of its descendants runs, could run, or waits for
// a disk. In doubt it does.
func (p *procfs) busy(pid int) bool {
	p.runner = runner{}
	tree := append(p.tree[:0], pid)
	for i := 0; i < len(tree); i++ {
		asleep := p.each(tree[i], func(tid int) bool {
			stat := p.read(tree[i], tid, "/stat") // TID (NAME) STATE ...
			at := bytes.LastIndexByte(stat, ')') + 2
			if at >= len(stat) || stat[at] == 'D' {
				return false
			}
			if stat[at] == 'R' {
				p.runner.tid = tid
				p.runner.cpu, _ = leadingNumber(p.read(tree[i], tid, "/schedstat"))
				return false
			}
			for id, rest := leadingNumber(p.read(tree[i], tid, "/children")); id != 0 && len(tree) < cap(tree); id, rest = leadingNumber(rest) {
				tree = append(tree, id)
			}
			return true
		})
		if !asleep {
			return true
		}
	}
	return false
}

// tagged reports whether a process has the tag of a guard.
func (p *procfs) tagged(pid int, tag uint64) bool {
	_, err := raw(Args{Trap: syscall.SYS_PRLIMIT64, A: uintptr(pid), B: rlimitLocks, D: heapAddress(&p.limit)})
	return tag != 0 && err == nil && p.limit.Cur == tag
}

// killAll kills the processes with a tag. One that forks meanwhile leaves a child that a pass may
// miss, so it makes passes until two in a row have found the same.
func (p *procfs) killAll(tag uint64) {
	for last, found := -1, 0; tag != 0 && found != last; {
		last, found = found, 0
		p.each(0, func(pid int) bool {
			if p.tagged(pid, tag) {
				raw(Args{Trap: syscall.SYS_KILL, A: uintptr(pid), B: uintptr(syscall.SIGKILL)})
				found += pid
			}
			return true
		})
	}
}
