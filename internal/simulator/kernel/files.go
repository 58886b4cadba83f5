//go:build linux

package kernel

import (
	"strings"
	"sync"
	"syscall"
	"unsafe"
)

// files are those of the machine. They are the real ones, without what would
// differ in the next run: numbers of inodes, times, the order in which a
// directory lists its entries, and names of temporary files.
type files struct {
	sync.Mutex
	kernel *Kernel
	tree   *tree
	disk   *disk
	open   map[int]*file // by descriptor
	inodes inodes
	last   uint64 // number of an inode
	began  syscall.Timespec
	stat   syscall.Stat_t // for calls of the kernel itself
	dir    [4096]byte     // likewise

	volumes  []*volume // the first is the root
	mappings []mapping
	watchers []*inotify
	cookie   uint32 // of the latest rename
	aliases  aliases
	printed  lines

	// installed is where PATH leads to the program of a machine, whose os.Args[0] has no directory.
	installed string
}

// A file is what an open descriptor refers to.
type file struct {
	place
	flags  uintptr // with which it was opened, or as fcntl has set them
	inode  *inode
	list   *listing // once a directory was read
	refs   int      // descriptors
	status int      // what the real F_GETFL has said, or 0

	failures int // those of inode.failures that it need not report any more

	output bool // it is that of a run: see stdio.go
}

func (o *file) writable() bool {
	return o.flags&(syscall.O_WRONLY|syscall.O_RDWR) != 0 && o.flags&pathOnly == 0
}

func newFiles(k *Kernel) *files {
	f := &files{kernel: k, open: map[int]*file{}, volumes: []*volume{{size: rootSize, used: rootUsed}}}
	f.tree = newTree(f)
	if _, err := raw(Args{Trap: syscall.SYS_CLOCK_GETTIME, B: uintptr(unsafe.Pointer(&f.began))}); err != nil {
		panic("kernel: clock_gettime: " + err.Error())
	}
	return f
}

// onDisk reports whether an open file is one whose writes the disk may lose or refuse.
func (f *files) onDisk(o *file) bool { return f.disk != nil && o.own && o.is(syscall.S_IFREG) }

func (f *files) statAddress() uintptr { return uintptr(unsafe.Pointer(&f.stat)) }

// fstat is the real status of an open file. It is valid until the next one.
func (f *files) fstat(fd int) (*syscall.Stat_t, error) {
	_, err := raw(Args{Trap: syscall.SYS_FSTAT, A: uintptr(fd), B: f.statAddress()})
	return &f.stat, err
}

// lstat is that of the file at a place.
func (f *files) lstat(p place) (*syscall.Stat_t, error) {
	_, err := rawAt(sysFstatat, p.dir, p.real, f.statAddress(), p.flags(atSymlinkNofollow), 0)
	return &f.stat, err
}

// Waits is called when the program waits for what is not simulated, such as a
// terminal.
func (k *Kernel) Waits() { k.net.leak("waits for a real file") }

// memfd is a file with a text that lies in memory, and stands in for a real one.
func memfd(real, text string) (int, error) {
	name := cstring(memfdPrefix + real)
	const closeOnExec = 1
	fd, err := raw(Args{Trap: sysMemfd, A: address(&name[0]), B: closeOnExec})
	if err != nil {
		return 0, err
	}
	b := cstring(text)
	if _, err = raw(Args{Trap: syscall.SYS_PWRITE64, A: uintptr(fd), B: address(&b[0]), C: uintptr(len(text))}); err != nil {
		closeRaw(fd)
		return 0, err
	}
	return fd, nil
}

const memfdPrefix = "ijongo:"

// impersonate gives the status of a file made by memfd the identity of the one that it stands in for.
func (f *files) impersonate(fd int, st *syscall.Stat_t) {
	name, ok := strings.CutPrefix(readlink(procFDs+decimal(fd)), "/memfd:"+memfdPrefix)
	if name = strings.TrimSuffix(name, deleted); !ok {
		return
	}
	if _, err := rawPath(sysFstatat, name, f.statAddress(), 0, 0); err == nil {
		st.Dev, st.Ino = f.stat.Dev, f.number(f.inode(&f.stat))
	} else { // the host lacks it
		st.Ino = pseudoInode(name)
	}
}

// own is the text of a file that says who the machine is, or nothing.
func (k *Kernel) own(name string) string {
	switch name {
	case "/etc/hosts":
		text := "127.0.0.1 localhost\n::1 localhost\n"
		for _, m := range k.net.machines {
			text += m.ip.String() + " " + m.name + "\n"
		}
		return text
	case "/etc/resolv.conf":
		return "nameserver " + nameServer.IP.String() + "\n"
	case "/etc/nsswitch.conf":
		return "hosts: files dns\n"
	case "/etc/hostname":
		return k.name + "\n"
	case "/etc/passwd":
		if k.files.tree.sealed() {
			return sealedPasswd
		}
	case "/etc/group":
		if k.files.tree.sealed() {
			return sealedGroup
		}
	}
	return ""
}
