//go:build linux

package kernel

import (
	"slices"
	"strings"
	"syscall"
)

// tmpFile is the bit that O_TMPFILE has beside O_DIRECTORY.
const tmpFile = 0x400000

func (k *Kernel) callOpenat(a Args) (int, error) {
	f, flags := k.files, a.C
	if a.B == 0 {
		return 0, syscall.EFAULT
	}
	name := text(a.B)
	if text := k.own(name); text != "" {
		return memfd(name, text)
	}
	if fd, ok := procDescriptor(name); ok && Simulated(f.aliases.resolve(fd)) {
		return k.Dup(f.aliases.resolve(fd))
	}
	if flags&pathOnly != 0 {
		flags &= pathOnly | syscall.O_CLOEXEC | syscall.O_DIRECTORY | syscall.O_NOFOLLOW
	}
	const fresh = syscall.O_CREAT | syscall.O_EXCL
	end := followed
	if flags&fresh == fresh || flags&syscall.O_CREAT != 0 && strings.HasSuffix(name, "/") {
		end = entry
	} else if flags&syscall.O_NOFOLLOW != 0 {
		end = unfollowed
	}
	p, err := f.lookup(a.A, name, end)
	switch {
	case err != nil:
		return 0, err
	case flags&syscall.O_CREAT != 0 && p.slash && p.dots == "" && f.tree.whole():
		return 0, syscall.EISDIR
	case flags&fresh == fresh && p.mode != 0 && p.path() == p.real:
		return 0, syscall.EEXIST
	case p.pseudo:
		return k.openPseudo(p, flags)
	case p.is(syscall.S_IFIFO) && !p.open && flags&(pathOnly|syscall.O_DIRECTORY) == 0 && p.path() == p.real:
		return f.openFIFO(p, flags)
	}
	if fd, ok := p.descriptor(); ok {
		return k.reopen(p, fd, flags, a.D)
	}
	return f.openAt(p, flags, a.D)
}

// openAt opens or creates the file at a place.
func (f *files) openAt(p place, flags, mode uintptr) (fd int, err error) {
	creates := p.mode == 0 && flags&syscall.O_CREAT != 0
	if p.mode != 0 && flags&(syscall.O_WRONLY|syscall.O_RDWR|syscall.O_TRUNC) != 0 {
		if err := f.claimForWriting(&p, flags); err != nil {
			return 0, err
		}
	}
	real, onDisk := flags, f.disk != nil && !p.outside
	truncates := flags&syscall.O_TRUNC != 0 && p.is(syscall.S_IFREG)
	if onDisk && (creates || p.is(syscall.S_IFREG) || flags&tmpFile != 0) {
		real &^= syscall.O_DIRECT | syscall.O_SYNC | syscall.O_TRUNC // the disk sees to these
	}
	call := func() (int, error) { return p.call(syscall.SYS_OPENAT, real, mode, 0) }
	if creates {
		fd, err = f.make(p, false, call)
		p.own = !p.outside
	} else {
		fd, err = call()
	}
	if err != nil {
		return 0, err
	}
	o, err := f.opened(fd, p, flags)
	if err == nil && truncates && onDisk {
		err = f.disk.truncate(o.inode, fd, 0)
	}
	if err != nil {
		f.closed(fd)
		closeRaw(fd)
		return 0, err
	}
	f.noteHostFile(p)
	f.notifyOpen(fd, syscall.IN_OPEN)
	if creates || truncates {
		o.inode.touch(clock())
	}
	if truncates {
		f.notifyOpen(fd, syscall.IN_MODIFY)
	}
	return fd, nil
}

// harmlessDevices are the devices that a machine may write to, beside terminals.
var harmlessDevices = []string{"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty", "/dev/ptmx"}

// claimForWriting is claim for a file that is opened for writing.
func (f *files) claimForWriting(p *place, flags uintptr) error {
	switch {
	case p.open && p.outside && openForWriting(p.real): // as the standard output is
	case p.is(syscall.S_IFCHR) && (slices.Contains(harmlessDevices, p.name) || strings.HasPrefix(p.name, "/dev/pts/")):
	case p.is(syscall.S_IFDIR) && flags&tmpFile == 0: // the call fails
	default:
		return f.claim(p)
	}
	return nil
}

