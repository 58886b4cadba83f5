//go:build linux

package kernel

import (
	"encoding/binary"
	"maps"
	"path"
	"slices"
	"strings"
	"syscall"
)

// The files of /proc and /sys come from tables (pseudo_proc.go, pseudo_sys.go). What has no row is
// absent from /sys. In /proc it is the host's, and to look at it is reported as a leak.

// A pseudoFile is a row of such a table. The directories above it need none.
type pseudoFile struct {
	name     string
	text     string               // its contents, or the target of a link
	generate func(*Kernel) string // replaces text, each time that the file is read from its start
	kind     uint32               // S_IFDIR or S_IFLNK, unless it is a regular file
	real     bool                 // the host's file is right, with all below it
}

func (r *pseudoFile) mode() uint32 {
	switch r.kind {
	case syscall.S_IFDIR:
		return r.kind | 0o555
	case syscall.S_IFLNK:
		return r.kind | 0o777
	}
	return syscall.S_IFREG | 0o444
}

// A pseudoMount is a file system without a disk.
type pseudoMount struct {
	dir, kind string
	magic     int64
	minor     uint64 // its major number is 0
}

var pseudoMounts = []pseudoMount{
	{"/proc", "proc", procMagic, 21},
	{"/sys", "sysfs", sysfsMagic, 22},
	{cgroupDir, "cgroup2", cgroup2Magic, 23},
}

// pseudoMountOf is the one on which a file is, or nil.
func pseudoMountOf(name string) *pseudoMount {
	for i := len(pseudoMounts) - 1; i >= 0; i-- {
		if within(name, pseudoMounts[i].dir) {
			return &pseudoMounts[i]
		}
	}
	return nil
}

// unalias replaces other names of directories.
func (k *Kernel) unalias(name string) string {
	pid := decimal(k.pid)
	for _, a := range [...]struct{ name, to string }{ // they apply in this order
		{"/proc/" + pid, "/proc/self"},
		{"/proc/thread-self", "/proc/self"},
		{"/proc/self/task/" + pid, "/proc/self"},
		{"/proc/self/net", "/proc/net"},
	} {
		if within(name, a.name) {
			name = a.to + or(name[len(a.name):], "/")
		}
	}
	return name
}

// find is where a name leads: to a pseudo file, or else to a real one.
func (f *files) find(dir uintptr, name string, end ending) (place, error) {
	if name[0] != '/' {
		if o := f.open[int(int32(dir))]; o != nil && o.pseudo && o.is(syscall.S_IFDIR) {
			name = o.name + "/" + name
		}
	}
	if pseudoMountOf(name) != nil {
		name = f.kernel.unalias(name)
		if pid, rest := processOf(name); pid != 0 && !isAncestor(pid) {
			return f.findInChild(pid, rest, end)
		}
		if p, err := f.kernel.pseudoPlace(name, end); p.pseudo || err != nil {
			return p, err
		}
	}
	real, err := f.resolve(dir, name, end)
	if err != nil || pseudoMountOf(real.name) == nil {
		return real, err
	}
	if real.name != name { // by way of a link, such as /etc/mtab
		if p, err := f.kernel.pseudoPlace(f.kernel.unalias(real.name), end); p.pseudo || err != nil {
			return p, err
		}
	}
	if r, _ := f.kernel.pseudoFile(real.name); real.mode != 0 && !r.real {
		f.kernel.net.leak("reads " + real.name)
	}
	return real, nil
}

// processOf splits a name in /proc/PID. For any other the number is 0.
func processOf(name string) (pid int, rest string) {
	rest, ok := strings.CutPrefix(name, "/proc/")
	for ; ok && rest != "" && '0' <= rest[0] && rest[0] <= '9' && pid < 1<<30; rest = rest[1:] {
		pid = 10*pid + int(rest[0]-'0')
	}
	return pid, rest
}

