//go:build linux

package kernel

import (
	"path"
	"strings"
	"syscall"
	"unsafe"
)

// A tree is the file system as a machine sees it: what the machine has made, and
// behind that the real files. A machine with a folder of its own ([Kernel.Root])
// has all that it changes there:
//
//	/var/lib/db/x            as the program knows it
//	DIR/files/var/lib/db/x   where it is
//
// Any other has only temporary files of its own, so that two processes can use the
// same names at the same time. Real files it changes in place.
//
//	/tmp/x                   as the program knows it
//	/tmp/ijongo-4711/x       where it is
type tree struct {
	top     string           // the folder where the machine has files of its own; "" is the root
	own     string           // where they lie
	used    bool             // there are temporary files of its own
	temp    string           // the folder for temporary files
	real    []string         // folders that are real for all machines
	hidden  map[string]bool  // real files that the machine has removed, with all below them
	folders map[string]place // of its own, as they were found; most names lead through few
	stat    syscall.Stat_t   // for calls of the kernel itself
}

// A place is where a name leads.
type place struct {
	name    string // as the program knows it: absolute, without links
	real    string // where it lies, or would lie
	mode    uint32 // of what is there, or 0
	own     bool   // the machine has made it
	alone   bool   // there is no real file behind it
	outside bool   // the tree has no part in it: if real is "", the call is right as it is
}

func (p place) is(kind uint32) bool { return p.mode&syscall.S_IFMT == kind }

// newTree is the tree of a machine that has only temporary files of its own.
func newTree() *tree {
	dir := "/tmp"
	if d, ok := syscall.Getenv("TMPDIR"); ok && path.IsAbs(d) {
		dir = path.Clean(d)
	}
	pid, _ := raw(Args{Trap: syscall.SYS_GETPID})
	// As long for any number: where later objects lie depends on it.
	number := decimal(1e7 + pid)
	return &tree{top: dir, temp: dir, own: dir + "/ijongo-" + number, real: []string{"/proc", "/sys"}}
}

// whole reports whether all that the machine changes is its own.
func (t *tree) whole() bool { return t.top == "" }

// find is where a name leads. Follow is whether to follow a link at its end.
func (t *tree) find(name string, follow bool) (place, error) {
	if t.whole() {
		return t.walk(name, follow)
	}
	return t.temporary(path.Clean(name)), nil
}

// temporary is find for a machine that has only temporary files of its own. Links
// there lead to real names, so that the real calls follow them.
func (t *tree) temporary(name string) place {
	p := place{name: name, outside: true}
	if !strings.HasPrefix(name, t.top+"/") {
		return p
	}
	rest := name[len(t.top)+1:]
	first, _, deep := strings.Cut(rest, "/")
	if p.own = t.used && t.lstat(t.own+"/"+first) != 0; p.own || !deep && t.lstat(name) == 0 {
		p.real, p.outside = t.place(name), false
	}
	return p
}

// walk goes the way that a name says, one element after the other.
func (t *tree) walk(name string, follow bool) (place, error) {
	follow = follow || strings.HasSuffix(name, "/")
	way := append(make([]place, 0, 16), place{real: t.own, mode: syscall.S_IFDIR, own: true})
	for links := 0; name != ""; {
		var first string
		first, name, _ = strings.Cut(name, "/")
		in := way[len(way)-1]
		if first == "" || first == "." && in.is(syscall.S_IFDIR) {
			continue
		}
		if first == ".." && in.is(syscall.S_IFDIR) {
			way = way[:max(1, len(way)-1)]
			continue
		}
		p := t.look(in, first)
		if p.is(syscall.S_IFLNK) && (follow || name != "") {
			if links++; links > 40 {
				return p, syscall.ELOOP
			}
			to := t.seen(readlink(p.real))
			if strings.HasPrefix(to, "/") {
				way = way[:1]
			}
			name = to + "/" + name
			continue
		}
		for _, dir := range t.real {
			if p.name == dir {
				real := path.Join(dir, name)
				return place{name: real, real: real, outside: true}, nil
			}
		}
		way = append(way, p)
	}
	return way[len(way)-1], nil
}

