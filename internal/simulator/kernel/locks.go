//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// callFlock does not block: who holds the lock may be another goroutine of this
// program, and has to run.
func (k *Kernel) callFlock(a Args) (int, error) {
	once := a.B&syscall.LOCK_NB != 0
	a.B |= syscall.LOCK_NB
	return k.files.lock(a, once)
}

// Commands of fcntl that package syscall lacks.
const (
	ofdGetlk  = 36
	ofdSetlk  = 37
	ofdSetlkw = 38
	addSeals  = 1033
	getSeals  = 1034
)

func (k *Kernel) callFcntlFile(a Args) (int, error) {
	f := k.files
	switch int32(a.B) {
	case syscall.F_SETLKW:
		a.B = syscall.F_SETLK
		return f.lock(a, false)
	case ofdSetlkw:
		a.B = ofdSetlk
		return f.lock(a, false)
	case syscall.F_SETLK, ofdSetlk, syscall.F_GETLK, ofdGetlk:
		return f.lock(a, true)
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return k.callDup(a)
	case syscall.F_GETFL, syscall.F_SETFL:
		return f.statusFlags(a)
	case syscall.F_GETFD, syscall.F_SETFD, syscall.F_GETPIPE_SZ, syscall.F_SETPIPE_SZ, addSeals, getSeals:
		return 0, errPass
	}
	// Owners, leases and notifications make the real kernel send signals.
	k.net.refuse("fcntl command " + decimal(int(uint32(a.B))) + caller())
	return 0, syscall.EINVAL
}

// statusFlags gets or sets the flags of an open file. On a disk O_DIRECT and O_SYNC are simulated, and
// so is O_NONBLOCK, which has no effect there: package os sets and clears it for each file that it opens.
func (f *files) statusFlags(a Args) (_ int, err error) {
	o := f.open[int(int32(a.A))]
	if o == nil {
		return 0, errPass
	}
	asked, ours := a.C, uintptr(0)
	if f.onDisk(o) {
		ours = syscall.O_DIRECT | syscall.O_SYNC | syscall.O_NONBLOCK
	} else if f.disk != nil && o.own && o.is(syscall.S_IFDIR) {
		ours = syscall.O_NONBLOCK
	}
	a.C &^= ours
	known := ours != 0 && o.status != 0 && o.flags&pathOnly == 0
	if a.B == syscall.F_GETFL {
		if !known {
			o.status, err = raw(a)
		}
		return o.status&^int(ours) | int(o.flags&ours), err
	}
	if !known || a.C != uintptr(o.status)&^ours {
		o.status = 0
		if _, err := raw(a); err != nil {
			return 0, err
		}
	}
	const settable = syscall.O_APPEND | syscall.O_DIRECT | syscall.O_NONBLOCK
	o.flags = o.flags&^settable | asked&settable
	return 0, nil
}

// lock makes a call for a lock, and unless once is set repeats it while somebody else
// has that. A machine locks its own copy of a real file: others may lock theirs.
func (f *files) lock(a Args, once bool) (int, error) {
	if o := f.open[int(int32(a.A))]; o != nil && !o.outside {
		if err := ignore(syscall.EROFS, f.claimOpen(int(int32(a.A)))); err != nil {
			return 0, err
		}
	}
	for d := time.Millisecond; ; d += d / 2 {
		n, err := raw(a)
		if once || err != syscall.EAGAIN && err != syscall.EACCES {
			return n, err
		}
		if d > time.Second {
			d = time.Second
			f.kernel.net.leak("waits for a lock on a file, perhaps of another process")
		}
		f.sleep(d)
	}
}
