//go:build go1.27

package fork

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// A tree describes the files of a directory, so that it can be copied many times.
type tree struct {
	entries []entry        // each directory precedes its contents; the first is the root
	first   map[uint64]int // entry of each inode
	bytes   int64
}

// An entry is a name of a file of any kind.
type entry struct {
	name       string // begins with a slash, but for the root
	stat       syscall.Stat_t
	target     string // of a symbolic link
	extents    []span // that have data
	attributes []attribute
	copy       uint64 // the inode of its latest copy

	// A file that has been removed is reached through a descriptor of a machine. Its copy has a
	// name until the forks have opened it.
	removed     bool
	machine, fd int
}

type span struct{ from, to int64 }

func (e *entry) is(kind uint32) bool { return e.stat.Mode&syscall.S_IFMT == kind }
func (e *entry) mode() uint32        { return e.stat.Mode & 0o7777 }

// workingMode lets the owner fill and open a copy, whatever the program has made of its mode.
func (e *entry) workingMode() uint32 {
	if e.is(syscall.S_IFDIR) {
		return e.mode() | 0o700
	}
	return e.mode() | 0o600
}

func pathError(op, name string, err error) error {
	if err == nil {
		return nil
	}
	return &fs.PathError{Op: op, Path: name, Err: err}
}

// walk adds the file root+name, and all below it.
func (t *tree) walk(root, name string) error {
	e, real := entry{name: name}, root+name
	if err := syscall.Lstat(real, &e.stat); err != nil {
		return pathError("lstat", real, err)
	}
	if err := t.add(e, real); err != nil || !e.is(syscall.S_IFDIR) {
		return err
	}
	names, err := list(real)
	for i := 0; i < len(names) && err == nil; i++ {
		err = t.walk(root, name+"/"+names[i])
	}
	return err
}

// add adds an entry whose contents are at real.
func (t *tree) add(e entry, real string) (err error) {
	if len(t.entries) == abi.MaxCopies {
		return fmt.Errorf("the machines have more than %d files", abi.MaxCopies)
	}
	if _, linked := t.first[e.stat.Ino]; !linked {
		t.first[e.stat.Ino] = len(t.entries)
		err = t.read(&e, real)
	}
	t.entries = append(t.entries, e)
	return err
}

// read notes what a copy of a file needs beside its status.
func (t *tree) read(e *entry, real string) (err error) {
	if e.is(syscall.S_IFLNK) {
		e.target, err = os.Readlink(real)
		return err
	}
	e.attributes, err = attributes(real)
	for _, a := range e.attributes {
		t.bytes += int64(len(a.value))
	}
	if err == nil && e.is(syscall.S_IFREG) && e.stat.Size > 0 {
		e.extents, err = extents(real, e.stat.Size)
		t.bytes += e.stat.Blocks * 512
	}
	return err
}

// open is without the system calls that package os makes for its poller.
func open(name string, flags int, mode uint32) (int, error) {
	for {
		fd, err := syscall.Open(name, flags|syscall.O_CLOEXEC, mode)
		if err != syscall.EINTR {
			return fd, pathError("open", name, err)
		}
	}
}

// list returns the names in a directory, in no order.
func list(dir string) (names []string, err error) {
	fd, err := open(dir, syscall.O_RDONLY|syscall.O_DIRECTORY, 0)
	if err != nil {
		return nil, err
	}
	defer syscall.Close(fd)
	var buffer [4096]byte
	for {
		n, err := syscall.ReadDirent(fd, buffer[:])
		if err != nil || n == 0 {
			return names, pathError("getdents", dir, err)
		}
		_, _, names = syscall.ParseDirent(buffer[:n], -1, names)
	}
}

// extents returns the parts of a file that have data. A copy keeps the holes between them,
// which the simulated disk can see.
func extents(name string, size int64) (all []span, err error) {
	fd, err := open(name, syscall.O_RDONLY, 0)
	if err != nil {
		return nil, err
	}
	defer syscall.Close(fd)
	const seekData, seekHole = 3, 4
	for s := (span{}); s.to < size; all = append(all, s) {
		if s.from, err = syscall.Seek(fd, s.to, seekData); err == syscall.ENXIO {
			break
		} else if err == nil {
			s.to, err = syscall.Seek(fd, s.from, seekHole)
		}
		if err != nil {
			return nil, pathError("lseek", name, err)
		}
	}
	return all, nil
}

