//go:build go1.27

package fork

import (
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"
	"unsafe"
)

// fillWithAllKinds makes a directory with a file of each kind. They have the same times.
func fillWithAllKinds(dir string) {
	check(os.MkdirAll(dir+"/empty", 0o700))
	check(os.WriteFile(dir+"/first", []byte("linked"), 0o400))
	check(os.Link(dir+"/first", dir+"/second"))
	check(os.Symlink("nowhere", dir+"/symbolic"))
	check(syscall.Mkfifo(dir+"/fifo", 0o600))
	check(syscall.Mknod(dir+"/socket", syscall.S_IFSOCK|0o600, 0))
	for name, size := range map[string]int64{"/hole within": 1<<22 + 4, "/hole at the end": 1 << 23} {
		fd := create(dir+name, syscall.O_WRONLY)
		must(syscall.Pwrite(fd, []byte("data"), 1<<22))
		check(syscall.Ftruncate(fd, size))
		check(syscall.Close(fd))
	}
	check(os.WriteFile(dir+"/owned", nil, 0o600))
	if os.Getuid() == 0 {
		os.Chown(dir+"/owned", 1, 2) // a user namespace may lack these
	}
	check(syscall.Chmod(dir+"/owned", syscall.S_ISUID|0o777)) // beyond the umask, and lost by chown
	for _, name := range []string{"/empty", "/owned"} {
		if err := syscall.Setxattr(dir+name, "user.colour", []byte("red"), 0); err != syscall.EOPNOTSUPP {
			check(err)
		}
	}
	longAgo := &entry{stat: syscall.Stat_t{Mtim: syscall.Timespec{Sec: 1e9}}}
	for _, name := range append(glob(dir+"/*"), dir) {
		check(longAgo.stamp(name))
	}
}

// describe returns what a program can see of the files below a directory, but for their inodes.
func describe(dir string) (text string) {
	check(filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		check(err)
		var st syscall.Stat_t
		check(syscall.Lstat(name, &st))
		target, _ := os.Readlink(name) // most are no link
		colour := make([]byte, 3)
		syscall.Getxattr(name, "user.colour", colour) // and have none
		text += fmt.Sprintf("%s: mode %o, %d links, owner %d:%d, time %v, target %q, colour %q",
			name[len(dir):], st.Mode, st.Nlink, st.Uid, st.Gid, st.Mtim, target, colour)
		if d.Type().IsRegular() {
			text += fmt.Sprintf(", %d blocks, %d bytes with the sum %x", st.Blocks, st.Size, crc32.ChecksumIEEE([]byte(contents(name))))
		}
		text += "\n"
		return nil
	}))
	return text
}

func TestABranchHasTheSameFiles(t *testing.T) {
	c := newCluster(t)
	dir := diskOf(c.dir, 1) + "/kinds"
	fillWithAllKinds(dir)
	want := describe(dir)
	c.fork(c.snapshot())
	if got := describe(dir); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got := glob(c.dir + "/*"); len(got) != len(machineNames)+1 {
		t.Errorf("the run has %v, want only its disks and the shared file", got)
	}
}

// The simulated kernel knows files by their inodes, so the forks are told those of the copies.
func TestForksLearnTheInodesOfTheCopies(t *testing.T) {
	c := newCluster(t)
	dir := diskOf(c.dir, 1) + "/kinds"
	fillWithAllKinds(dir)
	before := inodes(dir)
	s := c.snapshot()
	c.fork(s)
	orders, copyOf := &s.head.Snapshot, map[uint64]uint64{}
	for i, c := range orders.Copies[:orders.Copied] {
		if copyOf[c.Of] = c.Inode; i > 0 && c.Of <= orders.Copies[i-1].Of {
			t.Errorf("inode %d follows %d", c.Of, orders.Copies[i-1].Of)
		}
	}
	for name, inode := range inodes(dir) {
		if got := copyOf[before[name]]; got != inode {
			t.Errorf("the copy of %s has the inode %d, and the forks are told %d", name, inode, got)
		}
	}
}

func inodes(dir string) map[string]uint64 {
	all := map[string]uint64{}
	for _, name := range glob(dir + "/*") {
		var st syscall.Stat_t
		check(syscall.Lstat(name, &st))
		all[name] = st.Ino
	}
	return all
}

// A time that Linux has given a file must not become one that the simulated kernel takes for its own.
func TestATimeOfTheHostStaysOne(t *testing.T) {
	name, whole := t.TempDir(), syscall.NsecToTimespec(int64(time.Hour))
	check((&entry{stat: syscall.Stat_t{Mtim: whole, Ctim: whole}}).stamp(name))
	var st syscall.Stat_t
	if check(syscall.Stat(name, &st)); st.Mtim.Sec != whole.Sec || st.Mtim.Nsec%1000 == 0 {
		t.Errorf("the copy has the time %v, want %v and no whole microsecond", st.Mtim, whole)
	}
}

func TestAReadOnlyDirectory(t *testing.T) {
	c := newCluster(t)
	dir := diskOf(c.dir, 1) + "/work"
	c.add("a")
	check(os.Chmod(dir, 0o500))
	s := c.snapshot()
	c.fork(s)
	c.want("a")
	if info, err := os.Stat(dir); err != nil || info.Mode().Perm() != 0o500 {
		t.Errorf("the copy is %v (error: %v)", info, err)
	}
	if err := withoutPrivileges(s.Close); err != nil {
		t.Error(err)
	}
}

// withoutPrivileges calls f on a thread that has to respect the modes of files, even as root.
func withoutPrivileges(f func() error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // the thread ends with the goroutine
		const version3, overrideModes = 0x20080522, 1<<1 | 1<<2
		header, sets := [2]uint32{version3}, [6]uint32{} // the effective capabilities come first
		call := func(trap uintptr) {
			if _, _, errno := syscall.RawSyscall(trap, uintptr(unsafe.Pointer(&header)), uintptr(unsafe.Pointer(&sets)), 0); errno != 0 {
				panic(errno)
			}
		}
		call(syscall.SYS_CAPGET)
		sets[0] &^= overrideModes
		call(syscall.SYS_CAPSET)
		done <- f()
	}()
	return <-done
}
