//go:build linux

package kernel

import (
	"path"
	"slices"
	"strings"
	"syscall"
	"unsafe"
)

// A tree is the file system as a machine sees it: what the machine has made, and
// behind that the real files. A machine with a directory of its own ([Kernel.Root])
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
	seal
	f      *files
	top    string          // the directory where the machine has files of its own; "" is the root
	own    string          // where they lie
	used   bool            // there are temporary files of its own
	temp   string          // the directory for temporary files
	real   []string        // directories that are real for all machines
	hidden map[string]bool // real files that the machine has removed, with all below them
	cache  dcache
	stat   syscall.Stat_t // for calls of the kernel itself
}

// newTree is the tree of a machine that has only temporary files of its own.
func newTree(f *files) *tree {
	dir := "/tmp"
	if d, ok := syscall.Getenv("TMPDIR"); ok && path.IsAbs(d) {
		dir = path.Clean(d)
	}
	pid, _ := raw(Args{Trap: syscall.SYS_GETPID})
	// As long for any number: where later objects lie depends on it.
	number := decimal(1e7 + pid)
	return &tree{f: f, top: dir, temp: dir, own: dir + "/ijongo-" + number, real: []string{"/proc", "/sys"}}
}

// whole reports whether all that the machine changes is its own.
func (t *tree) whole() bool { return t.top == "" }

// look finds an entry of a directory.
func (t *tree) look(in place, first string) (p place, err error) {
	p = place{name: in.name + "/" + first}
	if known := t.cache.entries[p.name]; known != nil {
		return known.place, nil
	}
	if in.outside || slices.Contains(t.real, p.name) {
		p.real, p.outside = p.name, true
		p.mode, err = t.probe(p.real)
		p.readOnly = in.readOnly || p.name == "/proc" || p.name == "/sys" || p.is(syscall.S_IFDIR) && t.isDisk(p.name)
		return p, err
	}
	p.alone = in.alone || t.hidden[p.name]
	p.real = t.place(p.name)
	if in.own {
		if p.mode, err = t.probe(p.real); p.mode != 0 || err != nil {
			if p.own = true; err == nil && t.cache.on() {
				p.alone = t.behind(p) == 0
				t.cache.add(p)
			}
			return p, err
		}
	}
	if !p.alone {
		real := t.host(p.name)
		if p.mode, err = t.probe(real); p.mode != 0 {
			p.real = real
		}
	}
	return p, err
}

// isDisk reports whether a real directory is that of a machine.
func (t *tree) isDisk(dir string) bool {
	return t.lstat(dir+"/lost") != 0 && t.lstat(dir+"/files") != 0
}

// place is where a file of the machine lies.
func (t *tree) place(name string) string { return t.own + name[len(t.top):] }

// behind is the mode of the real file behind one of the machine, or 0.
func (t *tree) behind(p place) uint32 {
	if p.alone || p.outside {
		return 0
	}
	return t.lstat(t.host(p.name))
}

// seen is the name by which the program knows a file.
func (t *tree) seen(real string) string {
	if rest, ok := strings.CutPrefix(real, t.own); ok && (rest == "" || rest[0] == '/') {
		return or(t.top+rest, "/")
	}
	return real
}

// probe is the mode of a file, or 0 if there is none.
func (t *tree) probe(name string) (uint32, error) {
	_, err := rawPath(sysFstatat, name, uintptr(unsafe.Pointer(&t.stat)), atSymlinkNofollow, 0)
	if err != nil {
		return 0, ignore(syscall.ENOTDIR, ignore(syscall.ENOENT, err))
	}
	return t.stat.Mode, nil
}

// lstat is the mode of a file, or 0 if none can be seen.
func (t *tree) lstat(name string) uint32 {
	mode, _ := t.probe(name)
	return mode
}

// isDirectory reports whether a real name leads to a directory.
func (t *tree) isDirectory(name string) bool { return t.lstat(name+"/.") != 0 }

// reaches reports whether all that is above a name are directories of the machine, and no links.
func (t *tree) reaches(name string) bool {
	for name = path.Dir(name); len(name) > 1; name = path.Dir(name) {
		if t.lstat(t.place(name))&syscall.S_IFMT != syscall.S_IFDIR {
			return false
		}
	}
	return true
}

// hide lets a real file disappear, for this machine.
func (t *tree) hide(name string, hidden bool) error {
	t.cache.clear()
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
	if t.sealed() && s == t.f.installed {
		return t.f.programForChild()
	}
	if t.whole() {
		if path.IsAbs(s) {
			if p, err := t.f.lookup(atCWD, s, followed); err == nil {
				return p.real
			}
		}
		return s
	}
	if t.mapped(s) {
		return t.host(s)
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

// translateAll does so for the arguments or the environment of a child.
func (t *tree) translateAll(list []string) []string {
	t.cache.clear()
	t.cache = dcache{} // the child may change any file
	all := make([]string, len(list))
	for i, s := range list {
		all[i] = t.translate(s)
	}
	return all
}
