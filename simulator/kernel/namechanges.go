//go:build linux

package kernel

import (
	"strings"
	"syscall"
	"unsafe"
)

// Calls that change names: what they do may be undone by a power cut.

// callMake makes a folder, or a pipe with a name.
func (k *Kernel) callMake(a Args) (int, error) {
	p, err := k.files.at(a.A, a.B, false)
	if err != nil {
		return 0, err
	}
	return k.files.make(p, func() (int, error) { return k.files.call(a, p) })
}

// make makes a new file by a call.
func (f *files) make(p place, call func() (int, error)) (int, error) {
	if p.mode == 0 {
		if err := f.tree.claim(&p); err != nil {
			return 0, err
		}
		if err := f.disk.room(p); err != nil {
			return 0, err
		}
	}
	n, err := call()
	if err == nil {
		f.disk.renamed(p, change{undo: func() { removeAll(p.real) }})
	}
	return n, err
}

// callSymlinkat has the new name last.
func (k *Kernel) callSymlinkat(a Args) (int, error) {
	f := k.files
	p, err := f.at(a.B, a.C, false)
	if err != nil {
		return 0, err
	}
	target := text(a.A)
	if !f.tree.whole() {
		target = f.tree.translate(target) // for who follows it without us
	}
	return f.make(p, func() (int, error) { return symlink(target, a.B, or(p.real, text(a.C))) })
}

func (k *Kernel) callLinkat(a Args) (int, error) {
	const follow = 0x400 // AT_SYMLINK_FOLLOW
	f := k.files
	from, err := f.at(a.A, a.B, a.E&follow != 0)
	if err != nil {
		return 0, err
	}
	to, err := f.at(a.C, a.D, false)
	if err != nil {
		return 0, err
	}
	if from.mode != 0 {
		if err := f.tree.claim(&from); err != nil {
			return 0, err
		}
	}
	return f.make(to, func() (int, error) { return rawTwo(a, or(from.real, text(a.B)), or(to.real, text(a.D))) })
}

func or(s, other string) string {
	if s == "" {
		return other
	}
	return s
}

func (k *Kernel) callUnlinkat(a Args) (int, error) {
	f, t := k.files, k.files.tree
	p, err := f.at(a.A, a.B, false)
	if err != nil {
		return 0, err
	}
	f.forget(a.A, or(p.real, text(a.B)))
	hides := t.whole() && t.behind(p) != 0
	if hides {
		if err := f.replaceable(p, a.C&removeDir != 0); err != nil {
			return 0, err
		}
	}
	delete(t.folders, p.name)
	back, last := f.disk.save(p)
	if p.own || !hides {
		if _, err := f.call(a, p); err != nil {
			last()
			return 0, err
		}
	}
	if hides {
		if err := t.hide(p.name, true); err != nil {
			return 0, err
		}
	}
	f.disk.renamed(p, change{last: last, undo: func() {
		back()
		if hides {
			t.hide(p.name, false)
		}
	}})
	return 0, nil
}

// replaceable reports what forbids to remove a file, or to put another in its
// place. The real call does not know of files that are behind those of the machine.
func (f *files) replaceable(p place, byDir bool) error {
	switch isDir := p.is(syscall.S_IFDIR); {
	case isDir && !byDir:
		return syscall.EISDIR
	case !isDir && byDir:
		return syscall.ENOTDIR
	case !isDir:
		return nil
	}
	fd, err := open(p.real, syscall.O_DIRECTORY, 0)
	if err != nil {
		return err
	}
	defer closeRaw(fd)
	l, err := f.list(fd, p)
	if err == nil && len(l.entries) > 2 {
		err = syscall.ENOTEMPTY
	}
	return err
}

func (k *Kernel) callRenameat(a Args) (int, error) {
	f, t := k.files, k.files.tree
	from, err := f.at(a.A, a.B, false)
	if err != nil {
		return 0, err
	}
	to, err := f.at(a.C, a.D, false)
	if err != nil {
		return 0, err
	}
	f.forget(a.C, or(to.real, text(a.D)))
	if !t.whole() {
		if err := t.claim(&to); err != nil {
			return 0, err
		}
	}
	if !t.whole() || from.outside && to.outside || from.mode == 0 {
		n, err := rawTwo(a, or(from.real, text(a.B)), or(to.real, text(a.D)))
		if err == nil {
			f.moved(from, to)
		}
		return n, err
	}
	return 0, f.rename(from, to, a.E)
}

// rename is that of a machine with a folder of its own.
func (f *files) rename(from, to place, flags uintptr) error {
	const noReplace = 1
	t := f.tree
	wasBehind, isBehind := t.behind(from) != 0, t.behind(to) != 0
	switch {
	case from.outside || to.outside || from.is(syscall.S_IFDIR) && wasBehind:
		return syscall.EXDEV // as for a folder of a read-only layer
	case flags&^noReplace != 0:
		return syscall.EINVAL
	case flags != 0 && to.mode != 0:
		return syscall.EEXIST
	case strings.HasPrefix(from.name, to.name+"/"):
		return syscall.ENOTEMPTY
	case isBehind:
		if err := f.replaceable(to, from.is(syscall.S_IFDIR)); err != nil {
			return err
		}
	}
	if err := t.claim(&from); err != nil {
		return err
	}
	if !to.own {
		to.mode, to.real = 0, t.place(to.name)
		if err := t.claim(&to); err != nil {
			return err
		}
	}
	back, last := f.disk.save(to)
	if err := rename(from.real, to.real); err != nil {
		last()
		return err
	}
	f.moved(from, to)
	if from.is(syscall.S_IFDIR) {
		clear(t.folders)
	}
	hide := func(hidden bool) error {
		var err1, err2 error
		if wasBehind {
			err1 = t.hide(from.name, hidden)
		}
		if isBehind {
			err2 = t.hide(to.name, hidden)
		}
		if err1 == nil {
			err1 = err2
		}
		return err1
	}
	f.disk.renamed(to, change{from: from.name, last: last, undo: func() {
		rename(to.real, from.real)
		back()
		hide(false)
	}})
	return hide(true)
}

// moved tells open folders that they have another name.
func (f *files) moved(from, to place) {
	if from.name == "" {
		return
	}
	for _, o := range f.open {
		if o.name == from.name || strings.HasPrefix(o.name, from.name+"/") {
			o.name = to.name + o.name[len(from.name):]
		}
	}
}

// forget is called before a name goes: the real number of an inode without names
// is given to another file, at a moment that nobody knows.
func (f *files) forget(dir uintptr, name string) {
	p := cstring(name)
	a := Args{Trap: sysFstatat, A: dir, B: address(&p[0]), C: uintptr(unsafe.Pointer(&f.stat)), D: atSymlinkNofollow}
	if _, err := raw(a); err == nil && (f.stat.Nlink == 1 || f.stat.Mode&syscall.S_IFMT == syscall.S_IFDIR) {
		f.inodes.remove(identity{uint64(f.stat.Dev), f.stat.Ino})
	}
}