// look finds an element of a folder.
func (t *tree) look(in place, first string) place {
	p := place{name: in.name + "/" + first}
	if known, ok := t.folders[p.name]; ok {
		return known
	}
	if !in.is(syscall.S_IFDIR) {
		p.real, p.alone = in.real+"/"+first, true // the call will say what is wrong
		return p
	}
	p.alone = in.alone || t.hidden[p.name]
	p.real = t.place(p.name)
	if in.own {
		if p.mode = t.lstat(p.real); p.mode != 0 {
			p.own = true
			if p.is(syscall.S_IFDIR) {
				t.folders[p.name] = p
			}
			return p
		}
	}
	if !p.alone {
		if p.mode = t.lstat(p.name); p.mode != 0 {
			p.real = p.name
		}
	}
	return p
}

// place is where a file of the machine lies.
func (t *tree) place(name string) string { return t.own + name[len(t.top):] }

// behind is the mode of the real file behind one of the machine, or 0.
func (t *tree) behind(p place) uint32 {
	if p.alone || p.outside {
		return 0
	}
	return t.lstat(p.name)
}

// seen is the name by which the program knows a file.
func (t *tree) seen(real string) string {
	if rest := strings.TrimPrefix(real, t.own); rest != real && (rest == "" || rest[0] == '/') {
		if t.top+rest == "" {
			return "/"
		}
		return t.top + rest
	}
	return real
}

// claim is called before a file is made or changed. If the real one is not to
// change, the machine gets a copy, and folders that lead there.
func (t *tree) claim(p *place) error {
	if p.own || p.outside {
		return nil
	}
	if !t.whole() {
		t.used = true
		return ignore(syscall.EEXIST, mkdir(t.own, 0o700))
	}
	in, err := t.find(path.Dir(p.name), false)
	if err != nil || !in.is(syscall.S_IFDIR) {
		return err // or the call will say what is wrong
	}
	if err := t.claim(&in); err != nil || p.mode == 0 {
		return err
	}
	return t.copy(p)
}

// copy makes a real file the machine's own. A device stays what it is.
func (t *tree) copy(p *place) (err error) {
	to := t.place(p.name)
	switch p.mode & syscall.S_IFMT {
	case syscall.S_IFDIR:
		err = mkdir(to, p.mode&0o777|0o700)
	case syscall.S_IFLNK:
		_, err = symlink(readlink(p.real), atCWD, to)
	case syscall.S_IFREG:
		err = copyFile(p.real, to, p.mode)
	default:
		return nil
	}
	if err == nil {
		p.real, p.own = to, true
	}
	return err
}

// lstat is the mode of a file, or 0 if there is none.
func (t *tree) lstat(name string) uint32 {
	if _, err := rawPath(sysFstatat, name, uintptr(unsafe.Pointer(&t.stat)), atSymlinkNofollow, 0); err != nil {
		return 0
	}
	return t.stat.Mode
}

// hide lets a real file disappear, for this machine.
func (t *tree) hide(name string, hidden bool) error {
	clear(t.folders)
	if hidden {
		t.hidden[name] = true
	} else {
		delete(t.hidden, name)
	}
	list := ""
	for name := range t.hidden {
		list += name + "\x00"
	}
	return writeFile(t.own+".hidden", list)
}

// readHidden reads what hide has written in another process of this machine.
func (t *tree) readHidden() {
	for _, name := range strings.Split(readFile(t.own+".hidden"), "\x00") {
		if name != "" {
			t.hidden[name] = true
		}
	}
}

// remove deletes temporary files that the program has left behind.
func (t *tree) remove() {
	if !t.whole() && t.used {
		removeAll(t.own)
	}
}

// translate puts the real names of files into a text for a child.
func (t *tree) translate(s string) string {
	if t.whole() {
		if path.IsAbs(s) {
			if p, err := t.find(s, true); err == nil {
				return p.real
			}
		}
		return s
	}
	for i := 0; i < len(s); {
		j := strings.Index(s[i:], t.top+"/")
		if j < 0 {
			break
		}
		i += j + len(t.top)
		end := i + 1
		for end < len(s) && s[end] != '/' && s[end] != ':' {
			end++
		}
		if end > i+1 && t.lstat(t.own+s[i:end]) != 0 {
			s = s[:i-len(t.top)] + t.own + s[i:]
			i += len(t.own) - len(t.top)
		}
	}
	return s
}

func (t *tree) translateAll(list []string) []string {
	all := make([]string, len(list))
	for i, s := range list {
		all[i] = t.translate(s)
	}
	return all
}
