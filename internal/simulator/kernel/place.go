//go:build linux

package kernel

import (
	"path"
	"strconv"
	"strings"
	"syscall"
	"unsafe"
)

// A place is where a name leads. Real calls get only places, never the program's own
// names: that is what keeps a machine in its directory.
type place struct {
	name string  // as the program knows it: absolute and clean; "" if it is the root or unknown
	real string  // where it is, or would be
	dir  uintptr // the descriptor that real is relative to, unless it is absolute
	mode uint32  // of what is there, or 0

	own      bool // it is in the machine's directory
	alone    bool // there is no real file behind it
	outside  bool // the tree has no part in it
	readOnly bool // it is outside, and a machine may not change it
	pseudo   bool // it is a simulated file of /proc or /sys

	slash bool   // the name ends with a slash
	open  bool   // real is a link like those in /proc/self/fd, and stands for what it leads to
	dots  string // "." or ".." if the name ends so
}

func (p place) is(kind uint32) bool { return p.mode&syscall.S_IFMT == kind }

// path is the name for a real call, which has to know if a directory is demanded.
func (p place) path() string {
	switch {
	case p.dots != "":
		return p.real + "/."
	case p.slash:
		return p.real + "/"
	}
	return p.real
}

// call makes a real call that begins with a directory and a name.
func (p place) call(trap, c, d, e uintptr) (int, error) { return rawAt(trap, p.dir, p.path(), c, d, e) }

// flags are AT_ flags for such a call.
func (p place) flags(flags uintptr) uintptr {
	if p.open {
		flags &^= atSymlinkNofollow
	}
	return flags &^ atEmptyPath
}

// absolute is the name for a real call that takes no directory.
func (p place) absolute() string {
	if path.IsAbs(p.real) || int32(p.dir) == atFDCWD {
		return p.path()
	}
	return procFD(int(int32(p.dir))) + "/" + p.path()
}

// An ending says what becomes of a symbolic link at the end of a name.
type ending int

const (
	followed   ending = iota
	unfollowed        // unless a slash comes after it
	entry             // never followed: the call is about the entry of a directory
)

const (
	atFDCWD           = -100
	atSymlinkNofollow = 0x100
	atSymlinkFollow   = 0x400
	atEmptyPath       = 0x1000

	maxLinks = 40   // that one name may lead through
	pathMax  = 4096 // bytes of a name, with the zero at its end
)

const procFDs = "/proc/self/fd/"

func procFD(fd int) string { return procFDs + decimal(fd) }

// at is where the arguments of a call lead: a directory, a name and AT_ flags.
func (f *files) at(dir, name, flags uintptr) (place, error) {
	if flags&atEmptyPath != 0 && (name == 0 || text(name) == "") {
		if int32(dir) == atFDCWD {
			return f.lookup(dir, ".", followed)
		}
		return f.descriptor(f.aliases.resolve(int(int32(dir))))
	}
	if flags&atSymlinkNofollow != 0 {
		return f.named(dir, name, unfollowed)
	}
	return f.named(dir, name, followed)
}

// named is lookup for a name in the program's memory.
func (f *files) named(dir, name uintptr, end ending) (place, error) {
	if name == 0 {
		return place{}, syscall.EFAULT
	}
	return f.lookup(dir, text(name), end)
}

// lookup is where a name leads from a directory.
func (f *files) lookup(dir uintptr, name string, end ending) (place, error) {
	dir = uintptr(f.aliases.resolve(int(int32(dir))))
	switch {
	case name == "":
		return place{}, syscall.ENOENT
	case len(name) >= pathMax:
		return place{}, syscall.ENAMETOOLONG
	case name[0] != '/' && Simulated(int(int32(dir))):
		return place{}, syscall.ENOTDIR
	case f.tree.sealed() && (name == f.installed || name == ownProgram && end == followed):
		return f.program(), nil
	}
	return f.find(dir, f.executable(name), end)
}

// executable replaces the name under which the program appears to be installed.
func (f *files) executable(name string) string {
	if name == f.installed {
		return ownProgram
	}
	return name
}

// resolve is lookup among the files of the machine and the host.
func (f *files) resolve(dir uintptr, name string, end ending) (place, error) {
	if !f.tree.whole() {
		return f.temporary(dir, name, end)
	}
	if name[0] != '/' {
		base, err := f.directory(dir)
		if err != nil {
			return place{}, err
		}
		name = base + "/" + name
	}
	return f.walk(name, end)
}

// directory is the name of an open directory, or of the working directory.
func (f *files) directory(dir uintptr) (string, error) {
	fd := int(int32(dir))
	switch o := f.open[fd]; {
	case fd == atFDCWD:
		return f.cwd()
	case o == nil: // inherited
		if _, err := f.fstat(fd); err != nil {
			return "", err
		}
		if name := f.tree.seen(readlink(procFD(fd))); path.IsAbs(name) {
			return name, nil
		}
		return "", syscall.ENOTDIR
	case !o.is(syscall.S_IFDIR):
		return "", syscall.ENOTDIR
	case o.inode.unlinked:
		return "", syscall.ENOENT
	default:
		return o.name, nil
	}
}

