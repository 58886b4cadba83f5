//go:build linux

package kernel

import (
	"path"
	"strings"
	"syscall"
)

// Names for a process that has only its temporary files to itself. It may change real
// files, so all but the step into its own directory is left to the real kernel.

// temporary is lookup for such a process.
func (f *files) temporary(dir uintptr, name string, end ending) (place, error) {
	for links := 0; links <= maxLinks; links++ {
		p := f.redirect(dir, name)
		p.mode = f.mode(p)
		if !p.is(syscall.S_IFLNK) || end == entry || end == unfollowed && p.path() == p.real {
			return p, nil
		}
		if strings.HasPrefix(p.name, "/proc/") || strings.HasPrefix(p.name, "/dev/") && !strings.HasPrefix(p.name, "/dev/shm/") {
			p.open = true // only the real kernel can follow these
			p.mode = f.mode(p)
			return p, nil
		}
		tail := p.path()[len(p.real):]
		p.dots, p.slash = "", false
		to := f.tree.seen(readlink(p.absolute()))
		if !path.IsAbs(to) {
			to = p.real[:strings.LastIndexByte(p.real, '/')+1] + to
		}
		dir, name = p.dir, f.tree.seen(to)+tail
	}
	return place{}, syscall.ELOOP
}

// mode is that of the file at a place, or 0 if none can be seen.
func (f *files) mode(p place) uint32 {
	if st, err := f.lstat(p); err == nil {
		return st.Mode
	}
	return 0
}

// redirect is where a name leads if it does not end with a symbolic link.
func (f *files) redirect(dir uintptr, name string) place {
	p := place{dir: dir, outside: true, slash: strings.HasSuffix(name, "/")}
	if last := path.Base(name); last == "." || last == ".." {
		p.dots = last
	}
	if t := f.tree; t.sealed() { // without a look at the host's directories
		if p.name = f.lexical(dir, name); t.mapped(p.name) {
			if p.real = strings.TrimRight(name, "/"); path.IsAbs(name) {
				p.real = t.host(p.name)
			}
			return p
		}
		p.name = ""
	}
	name = f.climb(dir, name)
	for len(name) > 1 && (strings.HasSuffix(name, "/") || strings.HasSuffix(name, "/.")) {
		name = name[:len(name)-1]
	}
	t, base := f.tree, ""
	p.real = name
	if !path.IsAbs(name) {
		var err error
		if base, err = f.directory(dir); err != nil {
			return p // the real call says what is wrong, if anything is
		}
	}
	p.name = path.Clean(base + "/" + name)
	rest, inside := strings.CutPrefix(p.name, t.top+"/")
	if !inside || dotDot(name, 0) >= 0 {
		return p
	}
	first, _, deep := strings.Cut(rest, "/")
	if p.own = t.used && t.lstat(t.own+"/"+first) != 0; p.own || !deep && t.lstat(p.name) == 0 {
		if p.outside = false; !strings.HasPrefix(base, t.top+"/") {
			p.real = t.place(p.name)
		}
	}
	return p
}

// lexical returns the clean, absolute form of a name, or "" if its directory is not known.
func (f *files) lexical(dir uintptr, name string) string {
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	base, err := f.directory(dir)
	if err != nil {
		return ""
	}
	return path.Clean(base + "/" + name)
}

// climb resolves a name up to its last "..", which may lead into the process's own directory
// or out of it. What it cannot resolve it leaves to the real kernel.
func (f *files) climb(dir uintptr, name string) string {
	first := dotDot(name, 0)
	if first < 0 {
		return name
	}
	name = f.redirect(dir, or(name[:first], ".")).real + "/" + name[first:]
	for at := dotDot(name, 0); at >= 0; at = dotDot(name, at+2) {
		fd, err := rawAt(syscall.SYS_OPENAT, dir, name[:at+2], pathOnly|syscall.O_CLOEXEC, 0, 0)
		if err != nil {
			break
		}
		up := readlink(procFD(fd))
		closeRaw(fd)
		if up != "" && !strings.HasSuffix(up, deleted) && len(f.tree.own)+len(up)+len(name[at:]) < pathMax {
			return f.climb(dir, f.tree.seen(up)+name[at+2:])
		}
	}
	return name
}

// dotDot is the index of the first element ".." of a name from an index on, or -1.
func dotDot(name string, from int) int {
	for i := from; i+2 <= len(name); i++ {
		if name[i:i+2] == ".." && (i == 0 || name[i-1] == '/') && (i+2 == len(name) || name[i+2] == '/') {
			return i
		}
	}
	return -1
}

// changesReal reports a change at a place if other processes see it. Package flake then keeps them apart.
func (f *files) changesReal(p place) {
	if f.kernel.net.Wire != nil { // a process of a cluster, whose run has a directory of its own
		return
	}
	ordinary := p.mode == 0 || p.is(syscall.S_IFREG) || p.is(syscall.S_IFDIR)
	if t := f.tree; p.outside && ordinary && !p.open && !t.whole() && !strings.HasPrefix(p.name+"/", t.top+"/") {
		f.kernel.net.leak("changes real files")
	}
}
