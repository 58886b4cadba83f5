//go:build linux

package kernel

import (
	"syscall"
	"time"
)

func (k *Kernel) callOpenat(a Args) (int, error) {
	f := k.files
	if text := k.own(text(a.B)); text != "" {
		return memfd(text)
	}
	flags := a.C
	const fresh = syscall.O_CREAT | syscall.O_EXCL
	p, err := f.at(a.A, a.B, flags&syscall.O_NOFOLLOW == 0 && flags&fresh != fresh)
	if err != nil {
		return 0, err
	}
	if p.mode != 0 && flags&(syscall.O_WRONLY|syscall.O_RDWR|syscall.O_TRUNC) != 0 {
		if err := f.tree.claim(&p); err != nil {
			return 0, err
		}
	}
	cuts := flags&syscall.O_TRUNC != 0 && f.disk != nil && p.own
	if cuts {
		a.C &^= syscall.O_TRUNC // the disk has to know what goes
	}
	var fd int
	if p.mode == 0 && flags&syscall.O_CREAT != 0 {
		fd, err = f.make(p, func() (int, error) { return f.call(a, p) })
		p.own = f.tree.whole() && !p.outside
	} else {
		fd, err = f.call(a, p)
	}
	if err != nil {
		return 0, err
	}
	o, err := f.opened(fd, p, flags)
	if err == nil && cuts {
		_, err = f.truncate(o, Args{Trap: syscall.SYS_FTRUNCATE, A: uintptr(fd)})
	}
	if err != nil {
		k.callCloseFile(Args{A: uintptr(fd)})
		closeRaw(fd)
		return 0, err
	}
	return fd, nil
}

func (k *Kernel) callCloseFile(a Args) (int, error) {
	f := k.files
	if o := f.open[int(a.A)]; o != nil {
		delete(f.open, int(a.A))
		if f.disk != nil && o.own {
			o.inode.stamp(int(a.A))
		}
		o.inode.opened--
		o.inode.release()
	}
	return 0, errPass
}

// callReadFile reads what nobody can foresee only with a note.
func (k *Kernel) callReadFile(a Args) (int, error) {
	if a.A != 0 {
		return 0, errPass
	}
	n, err := raw(a)
	if n > 0 {
		k.net.leak("reads standard input")
	}
	return n, err
}

func (k *Kernel) callFstatFile(a Args) (int, error) {
	_, err := raw(a)
	if err == nil {
		k.files.disguise((*syscall.Stat_t)(pointer(a.B)))
	}
	return 0, err
}

func (k *Kernel) callGetdents(a Args) (int, error) {
	o := k.files.open[int(a.A)]
	if o == nil {
		return 0, errPass
	}
	if o.list == nil {
		l, err := k.files.list(int(a.A), o.place)
		if err != nil {
			return 0, err
		}
		o.list = l
	}
	return o.list.take(memory(a.B, a.C))
}

// callLseek lets a directory be read again from its begin.
func (k *Kernel) callLseek(a Args) (int, error) {
	if o := k.files.open[int(a.A)]; o != nil && o.list != nil && a.B == 0 && a.C == 0 {
		o.list = nil
	}
	return 0, errPass
}

// callFlock does not block: who holds the lock may be another goroutine of this
// program, and has to run.
func (k *Kernel) callFlock(a Args) (int, error) {
	if o := k.files.open[int(a.A)]; o != nil && a.B&syscall.LOCK_EX != 0 {
		if err := k.files.claim(int(a.A), o); err != nil {
			return 0, err
		}
	}
	once := a.B&syscall.LOCK_NB != 0
	a.B |= syscall.LOCK_NB
	return k.files.retry(a, once)
}

// claim makes an open file the machine's own: others may lock the real one at the same time.
func (f *files) claim(fd int, o *file) error {
	if o.own || o.outside || !f.tree.whole() {
		return nil
	}
	if err := f.tree.claim(&o.place); err != nil {
		return err
	}
	own, err := open(o.real, o.flags&^(syscall.O_CREAT|syscall.O_EXCL|syscall.O_TRUNC), 0)
	if err != nil {
		return err
	}
	defer closeRaw(own)
	_, err = raw(Args{Trap: syscall.SYS_DUP3, A: uintptr(own), B: uintptr(fd), C: syscall.O_CLOEXEC})
	return err
}

// Locks of open files are not in package syscall.
const (
	ofdSetlk  = 37
	ofdSetlkw = 38
)

func (k *Kernel) callFcntlFile(a Args) (int, error) {
	f := k.files
	switch a.B {
	case syscall.F_SETLKW:
		a.B = syscall.F_SETLK
	case ofdSetlkw:
		a.B = ofdSetlk
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		return k.callDup(a)
	default:
		return 0, errPass
	}
	return f.retry(a, false)
}

func (k *Kernel) callDup(a Args) (int, error) {
	if a.Trap == syscall.SYS_DUP3 {
		k.callCloseFile(Args{A: a.B})
	}
	fd, err := raw(a)
	if o := k.files.open[int(a.A)]; o != nil && err == nil {
		k.files.open[fd] = o
		o.inode.opened++
	}
	return fd, err
}

// retry makes a call until it does not fail because of somebody else's lock.
func (f *files) retry(a Args, once bool) (int, error) {
	for d := time.Millisecond; ; d += d / 2 {
		n, err := raw(a)
		if once || err != syscall.EAGAIN && err != syscall.EACCES {
			return n, err
		}
		if d > time.Second {
			d = time.Second
			f.k.net.leak("waits for a lock on a file, perhaps of another process")
		}
		f.sleep(d)
	}
}
