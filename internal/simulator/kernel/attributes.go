//go:build linux

package kernel

import (
	"slices"
	"strings"
	"syscall"
)

// Calls that change the mode, the owner or the extended attributes of a file. These
// changes are durable at once.

// claimAt is at for a call that changes the file.
func (f *files) claimAt(dir, name, flags uintptr) (place, error) {
	p, err := f.at(dir, name, flags)
	if err == nil && p.mode != 0 {
		err = f.claim(&p)
	}
	return p, err
}

// changeAttributes changes the file that a directory, a name and AT_ flags lead to.
func (f *files) changeAttributes(dir, name, flags uintptr, call func(place) (int, error)) (int, error) {
	p, err := f.claimAt(dir, name, flags)
	if err == nil {
		_, err = call(p)
	}
	if err != nil {
		return 0, err
	}
	f.statusChanged(p)
	f.notify(p, syscall.IN_ATTRIB)
	return 0, nil
}

func (k *Kernel) callFchmodat(a Args) (int, error) {
	a.D = 0
	return k.callFchmodat2(a)
}

// callFchmodat2 does without the real one, which is new in Linux.
func (k *Kernel) callFchmodat2(a Args) (int, error) {
	if uint32(a.D)&^(atSymlinkNofollow|atEmptyPath) != 0 {
		return 0, syscall.EINVAL
	}
	return k.files.changeAttributes(a.A, a.B, a.D, func(p place) (int, error) {
		if p.is(syscall.S_IFLNK) {
			return 0, syscall.EOPNOTSUPP
		}
		return p.call(syscall.SYS_FCHMODAT, a.C, 0, 0)
	})
}

func (k *Kernel) callFchownat(a Args) (int, error) {
	if err := k.files.tree.realOwner(&a.C, &a.D); err != nil {
		return 0, err
	}
	return k.files.changeAttributes(a.A, a.B, a.E, func(p place) (int, error) { return p.call(a.Trap, a.C, a.D, p.flags(a.E)) })
}

// callChangeOpen is for such calls that begin with a descriptor.
func (k *Kernel) callChangeOpen(a Args) (int, error) {
	if int32(a.A) < 0 {
		return 0, syscall.EBADF
	}
	return k.files.changeAttributes(a.A, 0, atEmptyPath, func(place) (int, error) { return raw(a) })
}

// changes is the handler of those that begin with a name.
func changes(flags uintptr) handler {
	return func(k *Kernel, a Args) (int, error) {
		return k.files.changeAttributes(atCWD, a.A, flags, func(p place) (int, error) { return rawName(a.Trap, p.absolute(), a) })
	}
}

// listsAttributes is the handler of listxattr, given one for the real call. It sorts the names, whose
// real order depends on the file system and differs in a copy.
func listsAttributes(call handler) handler {
	return func(k *Kernel, a Args) (int, error) {
		n, err := call(k, a)
		if err != nil || a.C == 0 {
			return n, err
		}
		names := strings.SplitAfter(string(memory(a.B, uintptr(n))), "\x00")
		slices.Sort(names)
		return copy(memory(a.B, a.C), strings.Join(names, "")), nil
	}
}

func (k *Kernel) callReal(a Args) (int, error) { return raw(a) }
