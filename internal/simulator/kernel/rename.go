//go:build linux

package kernel

import (
	"strings"
	"syscall"
)

// Flags of renameat2.
const (
	renameNoReplace = 1
	renameExchange  = 2
)

func (k *Kernel) callRenameat(a Args) (int, error) {
	a.E = 0
	return k.callRenameat2(a)
}

func (k *Kernel) callRenameat2(a Args) (int, error) {
	f, flags := k.files, uintptr(uint32(a.E))
	if flags > renameExchange {
		return 0, syscall.EINVAL
	}
	from, err := f.named(a.A, a.B, entry)
	if err != nil {
		return 0, err
	}
	to, err := f.named(a.C, a.D, entry)
	if err != nil {
		return 0, err
	}
	if f.tree.whole() {
		if err := f.renamable(from, to, flags); err != nil {
			return 0, err
		}
	}
	i, other := f.inodeAt(from), f.inodeAt(to)
	switch {
	case i != nil && i == other && f.tree.whole():
		return 0, nil
	case i == nil || i == other: // nothing changes
		return 0, renameAt(from, to, flags)
	case flags == renameExchange:
		return 0, f.exchange(from, to)
	}
	return 0, f.rename(i, from, to, flags)
}

func renameAt(from, to place, flags uintptr) error {
	_, err := rawTwo(Args{Trap: sysRenameat2, A: from.dir, C: to.dir, E: flags}, from.path(), to.path())
	return err
}

// renamable reports what forbids a machine to rename, in the order in which Linux looks.
func (f *files) renamable(from, to place, flags uintptr) error {
	t, isDir, exchanges := f.tree, from.is(syscall.S_IFDIR), flags == renameExchange
	above := func(a, b place) bool { return strings.HasPrefix(b.name, a.name+"/") }
	switch {
	case f.crosses(from, to):
		return syscall.EXDEV
	case from.dots != "" || to.dots != "" && flags != renameNoReplace:
		return syscall.EBUSY
	case from.mode == 0 && to.dots == "" || exchanges && to.mode == 0:
		return syscall.ENOENT
	case flags == renameNoReplace && to.mode != 0:
		return syscall.EEXIST
	case !isDir && (from.slash || to.slash && !exchanges), exchanges && to.slash && !to.is(syscall.S_IFDIR):
		return syscall.ENOTDIR
	case above(from, to) || exchanges && above(to, from):
		return syscall.EINVAL
	case above(to, from):
		return syscall.ENOTEMPTY
	case from.name == to.name:
		return nil
	case f.hasMountPoint(from) || f.hasMountPoint(to):
		return syscall.EBUSY
	case !exchanges && t.behind(to) != 0:
		if err := f.replaceable(to, isDir); err != nil {
			return err
		}
	}
	if isDir && t.behind(from) != 0 || exchanges && to.is(syscall.S_IFDIR) && t.behind(to) != 0 {
		return syscall.EXDEV // as for a directory of a read-only layer
	}
	return nil
}

// rename gives the file i another name.
func (f *files) rename(i *inode, from, to place, flags uintptr) error {
	t := f.tree
	hidden := t.covered(from, to)
	if err := f.claim(&from); err != nil {
		return err
	}
	v, err := f.doom(&to)
	if err == nil && !to.own && !to.outside {
		if t.whole() {
			to.mode, to.real = 0, t.place(to.name)
		}
		err = f.claim(&to)
	}
	if err != nil {
		return err
	}
	t.cache.drop(from, to)
	replaced := f.disk.save(to, v.inode)
	if err := renameAt(from, to, flags); err != nil {
		replaced.discard()
		return err
	}
	for _, o := range f.open {
		o.moved(from, to)
	}
	err = t.hideAll(hidden, true)
	to.own, to.mode = !to.outside, from.mode
	f.moved(from, to, v.inode)
	f.unlinked(v)
	i.name = to.name
	f.disk.renamed(to, change{kind: renamed, from: from.name, realFrom: from.real, moved: i, replaced: replaced, hidden: hidden})
	return err
}

// exchange swaps two names.
func (f *files) exchange(a, b place) error {
	hidden := f.tree.covered(a, b)
	for _, p := range []*place{&a, &b} {
		if err := f.claim(p); err != nil {
			return err
		}
	}
	f.tree.cache.drop(a, b)
	if err := renameAt(a, b, renameExchange); err != nil {
		return err
	}
	for _, o := range f.open {
		if !o.moved(a, b) {
			o.moved(b, a)
		}
	}
	err := f.tree.hideAll(hidden, true)
	newA, newB := a, b
	newA.mode, newB.mode = b.mode, a.mode
	f.moved(a, newB, nil)
	f.moved(b, newA, nil)
	f.disk.renamed(b, change{kind: exchanged, from: a.name, realFrom: a.real, hidden: hidden})
	return err
}

// covered returns the names of those of two places that have a real file behind them.
func (t *tree) covered(a, b place) (names []string) {
	for _, p := range []place{a, b} {
		if t.whole() && t.behind(p) != 0 {
			names = append(names, p.name)
		}
	}
	return names
}

// hideAll hides real files, or shows them again.
func (t *tree) hideAll(names []string, hidden bool) error {
	for _, name := range names {
		if err := t.hide(name, hidden); err != nil {
			return err
		}
	}
	return nil
}

// moved gives an open file its new name, and reports whether it has one.
func (o *file) moved(from, to place) bool {
	rest, ok := strings.CutPrefix(o.name, from.name)
	if !ok || from.name == "" || rest != "" && rest[0] != '/' {
		return false
	}
	o.name = to.name + rest
	o.alone = o.alone || o.own // nothing real is behind what was renamed
	return true
}

// moved notes that a file has got another name, and replaced one if that is not nil.
func (f *files) moved(from, to place, replaced *inode) {
	f.cookie++
	f.entryChanged(from, syscall.IN_MOVED_FROM, f.cookie)
	f.entryChanged(to, syscall.IN_MOVED_TO, f.cookie)
	f.post(replaced, syscall.IN_ATTRIB|directoryBit(from.mode), 0, "")
	f.post(f.statusChanged(to), syscall.IN_MOVE_SELF, 0, "")
}
