//go:build linux

package kernel

import (
	"syscall"
	"unsafe"
)

// In a run of package cluster, standard output and standard error are one real file that all
// machines share. Every write to it has to become a record, whichever descriptor it uses. The
// real descriptors 1 and 2 always stay that file: for a program that closes or replaces one, it
// becomes an alias.

// closedFD is what a closed standard descriptor is an alias of.
const closedFD = -1

// reserved reports whether the real descriptor fd is kept for the output of the run.
func (f *files) reserved(fd int) bool { return f.printed.out != nil && (fd == 1 || fd == 2) }

// isOutput reports whether a real descriptor refers to the output of the run.
func (f *files) isOutput(fd int) bool {
	switch o := f.open[fd]; {
	case f.printed.out == nil:
		return false
	case o != nil:
		return o.output
	case f.reserved(fd):
		return true
	}
	// In a shared process it may have been opened elsewhere, as by an init function.
	st, err := f.fstat(fd)
	if err != nil {
		return false
	}
	id := identify(st)
	st, err = f.fstat(2)
	return err == nil && identify(st) == id
}

// copiedOutput remembers a new descriptor of the output.
func (f *files) copiedOutput(fd int) error {
	o, err := f.opened(fd, place{outside: true, readOnly: true}, syscall.O_WRONLY|syscall.O_APPEND)
	if err != nil {
		closeRaw(fd)
		return err
	}
	o.output = true
	return nil
}

// printCall makes a call that writes to the output.
func (k *Kernel) printCall(a Args) (n int, err error) {
	if !vectored(a.Trap) {
		return int(a.C), k.printBytes(memory(a.B, a.C))
	}
	for i := 0; i < int(a.C) && err == nil; i++ {
		b := buffer((*syscall.Iovec)(pointer(a.B)), i)
		n, err = n+len(b), k.printBytes(b)
	}
	return n, err
}

func (k *Kernel) printBytes(b []byte) error {
	return k.print(unsafe.String(unsafe.SliceData(b), len(b)), k.net.now())
}

// descriptor returns the descriptor that a place stands for, as /dev/stderr does for 2.
func (p place) descriptor() (fd int, ok bool) {
	switch {
	case !p.open || p.path() != p.real:
		return 0, false
	case p.real == "/dev/stdout":
		return 1, true
	case p.real == "/dev/stderr":
		return 2, true
	}
	return procDescriptor(p.real)
}

// reopen opens a place that stands for a descriptor.
func (k *Kernel) reopen(p place, fd int, flags, mode uintptr) (int, error) {
	f := k.files
	switch to := f.aliases.resolve(fd); {
	case to == closedFD:
		return 0, syscall.ENOENT
	case Simulated(to):
		return k.Dup(to)
	case f.isOutput(to) && flags&syscall.O_ACCMODE != syscall.O_RDONLY && flags&syscall.O_DIRECTORY == 0:
		// Like a pipe, it is not truncated and has no offset to write at.
		dup := Args{Trap: syscall.SYS_FCNTL, A: uintptr(to), B: syscall.F_DUPFD}
		if flags&syscall.O_CLOEXEC != 0 {
			dup.B = syscall.F_DUPFD_CLOEXEC
		}
		return k.callDup(dup)
	case f.open[to] != nil && f.open[to].pseudo:
		return k.openPseudo(f.open[to].place, flags)
	case to != fd:
		var err error
		if p, err = f.descriptor(to); err != nil {
			return 0, err
		}
	}
	return f.openAt(p, flags, mode)
}