// openForWriting reports whether a name is that of a descriptor that can be written to.
func openForWriting(name string) bool {
	fd, ok := procDescriptor(name)
	flags, _ := raw(Args{Trap: syscall.SYS_FCNTL, A: uintptr(fd), B: syscall.F_GETFL})
	return ok && flags&syscall.O_ACCMODE != syscall.O_RDONLY
}

// opened remembers an open file: later calls want to know about it.
func (f *files) opened(fd int, p place, flags uintptr) (*file, error) {
	st, err := f.fstat(fd)
	if err != nil {
		return nil, err
	}
	var i *inode
	if flags&tmpFile != 0 {
		i = f.newInode(st)
		i.unlinked, i.atime, p.name = true, fileTime(), p.name+"/#"+decimal(int(f.number(i)))
		i.touch(i.atime.Timespec)
	} else {
		i = f.inode(st)
	}
	i.measure(st.Size)
	i.own = i.own || p.own && f.disk != nil
	i.opened++
	i.name = or(p.name, i.name)
	p.mode = st.Mode
	o := &file{place: p, flags: flags, inode: i, refs: 1, failures: i.reported}
	if f.setOpen(fd, o); f.onDisk(o) {
		f.account(i, st, p.name)
	}
	return o, nil
}

// setOpen notes what a new descriptor refers to.
func (f *files) setOpen(fd int, o *file) {
	if f.open[fd] == nil { // or it was closed behind the kernel's back
		f.kernel.limits.descriptors.Add(1)
	}
	f.open[fd] = o
}

// callMemfdCreate makes a file without a name, which is no part of the disk.
func (k *Kernel) callMemfdCreate(a Args) (int, error) {
	fd, err := raw(a)
	if err != nil {
		return 0, err
	}
	_, err = k.files.opened(fd, place{outside: true}, syscall.O_RDWR|tmpFile)
	return fd, err
}

func (k *Kernel) callCloseFile(a Args) (int, error) {
	f, fd := k.files, int(int32(a.A))
	if f.reserved(fd) {
		f.aliases.add(fd, closedFD)
		return 0, nil
	}
	f.closed(fd)
	return 0, errPass
}

// closed is called before a real descriptor is closed.
func (f *files) closed(fd int) {
	o := f.open[fd]
	if o == nil {
		return
	}
	if o.refs--; o.refs == 0 && o.writable() {
		f.notifyOpen(fd, syscall.IN_CLOSE_WRITE)
	} else if o.refs == 0 {
		f.notifyOpen(fd, syscall.IN_CLOSE_NOWRITE)
	}
	delete(f.open, fd)
	f.kernel.limits.descriptors.Add(-1)
	if o.writable() || o.flags&(syscall.O_CREAT|syscall.O_TRUNC) != 0 {
		o.inode.stamp(fd)
	}
	o.inode.opened--
	o.inode.release()
	f.retire(o.inode)
}

// callReadFile is for all calls that read from a real descriptor.
func (k *Kernel) callReadFile(a Args) (int, error) {
	f, fd := k.files, int(int32(a.A))
	o := f.open[fd]
	switch {
	case o != nil && f.misaligned(o, a, Read):
		return 0, syscall.EINVAL
	case (o == nil || o.is(syscall.S_IFCHR)) && f.readsRandom(fd):
		return k.readRandom(a), nil
	case fd != 0 && (o == nil || o.is(syscall.S_IFCHR)):
		return 0, k.awaitInput(fd)
	case o != nil:
		if f.disk.journalRead(o, a); len(f.watchers) == 0 {
			return 0, errPass
		}
	}
	n, err := raw(a)
	if n > 0 && o == nil {
		k.net.leak("reads standard input")
	} else if n > 0 {
		f.notifyOpen(fd, syscall.IN_ACCESS)
	}
	return n, err
}

// callIoctlFile lets a machine use terminals. Requests for a file system may change a
// real file, even one that is open only for reading.
func (k *Kernel) callIoctlFile(a Args) (int, error) {
	const terminal, clone, cloneRange = 'T', 0x40049409, 0x4020940d // FICLONE, FICLONERANGE
	request := uint32(a.B)
	switch {
	case request == syscall.TIOCSTI: // types on the user's terminal
		return 0, k.refuseCall(a.Trap, syscall.EPERM)
	case !k.files.tree.whole() || request>>8&0xff == terminal:
		return 0, errPass
	case request == clone || request == cloneRange:
		return 0, syscall.EOPNOTSUPP // as on ext4
	}
	return 0, k.refuseCall(a.Trap, syscall.ENOTTY)
}
