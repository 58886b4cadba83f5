//go:build linux

package kernel

import (
	"path"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// Calls that change names: what they do may be undone by a power cut.

// callMkdirat makes a directory.
func (k *Kernel) callMkdirat(a Args) (int, error) {
	p, err := k.files.named(a.A, a.B, entry)
	if err != nil {
		return 0, err
	}
	return k.files.make(p, a.Trap == syscall.SYS_MKDIRAT, func() (int, error) { return p.call(a.Trap, a.C, a.D, 0) })
}

// callMknodat makes a file of any kind. A device would give a machine a way out.
func (k *Kernel) callMknodat(a Args) (int, error) {
	if kind := a.C & syscall.S_IFMT; (kind == syscall.S_IFBLK || kind == syscall.S_IFCHR) && k.files.tree.whole() {
		return 0, syscall.EPERM
	}
	return k.callMkdirat(a)
}

// make makes a new name by a call.
func (f *files) make(p place, directory bool, call func() (int, error)) (int, error) {
	if p.mode != 0 && (p.dots == "" || p.is(syscall.S_IFDIR)) {
		f.changesReal(p) // another process may just have made it
		return 0, syscall.EEXIST
	}
	if err := f.claim(&p); err != nil {
		return 0, err
	}
	if err := f.disk.room(p, directory); err != nil {
		return 0, err
	}
	n, err := call()
	if err != nil {
		return 0, err
	}
	p.own = !p.outside
	if i := f.inodeAt(p); i != nil {
		p.mode = f.stat.Mode
		entry := abi.Entry{Kind: abi.EntryLink, Name: p.name}
		if i.opened == 0 && (f.stat.Nlink == 1 || p.is(syscall.S_IFDIR)) { // or it is a link to an old file
			entry.Kind = abi.EntryCreate
			*i = inode{id: i.id, own: i.own, atime: fileTime()}
			i.touch(i.atime.Timespec)
			i.stampAt(p)
		}
		if p.own {
			f.disk.journal(i, &entry)
		}
	}
	f.entryChanged(p, syscall.IN_CREATE, 0)
	f.disk.renamed(p, change{kind: created})
	return n, nil
}

// entryChanged tells the directory of a place that this entry has come or gone.
func (f *files) entryChanged(p place, event, cookie uint32) {
	if dir := f.touchParent(p); dir != nil {
		f.post(dir, event|directoryBit(p.mode), cookie, path.Base(p.real))
	}
}

// touchParent gives the directory of a place a new mtime, and returns its inode, or nil.
func (f *files) touchParent(p place) *inode {
	d, _ := f.tree.cache.directory(p.name)
	cached := d != nil
	if !cached {
		in, err := f.parent(p)
		if err != nil {
			return nil
		}
		d = &dentry{place: in}
	}
	if d.inode == nil {
		if d.inode = f.inodeAt(d.place); d.inode == nil {
			return nil
		}
	}
	d.inode.touch(fileTime().Timespec)
	if d.unstamped = cached; !cached {
		d.inode.stampAt(d.place)
	}
	return d.inode
}

// callSymlinkat has the new name last.
func (k *Kernel) callSymlinkat(a Args) (int, error) {
	f := k.files
	if a.A == 0 {
		return 0, syscall.EFAULT
	}
	p, err := f.named(a.B, a.C, entry)
	if err != nil {
		return 0, err
	}
	target := text(a.A)
	if !f.tree.whole() && strings.HasPrefix(target, f.tree.top+"/") {
		target = f.tree.translate(target) // for who follows it without us
	}
	return f.make(p, false, func() (int, error) { return symlink(target, p.dir, p.path()) })
}

func (k *Kernel) callLinkat(a Args) (int, error) {
	f, flags := k.files, a.E&atEmptyPath
	if uint32(a.E)&^(atSymlinkFollow|atEmptyPath) != 0 {
		return 0, syscall.EINVAL
	}
	if a.E&atSymlinkFollow == 0 {
		flags |= atSymlinkNofollow
	}
	from, err := f.claimAt(a.A, a.B, flags)
	if err != nil {
		return 0, err
	}
	if _, err := from.call(sysFstatat, f.statAddress(), from.flags(atSymlinkNofollow), 0); err != nil {
		return 0, err
	}
	to, err := f.named(a.C, a.D, entry)
	if err != nil {
		return 0, err
	}
	return f.make(to, false, func() (int, error) {
		if f.tree.whole() && f.crosses(from, to) {
			return 0, syscall.EXDEV
		}
		if i := f.inodeAt(from); i != nil && i.unlinked && i.saved > 0 {
			return 0, syscall.ENOENT // only the disk has a name for it
		}
		a.A, a.C, a.E = from.dir, to.dir, 0
		if from.open {
			a.E = atSymlinkFollow
		}
		if _, err := rawTwo(a, from.path(), to.path()); err != nil {
			return 0, err
		}
		if i := f.statusChanged(from); i != nil {
			i.unlinked = false
			f.post(i, syscall.IN_ATTRIB, 0, "")
		}
		return 0, nil
	})
}

func or(s, other string) string {
	if s == "" {
		return other
	}
	return s
}

func (k *Kernel) callUnlinkat(a Args) (int, error) {
	f, t, dir := k.files, k.files.tree, a.C&removeDir != 0
	if uint32(a.C)&^removeDir != 0 {
		return 0, syscall.EINVAL
	}
	p, err := f.named(a.A, a.B, entry)
	switch {
	case err != nil:
		return 0, err
	case p.dots == ".." && dir && p.is(syscall.S_IFDIR):
		return 0, syscall.ENOTEMPTY
	case p.dots != "" || p.mode == 0 || p.slash && !p.is(syscall.S_IFDIR): // the call fails
		return p.call(a.Trap, a.C, 0, 0)
	}
	if dir && f.isMountPoint(p) {
		return 0, syscall.EBUSY
	}
	hides := t.whole() && t.behind(p) != 0
	if hides {
		if err := f.replaceable(p, dir); err != nil {
			return 0, err
		}
	}
	v, err := f.doom(&p)
	if err != nil {
		return 0, err
	}
	t.cache.drop(p)
	c := change{kind: unlinked, replaced: f.disk.save(p, v.inode)}
	if p.own || !hides {
		if _, err := p.call(a.Trap, a.C, 0, 0); err != nil {
			c.replaced.discard()
			return 0, err
		}
	}
	if hides {
		c.hidden = []string{p.name}
		if err := t.hide(p.name, true); err != nil {
			return 0, err
		}
	}
	if !dir {
		f.post(v.inode, syscall.IN_ATTRIB, 0, "")
	}
	f.unlinked(v)
	f.entryChanged(p, syscall.IN_DELETE, 0)
	f.disk.renamed(p, c)
	return 0, nil
}

// A victim is a file that is about to lose a name.
type victim struct {
	inode *inode // nil if there is no file
	last  bool   // it has no other
}

// doom is called before the name at a place is removed or replaced.
func (f *files) doom(p *place) (v victim, err error) {
	if v.inode = f.inodeAt(*p); v.inode != nil {
		v.last = p.is(syscall.S_IFDIR) || int(f.stat.Nlink)-v.inode.saved == 1
	}
	switch {
	case !f.tree.whole():
		f.changesReal(*p)
	case p.name == "":
		err = syscall.EBUSY
	case p.own || p.outside || v.inode != nil && v.inode.opened > 0: // later there is no name to copy it by
		err = f.claim(p)
	default:
		err = f.claim(&place{name: p.name}) // its directory
	}
	return v, err
}

// unlinked is called after that.
func (f *files) unlinked(v victim) {
	if v.inode != nil {
		v.inode.ctime, v.inode.unlinked = fileTime(), v.last
		f.retire(v.inode)
	}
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
