//go:build linux

package kernel

import (
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

// files are those of the machine. They are the real ones, without what would
// differ in the next run: numbers of inodes, times, the order in which a
// directory lists its entries, and names of temporary files.
type files struct {
	sync.Mutex
	k      *Kernel
	tree   *tree
	disk   *disk
	open   map[int]*file // by descriptor
	inodes inodes
	last   uint64 // number of an inode
	began  syscall.Timespec
	stat   syscall.Stat_t // for calls of the kernel itself
	dir    [4096]byte     // likewise

	mappings []mapping
	printed  lines
}

// A file is what an open descriptor refers to.
type file struct {
	place
	flags uintptr // with which it was opened
	inode *inode
	list  *listing // once a directory was read
}

// An inode gets its number when the program first sees it.
type inode struct {
	id      identity
	number  uint64
	changed syscall.Timespec // by this program, on the clock of the simulation
	chosen  bool             // the program has set the times itself

	// For a file on a disk that may lose what was not synced:
	length   int64
	writes   []write  // that are not on the disk
	unsynced int64    // bytes that these take, about
	dirty    bool     // the disk knows of them
	opened   int      // descriptors of the program
	held     int      // our own one, or 0
	mapped   bool     // the program writes to it through memory
	image    []extent // how it was then when it was synced last
}

func newFiles(k *Kernel) *files {
	f := &files{k: k, tree: newTree(), open: map[int]*file{}}
	if _, err := raw(Args{Trap: syscall.SYS_CLOCK_GETTIME, B: uintptr(unsafe.Pointer(&f.began))}); err != nil {
		panic("kernel: clock_gettime: " + err.Error())
	}
	return f
}

func clock() syscall.Timespec { return syscall.NsecToTimespec(time.Now().UnixNano()) }

// touch notes that the program changes a file.
func (i *inode) touch() { i.changed, i.chosen = clock(), false }

// stamp gives a file that the machine keeps its time on the clock of the simulation.
func (i *inode) stamp(fd int) {
	if i.changed != (syscall.Timespec{}) && !i.chosen {
		times := &[2]syscall.Timespec{i.changed, i.changed}
		raw(Args{Trap: syscall.SYS_UTIMENSAT, A: uintptr(fd), C: address((*byte)(unsafe.Pointer(times)))})
	}
}

// stamp does so for all files that are open.
func (f *files) stamp() {
	for fd, o := range f.open {
		if f.disk != nil && o.own {
			o.inode.stamp(fd)
		}
	}
}

func (f *files) inode(st *syscall.Stat_t) *inode {
	id := identity{uint64(st.Dev), st.Ino}
	at, ok := f.inodes.search(id)
	if !ok {
		f.last++
		f.inodes = slices.Insert(f.inodes, at, &inode{id: id, number: f.last})
	}
	return f.inodes[at]
}

// disguise takes out of a status what would differ in the next run.
func (f *files) disguise(st *syscall.Stat_t) {
	i := f.inode(st)
	late := f.disk != nil && time.Now().UnixNano() < st.Mtim.Nano() // a look takes time, so it must not depend on real times
	st.Ino = i.number
	st.Blocks = (st.Size + 511) / 512
	switch {
	case i.chosen:
	case i.changed != syscall.Timespec{}:
		st.Mtim = i.changed
	case late, st.Mtim.Sec >= f.began.Sec-1: // by somebody else, or in a way that nobody noticed
		st.Mtim = syscall.NsecToTimespec(f.k.net.Start.UnixNano())
	}
	st.Atim, st.Ctim = st.Mtim, st.Mtim
}

// opened remembers an open file: later calls want to know about it.
func (f *files) opened(fd int, p place, flags uintptr) (*file, error) {
	if _, err := raw(Args{Trap: syscall.SYS_FSTAT, A: uintptr(fd), B: uintptr(unsafe.Pointer(&f.stat))}); err != nil {
		return nil, err
	}
	i := f.inode(&f.stat)
	if flags&(syscall.O_CREAT|syscall.O_TRUNC) != 0 && f.stat.Size == 0 {
		i.touch()
	}
	i.length = f.stat.Size
	i.opened++
	p.mode = f.stat.Mode
	o := &file{place: p, flags: flags, inode: i}
	f.open[fd] = o
	if varies(p.name) {
		f.k.net.leak("reads " + p.name)
	}
	return o, nil
}

// Waits is called when the program waits for what is not simulated, such as a
// terminal or an inotify descriptor.
func (k *Kernel) Waits() { k.net.leak("waits for a real file") }

// varies reports whether a file says something else each time.
func varies(name string) bool {
	return strings.HasPrefix(name, "/proc/") && !strings.HasPrefix(name, "/proc/sys/") || strings.HasPrefix(name, "/dev/") && strings.HasSuffix(name, "random")
}

const atSymlinkNofollow = 0x100

// memfd is a file with a text that lies in memory.
func memfd(text string) (int, error) {
	name := cstring("ijongo")
	const closeOnExec = 1
	fd, err := raw(Args{Trap: sysMemfd, A: address(&name[0]), B: closeOnExec})
	if err != nil {
		return 0, err
	}
	b := cstring(text)
	if _, err = raw(Args{Trap: syscall.SYS_PWRITE64, A: uintptr(fd), B: address(&b[0]), C: uintptr(len(text))}); err != nil {
		raw(Args{Trap: syscall.SYS_CLOSE, A: uintptr(fd)})
		return 0, err
	}
	return fd, nil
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
	case "/etc/hostname", "/proc/sys/kernel/hostname":
		return k.name + "\n"
	case "/proc/sys/net/core/somaxconn": // the longest backlog
		return "4096\n"
	case "/proc/self/stat", "/proc/1000/stat": // 100 MB, of which half are in use, and no time
		return "1000 (program) R 1 1000 1000 0 -1 4194304 0 0 0 0 0 0 0 0 20 0 4 0 1 104857600 12800" + strings.Repeat(" 0", 28) + "\n"
	}
	return ""
}
