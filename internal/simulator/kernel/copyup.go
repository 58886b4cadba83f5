//go:build linux

package kernel

import (
	"bytes"
	"maps"
	"path"
	"runtime"
	"slices"
	"syscall"
)

// claim is called before a file is made or changed. A machine gets a copy of a real
// file, and of the directories that lead there. What it cannot copy it cannot change.
func (f *files) claim(p *place) error {
	t := f.tree
	switch {
	case p.own:
		return nil
	case p.readOnly && t.whole():
		return syscall.EROFS
	case p.outside:
		f.changesReal(*p)
		return nil
	case !t.whole():
		t.used = true
		return ignore(syscall.EEXIST, mkdir(t.own, 0o700))
	}
	in, err := f.walk(path.Dir(p.name), entry)
	if err == nil {
		err = f.claim(&in)
	}
	if err != nil || p.mode == 0 {
		return err
	}
	if t.above(p.name) {
		p.own, p.real = true, t.place(p.name)
		return mkdir(p.real, 0o755)
	}
	return f.copyUp(p)
}

// claimOpen is claim for an open file, whose descriptors then refer to the copy.
func (f *files) claimOpen(fd int) error {
	p, err := f.descriptor(fd)
	if err != nil || !f.tree.whole() {
		return err
	}
	return f.claim(&p)
}

// copyUp makes a real file the machine's own. For the program it stays the same file.
func (f *files) copyUp(p *place) error {
	original, copied := f.tree.host(p.name), place{real: f.tree.place(p.name)}
	st, err := f.lstat(place{real: original})
	if err != nil {
		return err
	}
	i := f.inode(st)
	mtime, links := i.mtime.or(f.foundTime(st, false)), st.Nlink
	if err := clone(original, copied.real, st.Mode); err != nil {
		return err
	}
	if st, err = f.lstat(copied); err != nil {
		return err
	}
	if !p.is(syscall.S_IFDIR) && links > 1 { // its other names go on as another file
		f.inodes.remove(i.id)
	}
	i.id, i.mtime, i.own = identify(st), exactly(mtime), true
	f.inodes.put(i.id, i)
	i.stampAt(copied)
	if in := f.inodeAt(place{real: path.Dir(copied.real)}); in != nil {
		in.stampAt(place{real: path.Dir(copied.real)}) // for the program it has not changed
	}
	if p.own = true; !p.open {
		p.real = copied.real
	}
	return f.reopen(i, p.name, copied.real)
}

// clone copies a file, or a directory without its entries.
func clone(from, to string, mode uint32) (err error) {
	switch mode & syscall.S_IFMT {
	case syscall.S_IFLNK:
		_, err = symlink(readlink(from), atCWD, to)
		return err
	case syscall.S_IFDIR:
		mode |= 0o700
		err = mkdir(to, 0o700)
	case syscall.S_IFREG:
		err = copyFile(from, to, 0o600)
	case syscall.S_IFIFO, syscall.S_IFSOCK:
		_, err = rawPath(syscall.SYS_MKNODAT, to, uintptr(mode), 0, 0)
	default: // a device
		return syscall.EROFS
	}
	if err != nil {
		return err
	}
	copyXattrs(from, to)
	_, err = rawPath(syscall.SYS_FCHMODAT, to, uintptr(mode&0o7777), 0, 0)
	return err
}

// copyXattrs copies the user's extended attributes, as far as the file system has them. Others, such as
// the labels of SELinux, depend on the host, and take no memory.
func copyXattrs(from, to string) {
	const usual, most = 512, 64 << 10 // bytes of the list, and of the list or a value
	list := make([]byte, usual)
	size, err := rawName(syscall.SYS_LLISTXATTR, from, Args{B: address(&list[0]), C: usual})
	if err == syscall.ERANGE {
		list = make([]byte, most)
		size, _ = rawName(syscall.SYS_LLISTXATTR, from, Args{B: address(&list[0]), C: most})
	}
	for rest := list[:size]; len(rest) > 0; rest = rest[bytes.IndexByte(rest, 0)+1:] {
		if !bytes.HasPrefix(rest, []byte("user.")) {
			continue
		}
		value := make([]byte, most)
		a := Args{B: address(&rest[0]), C: address(&value[0]), D: most}
		if n, err := rawName(syscall.SYS_LGETXATTR, from, a); err == nil {
			a.D = uintptr(n)
			rawName(syscall.SYS_LSETXATTR, to, a)
		}
		runtime.KeepAlive(value)
	}
	runtime.KeepAlive(list)
}

// reopen turns the descriptors of a real file to its copy.
func (f *files) reopen(i *inode, name, real string) error {
	if i.opened == 0 {
		return nil
	}
	fds := slices.Sorted(maps.Keys(f.open))
	for _, fd := range fds {
		o := f.open[fd]
		if o.inode != i || o.own || o.name != name {
			continue
		}
		copied, err := open(real, o.flags&^(syscall.O_CREAT|syscall.O_EXCL|syscall.O_TRUNC|syscall.O_DIRECT|syscall.O_SYNC), 0)
		if err != nil {
			return err
		}
		if offset, err := seek(fd, 0, seekCurrent); err == nil && o.is(syscall.S_IFREG) {
			seek(copied, offset, seekStart)
		}
		for _, dup := range fds {
			if f.open[dup] == o && err == nil {
				err = replaceDescriptor(dup, copied)
			}
		}
		closeRaw(copied)
		if err != nil {
			return err
		}
		o.real, o.own = real, true
	}
	return nil
}

// replaceDescriptor makes fd refer to what another descriptor does.
func replaceDescriptor(fd, other int) error {
	closeOnExec, err := raw(Args{Trap: syscall.SYS_FCNTL, A: uintptr(fd), B: syscall.F_GETFD})
	if err == nil {
		_, err = raw(Args{Trap: syscall.SYS_DUP3, A: uintptr(other), B: uintptr(fd), C: uintptr(closeOnExec&1) * syscall.O_CLOEXEC})
	}
	return err
}
