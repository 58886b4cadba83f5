//go:build linux

package kernel

import (
	"strings"
	"syscall"
)

// A server may write a program to its disk, and run it.

// writeBackPrograms is called before a child starts. Linux does not run a file that is open for
// writing, and the disk holds each file open whose writes it may have to undo. So programs are
// written back first, as Linux may do at any time.
func (d *disk) writeBackPrograms() {
	if d == nil {
		return
	}
	for _, i := range d.dirty {
		if i.held != 0 && i.mappings == 0 && d.files.isProgram(i.held) && !d.files.writes(i) {
			i.unwritten = nil
			i.last(d.count)
			closeOnce(&i.held)
		}
	}
}

// isProgram reports whether an open file is an executable script or binary.
func (f *files) isProgram(fd int) bool {
	if st, err := f.fstat(fd); err != nil || st.Mode&0o111 == 0 {
		return false
	}
	b := make([]byte, 4)
	start := string(b[:readAt(fd, b, 0)])
	return strings.HasPrefix(start, "#!") || start == "\x7fELF"
}

// writes reports whether the program has a file open for writing.
func (f *files) writes(i *inode) bool {
	for _, o := range f.open {
		if o.inode == i && o.writable() {
			return true
		}
	}
	return false
}

// noteNoexec reports a call that may have failed because the machine's directory on the host is
// mounted noexec. That is not the fault of the program.
func (k *Kernel) noteNoexec(a Args, err error) {
	const mayExecute, sysFaccessat2 = 1, 439 // on both architectures
	switch {
	case err == syscall.EPERM && a.Trap == syscall.SYS_MMAP && a.C&syscall.PROT_EXEC != 0:
		if o := k.files.open[k.files.aliases.resolve(int(int32(a.E)))]; o != nil {
			k.noteNotRun(o.real)
		}
	case err == syscall.EACCES && (a.Trap == syscall.SYS_FACCESSAT || a.Trap == sysFaccessat2) && a.C&mayExecute != 0:
		if p, err := k.files.at(a.A, a.B, 0); err == nil {
			k.noteNotRun(p.real)
		}
	}
}

// noteNotRun is called when Linux has refused to run a file, which has a real name.
func (k *Kernel) noteNotRun(real string) {
	const noexec = 8 // ST_NOEXEC
	if t := k.files.tree; !t.whole() || !within(real, t.own) {
		return
	}
	fs := new(syscall.Statfs_t)
	if _, err := rawName(syscall.SYS_STATFS, real, Args{B: heapAddress(fs)}); err == nil && fs.Flags&noexec != 0 {
		k.confine("way to run a machine's own files, whose directory on the host is mounted noexec: set IJONGO_SHM to another one")
	}
}