// findInChild is find for /proc/PID. Beside its ancestors, a program sees only the processes
// that it has started.
func (f *files) findInChild(pid int, rest string, end ending) (place, error) {
	real := f.kernel.family.realProcess(pid)
	if real == 0 {
		return place{}, syscall.ENOENT
	}
	f.kernel.net.leak("reads /proc/" + decimal(pid) + rest)
	return f.resolve(atCWD, "/proc/"+decimal(real)+rest, end)
}

// pseudoPlace is the place of an absolute name in /proc or /sys. It is zero if the host has to answer.
func (k *Kernel) pseudoPlace(name string, end ending) (place, error) {
	if dotDot(name, 0) >= 0 {
		return place{}, nil
	}
	clean := path.Clean(name)
	directory := strings.HasSuffix(name, "/") || strings.HasSuffix(name, "/.")
	r, found := k.pseudoFile(clean)
	pid, _ := processOf(clean)
	switch {
	case !found && (within(clean, "/sys") || isAncestor(pid)):
		return place{}, syscall.ENOENT
	case !found || r.real:
		return place{}, nil
	case r.kind == syscall.S_IFLNK && (end == followed || directory):
		if clean != "/proc/self" {
			return place{}, syscall.ENXIO // that of a simulated descriptor
		}
		r.kind = syscall.S_IFDIR
	case r.kind == 0 && directory:
		return place{}, syscall.ENOTDIR
	}
	return place{name: clean, real: clean, mode: r.mode(), outside: true, readOnly: true, pseudo: true}, nil
}

// pseudoTable has the rows that matter to a name.
func (k *Kernel) pseudoTable(name string) []pseudoFile {
	if within(name, "/sys") {
		return k.sysFiles()
	}
	return k.procFiles
}

// pseudoFile finds the row of a clean name.
func (k *Kernel) pseudoFile(name string) (row pseudoFile, found bool) {
	if fd, ok := procDescriptor(name); ok && Simulated(fd) {
		row = pseudoFile{name: name, kind: syscall.S_IFLNK, text: k.linkText(fd)}
		return row, row.text != ""
	}
	if strings.HasPrefix(name, procFDs) {
		return pseudoFile{real: true}, true
	}
	for _, r := range k.pseudoTable(name) {
		if r.name == name || r.real && within(name, r.name) {
			return r, true
		}
		if within(r.name, name) {
			row, found = pseudoFile{name: name, kind: syscall.S_IFDIR}, true
		}
	}
	return row, found
}

// linkText is what /proc/self/fd says of a simulated descriptor, or nothing if that is not open.
func (k *Kernel) linkText(fd int) string {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return ""
	}
	switch e := d.device.(type) {
	case nil:
		return "socket:[" + decimal(int(d.inode)) + "]"
	case *pipeEnd:
		return "pipe:[" + decimal(int(e.status.Ino)) + "]"
	}
	return "anon_inode:[" + decimal(int(d.inode)) + "]"
}

// pseudoText is the target of a link.
func (k *Kernel) pseudoText(p place) string {
	r, _ := k.pseudoFile(p.name)
	return r.text
}

// openPseudo opens a pseudo file. Its descriptor is a real one: a copy of the text in memory, or
// any directory.
func (k *Kernel) openPseudo(p place, flags uintptr) (fd int, err error) {
	f, isDir := k.files, p.is(syscall.S_IFDIR)
	writes := flags&(syscall.O_ACCMODE|syscall.O_TRUNC) != 0
	switch {
	case p.is(syscall.S_IFLNK):
		return 0, syscall.ELOOP
	case !isDir && flags&syscall.O_DIRECTORY != 0:
		return 0, syscall.ENOTDIR
	case writes && isDir:
		return 0, syscall.EISDIR
	case writes:
		return 0, k.denyWrite()
	case isDir:
		fd, err = open("/proc", syscall.O_DIRECTORY, 0)
	default:
		r, _ := k.pseudoFile(p.name)
		fd, err = memfd(p.name, r.text)
	}
	if err != nil {
		return 0, err
	}
	o, err := f.opened(fd, p, flags)
	if err != nil {
		closeRaw(fd)
		return 0, err
	}
	o.mode, o.inode.unlinked = p.mode, !isDir
	return fd, nil
}

