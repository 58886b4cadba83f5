//go:build linux

package kernel

import (
	"strings"
	"syscall"
	"unsafe"
)

// at is where a directory and a name lead, as calls get them.
func (f *files) at(dir, name uintptr, follow bool) (place, error) {
	if name == 0 { // the call is about the first argument alone
		return place{outside: true}, nil
	}
	return f.lead(dir, text(name), follow)
}

// lead is where a name leads from a directory.
func (f *files) lead(dir uintptr, s string, follow bool) (place, error) {
	switch {
	case s == "":
		return place{outside: true}, nil
	case s[0] == '/':
	case int32(dir) == -100: // AT_FDCWD
		cwd := f.cwd()
		if cwd == "" {
			return place{outside: true}, nil
		}
		s = cwd + "/" + s
	case f.open[int(int32(dir))] == nil:
		return place{outside: true}, nil
	default:
		s = f.open[int(int32(dir))].name + "/" + s
	}
	const self = "/proc/1000" // PID
	if strings.HasPrefix(s, self) {
		return place{name: s, real: "/proc/self" + s[len(self):], outside: true}, nil
	}
	return f.tree.find(s, follow)
}

// cwd is the working directory as the program knows it.
func (f *files) cwd() string {
	n, err := raw(Args{Trap: syscall.SYS_GETCWD, A: address(&f.dir[0]), B: uintptr(len(f.dir))})
	if err != nil {
		return ""
	}
	return f.tree.seen(string(f.dir[:n-1]))
}

// call makes a call that begins with a directory and a name, for the place where they lead.
func (f *files) call(a Args, p place) (int, error) {
	if p.real == "" {
		return raw(a)
	}
	real := p.real
	if name := text(a.B); name[len(name)-1] == '/' {
		real += "/" // it has to be a folder
	}
	return rawPath(a.Trap, real, a.C, a.D, a.E)
}

// looks is a call that changes nothing. Flags is its argument that may say not to
// follow a link.
func looks(flags func(Args) uintptr) func(*Kernel, Args) (int, error) {
	return func(k *Kernel, a Args) (int, error) {
		p, err := k.files.at(a.A, a.B, flags(a)&atSymlinkNofollow == 0)
		if err != nil {
			return 0, err
		}
		return k.files.call(a, p)
	}
}

// changes is a call that changes what is there, but not its contents.
func changes(flags func(Args) uintptr) func(*Kernel, Args) (int, error) {
	return func(k *Kernel, a Args) (int, error) {
		p, err := k.files.at(a.A, a.B, flags(a)&atSymlinkNofollow == 0)
		if err == nil && p.mode != 0 {
			err = k.files.tree.claim(&p)
		}
		if err != nil {
			return 0, err
		}
		return k.files.call(a, p)
	}
}

func none(Args) uintptr     { return 0 }
func fourth(a Args) uintptr { return a.D }
func fifth(a Args) uintptr  { return a.E }

func (k *Kernel) callFstatat(a Args) (int, error) {
	_, err := looks(fourth)(k, a)
	if err == nil {
		k.files.disguise((*syscall.Stat_t)(pointer(a.C)))
	}
	return 0, err
}

func (k *Kernel) callUtimensat(a Args) (int, error) {
	n, err := changes(fourth)(k, a)
	if err != nil {
		return n, err
	}
	if i := k.files.inodeAt(a); i != nil {
		i.chosen = true
		if a.C == 0 {
			i.changed, i.chosen = clock(), false
		}
	}
	return n, nil
}

// inodeAt is the inode that the first two arguments mean, or nil.
func (f *files) inodeAt(a Args) *inode {
	if a.B == 0 {
		if o := f.open[int(a.A)]; o != nil {
			return o.inode
		}
		return nil
	}
	p, err := f.at(a.A, a.B, a.D&atSymlinkNofollow == 0)
	if err != nil {
		return nil
	}
	a = Args{Trap: sysFstatat, A: a.A, B: a.B, C: uintptr(unsafe.Pointer(&f.stat)), D: a.D & atSymlinkNofollow}
	if _, err := f.call(a, p); err != nil {
		return nil
	}
	return f.inode(&f.stat)
}

func (k *Kernel) callReadlinkat(a Args) (int, error) {
	p, err := k.files.at(a.A, a.B, false)
	if err != nil {
		return 0, err
	}
	n, err := k.files.call(a, p)
	if err != nil {
		return 0, err
	}
	b := memory(a.C, a.D)
	return copy(b, k.files.tree.seen(string(b[:n]))), nil
}

// callPath is for calls that begin with a name.
func (k *Kernel) callPath(a Args) (int, error) {
	p, err := k.files.at(atCWD, a.A, true)
	if err != nil {
		return 0, err
	}
	if p.real == "" {
		return raw(a)
	}
	name := cstring(p.real)
	a.A = address(&name[0])
	return raw(a)
}

func (k *Kernel) callGetcwd(a Args) (int, error) {
	n, err := raw(a)
	if err != nil {
		return 0, err
	}
	b := memory(a.A, a.B)
	return copy(b, k.files.tree.seen(string(b[:n-1]))+"\x00"), nil
}
