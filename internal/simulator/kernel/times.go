//go:build linux

package kernel

import (
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

// The times of files are those of the simulation, in whole microseconds. A machine's
// disk has mtime stamped on the real files, for the next process.

// A moment is a time of a file, if it is set.
type moment struct {
	syscall.Timespec
	set bool
}

func exactly(t syscall.Timespec) moment { return moment{t, true} }

func (m moment) or(other syscall.Timespec) syscall.Timespec {
	if m.set {
		return m.Timespec
	}
	return other
}

func microseconds(t syscall.Timespec) syscall.Timespec {
	t.Nsec -= t.Nsec % 1000
	return t
}

func clock() syscall.Timespec { return syscall.NsecToTimespec(time.Now().UnixNano()) }

// peekClock reads the clock without the simulated time that this costs a program.
var peekClock = func() int64 { return time.Now().UnixNano() }

func fileTime() moment { return exactly(microseconds(syscall.NsecToTimespec(peekClock()))) }

// touch notes that the contents of a file change.
func (i *inode) touch(now syscall.Timespec) {
	i.mtime, i.chosen = exactly(microseconds(now)), false
	i.ctime = i.mtime
}

// foundTime is the mtime of a file that this process has not changed. A real time
// that is recent, or after the simulation's start, would differ in the next run.
func (f *files) foundTime(st *syscall.Stat_t, own bool) syscall.Timespec {
	stamped := st.Mtim != st.Ctim && st.Mtim == microseconds(st.Mtim)
	start := syscall.NsecToTimespec(f.kernel.net.Start.UnixNano())
	if own && stamped || !own && st.Mtim.Sec < start.Sec && st.Mtim.Sec < f.began.Sec-1 {
		return st.Mtim
	}
	return microseconds(start)
}

// times puts the simulated times into a real status.
func (f *files) times(i *inode, st *syscall.Stat_t) {
	if i.chosen && !i.own && st.Mtim != i.mtime.Timespec { // a child has written since
		i.mtime, i.chosen = moment{}, false
	}
	st.Mtim = i.mtime.or(f.foundTime(st, i.own))
	st.Atim, st.Ctim = i.atime.or(st.Mtim), i.ctime.or(st.Mtim)
}

// Special values of the nanoseconds in utimensat.
const (
	utimeNow  = 1<<30 - 1
	utimeOmit = 1<<30 - 2
)

// stamps is the argument of utimensat that gives the real file its simulated mtime, or nil.
func (i *inode) stamps() *byte {
	if !i.own || !i.mtime.set {
		return nil
	}
	return (*byte)(unsafe.Pointer(&[2]syscall.Timespec{{Nsec: utimeOmit}, microseconds(i.mtime.Timespec)}))
}

// stamp does that by a descriptor.
func (i *inode) stamp(fd int) {
	if times := i.stamps(); times != nil {
		raw(Args{Trap: syscall.SYS_UTIMENSAT, A: uintptr(fd), C: address(times)})
	}
}

// stampAt does it by name.
func (i *inode) stampAt(p place) {
	if times := i.stamps(); times != nil {
		rawPath(syscall.SYS_UTIMENSAT, p.real, address(times), p.flags(atSymlinkNofollow), 0)
		runtime.KeepAlive(times)
	}
}

// stamp does it for all files that are open, and for directories.
func (f *files) stamp() {
	f.tree.cache.stamp()
	for fd, o := range f.open {
		o.inode.stamp(fd)
	}
}

// statusChanged notes that the file at a place has other attributes, or another name.
func (f *files) statusChanged(p place) *inode {
	i := f.inodeAt(p)
	if i != nil {
		i.ctime = fileTime()
	}
	return i
}

// callUtimensat sets the times of a file. Without a name it is for a descriptor.
func (k *Kernel) callUtimensat(a Args) (int, error) {
	f := k.files
	times := [2]syscall.Timespec{{Nsec: utimeNow}, {Nsec: utimeNow}}
	if a.C != 0 {
		times = *(*[2]syscall.Timespec)(pointer(a.C))
	}
	if times[0].Nsec == utimeOmit && times[1].Nsec == utimeOmit {
		return 0, nil
	}
	if a.B == 0 && int32(a.A) != atFDCWD {
		a.D |= atEmptyPath
	}
	p, err := f.claimAt(a.A, a.B, a.D)
	if err != nil {
		return 0, err
	}
	if i := f.inodeAt(p); i != nil { // a time that is omitted stays
		f.times(i, &f.stat)
		i.atime, i.mtime = exactly(f.stat.Atim), exactly(f.stat.Mtim)
	}
	if _, err := p.call(a.Trap, a.C, p.flags(a.D), 0); err != nil {
		return 0, err
	}
	i := f.statusChanged(p)
	if i == nil {
		return 0, nil
	}
	// The real file has the times as far as the file system can store them.
	if t := times[0].Nsec; t == utimeNow {
		i.atime = i.ctime
	} else if t != utimeOmit {
		i.atime = exactly(f.stat.Atim)
	}
	if t := times[1].Nsec; t == utimeNow {
		i.mtime, i.chosen = i.ctime, false
	} else if t != utimeOmit {
		i.mtime, i.chosen = exactly(f.stat.Mtim), true
	}
	i.stampAt(p)
	switch {
	case times[0].Nsec == utimeOmit:
		f.notify(p, syscall.IN_MODIFY)
	case times[1].Nsec == utimeOmit:
		f.notify(p, syscall.IN_ACCESS)
	default:
		f.notify(p, syscall.IN_ATTRIB)
	}
	return 0, nil
}