// callRead is for all calls that read from a real descriptor. As on Linux, the text of a pseudo
// file is made when it is read from its start, so a program can keep it open to poll it.
func (k *Kernel) callRead(a Args) (int, error) {
	if err := k.generate(a); err != nil {
		return 0, err
	}
	return k.callReadFile(a)
}

// generate writes the text of a pseudo file anew, if a call is about to read one from its start.
func (k *Kernel) generate(read Args) error {
	fd := int(int32(read.A))
	o := k.files.open[fd]
	if o == nil || !o.pseudo || o.position(read, Read) != 0 {
		return nil
	}
	r, _ := k.pseudoFile(o.name)
	if r.generate == nil {
		return nil
	}
	if err := resize(fd, 0); err != nil {
		return err
	}
	return writeAt(fd, []byte(r.generate(k)), 0)
}

// denyWrite is why a pseudo file cannot be written.
func (k *Kernel) denyWrite() error {
	if k.files.tree.whole() {
		return syscall.EROFS
	}
	return syscall.EACCES
}

// accessPseudo is access(2) for a pseudo file.
func (k *Kernel) accessPseudo(p place, mode uintptr) error {
	const mayExecute = 1
	switch {
	case mode&mayWrite != 0:
		return k.denyWrite()
	case mode&mayExecute != 0 && p.is(syscall.S_IFREG):
		return syscall.EACCES
	}
	return nil
}

// pseudoStatus is the status of a pseudo file. As on Linux, its size says nothing.
func (k *Kernel) pseudoStatus(p place) syscall.Stat_t {
	boot := microseconds(syscall.NsecToTimespec(k.net.Start.UnixNano()))
	return syscall.Stat_t{
		Dev: pseudoMountOf(p.name).minor, Ino: pseudoInode(p.name), Mode: p.mode, Nlink: 1, Blksize: blockSize,
		Atim: boot, Mtim: boot, Ctim: boot,
	}
}

// pseudoInode is a hash of the name, and above the numbers of other files.
func pseudoInode(name string) uint64 {
	var x uint64
	for i := range len(name) {
		x = draw(&x) + uint64(name[i])
	}
	return 1<<31 | draw(&x)>>33
}

// listPseudo lists a directory of pseudo files.
func (k *Kernel) listPseudo(dir string) *listing {
	modes := map[string]uint32{".": syscall.S_IFDIR, "..": syscall.S_IFDIR}
	for _, r := range k.pseudoTable(dir) {
		if rest, ok := strings.CutPrefix(r.name, dir+"/"); ok {
			if base, _, deep := strings.Cut(rest, "/"); !deep {
				modes[base] = r.mode()
			} else if modes[base] == 0 {
				modes[base] = syscall.S_IFDIR
			}
		}
	}
	if dir+"/" == procFDs {
		for _, fd := range k.descriptors() {
			modes[decimal(fd)] = syscall.S_IFLNK
		}
	}
	l, le := new(listing), binary.LittleEndian
	for _, base := range slices.Sorted(maps.Keys(modes)) {
		e := make([]byte, (19+len(base)+1+7)&^7)
		le.PutUint64(e, pseudoInode(path.Join(dir, base)))
		le.PutUint16(e[16:], uint16(len(e)))
		e[18] = byte(modes[base] >> 12) // DT_DIR and the like
		copy(e[19:], base)
		l.entries = append(l.entries, e)
	}
	return l
}

// descriptors returns those that the program has, in no order.
func (k *Kernel) descriptors() []int {
	f := k.files
	all := slices.AppendSeq([]int{0, 1, 2}, maps.Keys(f.open))
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	for i, d := range k.open {
		if d != nil {
			all = append(all, firstFD+i)
		}
	}
	for _, a := range f.aliases.list {
		all = slices.DeleteFunc(all, func(fd int) bool { return fd == a.to || fd == a.fd })
		if a.to != closedFD {
			all = append(all, a.fd)
		}
	}
	return all
}
