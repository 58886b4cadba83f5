package kernel

import (
	"path"
	"runtime"
	"slices"
	"syscall"
	"time"
	"unsafe"
)

// An access is what a system call does to a disk, as far as the hooks of a node care.
type access int

const (
	otherAccess access = iota
	changeAccess
	syncAccess
	lockAccess
)

// ownDisk returns the disk that the node of the calling goroutine has mounted, or nil.
func ownDisk() *nodeDisk { return (*nodeDisk)(simMachine()) }

// callInNode is a system call of a node or a check, in a run with disks.
func callInNode(trap, a1, a2, a3, a4, a5, a6 uintptr) (uintptr, syscall.Errno, bool) {
	const failed = ^uintptr(0)
	defer leaveNode(Enter())
	a := Args{trap, a1, a2, a3, a4, a5, a6}
	r := &unknownRow
	if trap < uintptr(len(table)) && table[trap] != nil {
		r = table[trap]
	}
	n := diskFor(a, r)
	switch {
	case r.socket != nil && slices.Contains(hosted.closed, int(int32(a.A))):
		return failed, syscall.EBADF, true
	case trap == syscall.SYS_MUNMAP && retainMapped(a.A, a.A+pages(a.B)):
		return 0, 0, true
	case n == nil:
		return 0, 0, false
	case n.group == nil:
		return failed, syscall.EIO, true
	case nodesLack(r.name):
		return failed, n.k.refuseCall(trap, 0), true
	}
	f := n.k.files
	kind, file := f.accessOf(a, r.name)
	switch {
	case n != ownDisk():
		defer f.unnumberAfter(f.last)
	case kind == changeAccess:
		callHook(func() { n.before(false, file) })
		n.setFailing()
	case kind == syncAccess: // whether it fails is decided after its wait
		callHook(func() { n.before(true, file) })
	}
	hosted.access = kind
	result, errno, done := n.k.Call(a)
	if trap == syscall.SYS_MMAP && errno == 0 && a.D&syscall.MAP_ANON == 0 {
		f.holdMapped(int(int32(a.E)))
	}
	return result, errno, done
}

var unknownRow row

// nodesLack reports whether a call would make a simulated descriptor, or change the process that all nodes share.
func nodesLack(call string) bool {
	switch call {
	case "socket", "socketpair", "pipe", "pipe2", "mknod", "mknodat", "epoll_create", "epoll_create1", "eventfd2",
		"inotify_init", "inotify_init1", "dup2", "dup3", "chdir", "fchdir", "kill", "tkill", "tgkill":
		return true
	}
	return false
}

// diskFor returns the disk whose kernel makes a call, or nil for a real call. A check has no disk
// of its own, so the descriptor or the name decides.
func diskFor(a Args, r *row) *nodeDisk {
	own := ownDisk()
	byDescriptor := r.socket != nil && !nodesLack(r.name)
	if own != nil && !byDescriptor {
		return own
	}
	fd := int(int32(a.A))
	name := ""
	switch r.name {
	case "openat", "newfstatat", "readlinkat", "mkdirat", "unlinkat", "renameat", "renameat2":
		name = nameAt(a.B)
	case "mmap":
		fd = int(int32(a.E))
	default:
		if !byDescriptor {
			return nil
		}
	}
	for _, n := range hosted.disks {
		if n.group != nil && (n.k.files.open[fd] != nil || within(name, n.dir)) {
			return n
		}
	}
	return nil
}

func nameAt(p uintptr) string {
	if p == 0 {
		return ""
	}
	return text(p)
}

// accessOf returns what a call does to the disk, and the base name of its file, if it has one.
func (f *files) accessOf(a Args, call string) (access, string) {
	opened := func(kind access, fd uintptr) (access, string) {
		if o := f.open[int(int32(fd))]; o != nil && o.own {
			return kind, path.Base(o.name)
		}
		return otherAccess, ""
	}
	const changing = syscall.O_CREAT | syscall.O_TRUNC
	var name uintptr
	switch call {
	case "write", "writev", "pwrite64", "pwritev", "pwritev2", "ftruncate", "fallocate", "sendfile":
		return opened(changeAccess, a.A)
	case "copy_file_range", "splice":
		return opened(changeAccess, a.C)
	case "fsync", "fdatasync", "syncfs":
		return opened(syncAccess, a.A)
	case "sync", "msync":
		return syncAccess, ""
	case "flock", "fcntl":
		return lockAccess, ""
	case "open":
		if a.B&changing != 0 {
			name = a.A
		}
	case "openat":
		if a.C&changing != 0 {
			name = a.B
		}
	case "creat", "mkdir", "rmdir", "unlink", "truncate":
		name = a.A
	case "mkdirat", "unlinkat", "rename", "link", "symlink":
		name = a.B
	case "symlinkat":
		name = a.C
	case "renameat", "renameat2", "linkat":
		name = a.D
	}
	if name == 0 {
		return otherAccess, ""
	}
	return changeAccess, path.Base(text(name))
}

// unnumberAfter takes back the inode numbers that a check has used, so that the node sees the same without it.
func (f *files) unnumberAfter(last uint64) {
	for _, known := range f.inodes {
		if known.inode.number > last {
			known.inode.number = 0
		}
	}
	f.last = last
}

// holdMapped keeps a descriptor of a mapped file for retain, until the power fails.
func (f *files) holdMapped(fd int) {
	if o := f.open[fd]; o != nil && f.onDisk(o) {
		o.inode.hold(fd)
		o.inode.opened++
	}
}

// retainMapped is munmap for files: the engine may read their memory until the run ends. It reports whether a
// node has mapped a file there.
func retainMapped(from, to uintptr) bool {
	for _, n := range hosted.disks {
		if n.k != nil {
			n.k.files.retain(from, to)
		}
	}
	return slices.ContainsFunc(hosted.retained, func(m mapping) bool { return m.from < to && from < m.to })
}

// sleepInNode is time.Sleep for the kernel. A check does not wait.
func sleepInNode(d time.Duration) {
	kind := hosted.access
	if n := ownDisk(); n != nil {
		callHook(func() { n.wait(d) })
		if kind != lockAccess {
			n.setFailing()
		}
	}
	if kind == lockAccess { // the holder has to run, even if no time has passed
		runtime.Gosched()
	}
	hosted.access = kind
}

// callHook calls f outside the kernel.
func callHook(f func()) {
	returned := false
	simIntoBubble(nil)
	defer func() {
		Enter()
		hosted.unwinding = !returned
	}()
	f()
	returned = true
}

// leaveNode is like Leave, but lets the panic of a hook through.
func leaveNode(bubble unsafe.Pointer) {
	if hosted.unwinding {
		hosted.unwinding = false
	} else if v := recover(); v != nil {
		abortPanic(v)
	}
	simIntoBubble(bubble)
}

// startInNode refuses the child process of a node with a disk, which would see the host's files.
func startInNode(name string, args []string, attr *syscall.ProcAttr, start starter) (pid int, err error) {
	n := ownDisk()
	if n == nil {
		return start(name, args, attr)
	}
	defer Leave(Enter())
	if n.k != nil {
		n.k.net.refuse("child processes, such as " + name)
	}
	return 0, syscall.ENOSYS
}
