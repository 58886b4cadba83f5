//go:build linux

package kernel

import (
	"slices"
	"sync/atomic"
	"syscall"
)

// Real and simulated descriptors have separate ranges of numbers. Where dup3 crosses
// them, the number becomes an alias of a private descriptor of the other kind.
type aliases struct {
	any  atomic.Bool // there has been one: most programs never need the lock
	list []alias
}

type alias struct{ fd, to int }

func (l *aliases) resolve(fd int) int {
	for _, a := range l.list {
		if a.fd == fd {
			return a.to
		}
	}
	return fd
}

func (l *aliases) add(fd, to int) {
	l.list = append(l.list, alias{fd, to})
	l.any.Store(true)
}

// Resolve returns the descriptor that stands behind fd, which is fd itself unless dup3
// has put a socket or pipe in the place of a file, or a file in theirs.
func (k *Kernel) Resolve(fd int) int {
	f := k.files
	if !f.aliases.any.Load() {
		return fd
	}
	f.Lock()
	defer f.Unlock()
	return f.aliases.resolve(fd)
}

// callAlias makes a call whose first argument is an alias of the descriptor to.
func (k *Kernel) callAlias(a Args, to int) (int, error) {
	switch {
	case to == closedFD:
		return 0, syscall.EBADF
	case a.Trap == syscall.SYS_CLOSE:
		k.files.Lock()
		k.dropAlias(int(a.A))
		k.files.Unlock()
	case a.Trap == syscall.SYS_DUP3 && a.A == a.B:
		return 0, syscall.EINVAL
	default:
		a.A = uintptr(to)
	}
	return k.perform(a)
}

// dropAlias closes what stands behind fd, if it is an alias.
func (k *Kernel) dropAlias(fd int) {
	l := &k.files.aliases
	to := l.resolve(fd)
	if to == fd {
		return
	}
	l.list = slices.DeleteFunc(l.list, func(a alias) bool { return a.fd == fd })
	k.closeAny(to)
}

func (k *Kernel) closeAny(fd int) {
	if Simulated(fd) {
		k.Close(fd)
		return
	}
	k.files.closed(fd)
	closeRaw(fd)
}

// callDup is for the calls that return another descriptor of a real file.
func (k *Kernel) callDup(a Args) (int, error) {
	f, from := k.files, int(int32(a.A))
	fd, err := raw(a)
	if o := f.open[from]; o != nil && err == nil {
		f.setOpen(fd, o)
		o.refs++
		o.inode.opened++
	} else if err == nil && f.isOutput(from) {
		err = f.copiedOutput(fd)
	}
	return fd, err
}

// callDup3 is for descriptors of both kinds.
func (k *Kernel) callDup3(a Args) (int, error) {
	f, from, to := k.files, int(int32(a.A)), int(int32(a.B))
	if from == to || a.C&^syscall.O_CLOEXEC != 0 {
		return 0, syscall.EINVAL
	}
	if k.limits.excludes(to) {
		return 0, syscall.EBADF
	}
	if !Simulated(from) && !Simulated(to) && !f.reserved(to) {
		if _, err := f.fstat(from); err != nil {
			return 0, err
		}
		k.dropAlias(to)
		f.closed(to)
		return k.callDup(a)
	}
	private, err := k.dupPrivate(from)
	if err != nil {
		return 0, err
	}
	k.dropAlias(to)
	if Simulated(from) && Simulated(to) {
		return to, k.move(private, to, a.C != 0)
	}
	if err := k.occupy(to, a.C); err != nil {
		k.closeAny(private)
		return 0, err
	}
	f.aliases.add(to, private)
	return to, nil
}

// dupPrivate makes a descriptor with a number that the program is unlikely to choose.
func (k *Kernel) dupPrivate(fd int) (int, error) {
	if Simulated(fd) {
		return k.Dup(fd)
	}
	const above = 512
	return k.callDup(Args{Trap: syscall.SYS_FCNTL, A: uintptr(fd), B: syscall.F_DUPFD_CLOEXEC, C: above})
}

// occupy closes fd and keeps its number from being given away.
func (k *Kernel) occupy(fd int, flags uintptr) error {
	switch {
	case Simulated(fd):
		return k.move(k.openPipe(newPipe(), syscall.O_RDONLY), fd, flags != 0)
	case fd == 1 || fd == 2: // stay open for the runtime, which writes there directly
		return nil
	}
	null, err := open("/dev/null", syscall.O_RDWR, 0)
	if err != nil || null == fd {
		return err
	}
	defer closeRaw(null)
	k.files.closed(fd)
	_, err = raw(Args{Trap: syscall.SYS_DUP3, A: uintptr(null), B: uintptr(fd), C: flags})
	return err
}

// move gives a simulated descriptor another number, and closes what had it.
func (k *Kernel) move(from, to int, closeOnExec bool) error {
	if from != to {
		k.Close(to) // if it is open
	}
	d, err := k.get(from)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	for len(k.open) <= to-firstFD {
		k.open = append(k.open, nil)
	}
	k.open[from-firstFD], k.taken = nil, min(k.taken, from-firstFD)
	k.open[to-firstFD], d.cloexec = d, closeOnExec
	return nil
}