// within returns the parts of some spans that lie in others.
func within(spans, others []span) (parts []span) {
	for _, s := range spans {
		for _, part := range others {
			part.from = max(part.from, s.from)
			part.to = min(part.to, s.to)
			if part.from < part.to {
				parts = append(parts, part)
			}
		}
	}
	return parts
}

// copyTo makes the directory root. Source says where the contents of an entry are.
func (t *tree) copyTo(root string, source func(*entry) string) error {
	for i := range t.entries {
		e := &t.entries[i]
		var err error
		if first := t.first[e.stat.Ino]; first != i {
			err = os.Link(root+t.entries[first].name, root+e.name)
		} else if err = e.create(root+e.name, source); err == nil {
			err = e.own(root + e.name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *entry) create(name string, source func(*entry) string) error {
	switch e.stat.Mode & syscall.S_IFMT {
	case syscall.S_IFDIR:
		return pathError("mkdir", name, syscall.Mkdir(name, e.workingMode()))
	case syscall.S_IFLNK:
		return os.Symlink(e.target, name)
	case syscall.S_IFREG:
		fd, err := open(name, syscall.O_WRONLY|syscall.O_CREAT|syscall.O_EXCL, e.workingMode())
		if err != nil {
			return err
		}
		defer syscall.Close(fd)
		return pathError("copy to", name, e.fill(fd, source))
	}
	return pathError("mknod", name, syscall.Mknod(name, e.stat.Mode|e.workingMode(), int(e.stat.Rdev)))
}

var errShrunk = errors.New("the original has shrunk")

// fill copies the contents of a regular file, inside the kernel.
func (e *entry) fill(to int, source func(*entry) string) error {
	if n := len(e.extents); e.stat.Size > 0 && (n == 0 || e.extents[n-1].to < e.stat.Size) {
		if err := syscall.Ftruncate(to, e.stat.Size); err != nil {
			return err
		}
	}
	if len(e.extents) == 0 {
		return nil
	}
	from, err := open(source(e), syscall.O_RDONLY, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(from)
	for _, s := range e.extents {
		if s.from > 0 {
			if _, err := syscall.Seek(to, s.from, 0); err != nil {
				return err
			}
		}
		for s.from < s.to {
			if n, err := syscall.Sendfile(to, from, &s.from, int(s.to-s.from)); err != nil && err != syscall.EINTR {
				return err
			} else if n == 0 {
				return errShrunk
			}
		}
	}
	return nil
}

// own notes the inode of a new copy, and gives it the owner and the bits that the umask has cleared.
func (e *entry) own(name string) error {
	var st syscall.Stat_t
	if err := syscall.Lstat(name, &st); err != nil {
		return pathError("lstat", name, err)
	}
	e.copy = st.Ino
	chown := st.Uid != e.stat.Uid || st.Gid != e.stat.Gid
	if chown {
		if err := os.Lchown(name, int(e.stat.Uid), int(e.stat.Gid)); err != nil {
			return err
		}
	}
	if e.is(syscall.S_IFLNK) || !chown && st.Mode&0o7777 == e.workingMode() {
		return nil
	}
	return pathError("chmod", name, syscall.Chmod(name, e.workingMode()))
}

// seal finishes the copy at root, after the forks have opened their files.
func (t *tree) seal(root string) error {
	for i := len(t.entries) - 1; i >= 0; i-- {
		e := &t.entries[i]
		name := root + e.name
		err := pathError("utimensat", name, e.stamp(name))
		if err == nil {
			err = setAttributes(name, e.attributes) // only now: new entries would inherit a default ACL
		}
		if err == nil && e.mode() != e.workingMode() {
			err = pathError("chmod", name, syscall.Chmod(name, e.mode()))
		}
		if err == nil && e.removed {
			err = os.Remove(name)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// stamp gives a copy the times of the original. The simulated kernel takes a whole microsecond
// that differs from the ctime for its own stamp, and the ctime of a copy always differs.
func (e *entry) stamp(name string) error {
	times := [2]syscall.Timespec{e.stat.Atim, e.stat.Mtim}
	if e.stat.Mtim == e.stat.Ctim {
		times[1].Nsec |= 1
	}
	p, err := syscall.BytePtrFromString(name)
	if err != nil {
		return err
	}
	const cwd, noFollow = ^uintptr(99), 0x100
	_, _, errno := syscall.Syscall6(syscall.SYS_UTIMENSAT, cwd, uintptr(unsafe.Pointer(p)), uintptr(unsafe.Pointer(&times)), noFollow, 0, 0)
	if errno != 0 {
		return errno
	}
	return nil
}