// cwd is the working directory as the program knows it.
func (f *files) cwd() (string, error) {
	c := &f.tree.cache
	if c.cwd != "" {
		return c.cwd, nil
	}
	n, err := raw(Args{Trap: syscall.SYS_GETCWD, A: address(&f.dir[0]), B: uintptr(len(f.dir))})
	if err != nil {
		return "", err
	}
	name := f.tree.cwd
	if !f.tree.sealed() || within(unsafe.String(&f.dir[0], n-1), f.tree.own) {
		name = f.tree.seen(string(f.dir[:n-1]))
	}
	if c.on() {
		c.cwd = name
	}
	return name, nil
}

// descriptor is the place of an open file.
func (f *files) descriptor(fd int) (place, error) {
	p := place{outside: true, readOnly: true} // inherited
	if o := f.open[fd]; o != nil {
		p = o.place
	} else if st, err := f.fstat(fd); err != nil {
		return p, err
	} else {
		p.mode = st.Mode
	}
	p.real, p.open, p.dots, p.slash = procFD(fd), true, "", false
	return p, nil
}

// walk resolves an absolute name for a machine with a directory of its own, one
// element after the other. The place has no link in it that a real call could follow.
func (f *files) walk(name string, end ending) (place, error) {
	t := f.tree
	if dir, last := t.cache.directory(name); dir != nil {
		if p, err := t.look(dir.place, last); !p.is(syscall.S_IFLNK) {
			return p, err
		}
	}
	way := append(make([]place, 0, 12), place{real: t.own, mode: syscall.S_IFDIR, own: true})
	dots, slash := "", false
	for links := 0; ; {
		first, rest, cut := strings.Cut(strings.TrimLeft(name, "/"), "/")
		in, final := way[len(way)-1], strings.TrimLeft(rest, "/") == ""
		switch {
		case first == "":
			in.dots, in.slash = dots, slash
			return in, nil
		case in.mode == 0:
			return place{}, syscall.ENOENT
		case !in.is(syscall.S_IFDIR):
			return place{}, syscall.ENOTDIR
		}
		name, dots, slash = rest, "", slash || final && cut
		if first == "." || first == ".." {
			if dots = first; first == ".." {
				way = way[:max(1, len(way)-1)]
			}
			continue
		}
		p, err := t.look(in, first)
		if err != nil {
			return p, err
		}
		if !p.is(syscall.S_IFLNK) || final && (end == entry || end == unfollowed && !slash) {
			way = append(way, p)
			continue
		}
		if links++; links > maxLinks {
			return p, syscall.ELOOP
		}
		// These two links are not read: their texts differ from run to run.
		switch fd, isFD := procDescriptor(p.name); {
		case p.name == "/proc/self":
			p.mode, p.real = syscall.S_IFDIR, p.real+"/."
			way = append(way, p)
			continue
		case isFD && final && !slash && !t.isDirectory(p.real):
			return f.descriptor(fd)
		}
		to := f.sealedLink(p.name)
		if to == "" {
			to = t.seen(readlink(p.real))
		} else if p.name == ownProgram && final {
			return f.program(), nil
		}
		switch {
		case final && strings.HasPrefix(p.name, "/proc/") && (strings.Contains(to, ":[") || strings.HasSuffix(to, deleted)):
			p.open = true // what it stands for has no name
			way = append(way, p)
			continue
		case path.IsAbs(to):
			way = way[:1]
		}
		if name = to; !final {
			name += "/" + rest
		}
	}
}

// deleted is what Linux appends to the name of an open file that has lost it.
const deleted = " (deleted)"

// procDescriptor reports whether a name is that of an open file, and of which.
func procDescriptor(name string) (fd int, ok bool) {
	number, ok := strings.CutPrefix(name, procFDs)
	if !ok {
		if number, ok = strings.CutPrefix(name, "/dev/fd/"); !ok {
			return 0, false
		}
	}
	fd, err := strconv.Atoi(number)
	return fd, err == nil && fd >= 0
}

// parent is the directory in which a place is.
func (f *files) parent(p place) (place, error) {
	if f.tree.whole() || p.dots != "" {
		return f.lookup(atCWD, path.Dir(or(p.name, "/")), followed)
	}
	dir := p.real[:strings.LastIndexByte(p.real, '/')+1]
	if dir == f.tree.own+"/" {
		dir = f.tree.top + "/"
	}
	return place{dir: p.dir, real: dir + ".", mode: syscall.S_IFDIR}, nil
}
