//go:build !windows

package posix

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// Kill sends a signal to a process, or for a negative number to a process group.
func Kill(pid int, s syscall.Signal) error { return syscall.Kill(pid, s) }

// OwnGroup returns the attributes of a process that leads a new process group.
func OwnGroup() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }

// The operations of Flock.
const (
	Shared    = syscall.LOCK_SH
	Exclusive = syscall.LOCK_EX
	NoWait    = syscall.LOCK_NB
)

// Flock locks a file until it is closed.
func Flock(f *os.File, how int) error { return syscall.Flock(int(f.Fd()), how) }

// Private reports whether a file is a directory to which only this user has access.
func Private(info fs.FileInfo) bool {
	return info.Mode() == fs.ModeDir|0o700 && Owns(info)
}

// Owns reports whether a file belongs to this user.
func Owns(info fs.FileInfo) bool { return int(info.Sys().(*syscall.Stat_t).Uid) == os.Getuid() }

// LastRead returns the access time of a file, or the zero time if it is missing. Linux updates it at least daily,
// unless the file system is mounted noatime.
func LastRead(name string) time.Time {
	var stat unix.Stat_t
	if unix.Stat(name, &stat) != nil {
		return time.Time{}
	}
	return time.Unix(stat.Atim.Unix())
}

// View maps the beginning of a file for reading.
func View(f *os.File, size int) ([]byte, error) {
	return syscall.Mmap(int(f.Fd()), 0, size, syscall.PROT_READ, syscall.MAP_SHARED)
}

// Unmap undoes View.
func Unmap(b []byte) error { return syscall.Munmap(b) }

// CanCreate reports whether this user can make files in a directory, after making it if necessary.
func CanCreate(dir string) bool {
	const writeAndSearch = 2 | 1
	err := syscall.Access(dir, writeAndSearch)
	if parent := filepath.Dir(dir); err == syscall.ENOENT && parent != dir {
		return CanCreate(parent)
	}
	return err == nil
}

// WaitStatus returns the status with the bits that wait4 has stored.
func WaitStatus(bits uint32) syscall.WaitStatus { return syscall.WaitStatus(bits) }
