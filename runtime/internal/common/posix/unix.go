//go:build go1.27 && !windows

package posix

import (
	"os"
	"runtime"
	"syscall"
	"time"
)

// Map maps the beginning of a file, to be shared and written.
func Map(f *os.File, size int) ([]byte, error) {
	return syscall.Mmap(int(f.Fd()), 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
}

// Unmap undoes Map.
func Unmap(b []byte) error { return syscall.Munmap(b) }

// The resources that have limits.
const (
	AddressSpace = syscall.RLIMIT_AS
	Data         = syscall.RLIMIT_DATA
	Descriptors  = syscall.RLIMIT_NOFILE
)

// Limit returns the soft limit of a resource.
func Limit(resource int) uint64 {
	var l syscall.Rlimit
	if syscall.Getrlimit(resource, &l) != nil {
		return NoLimit
	}
	return uint64(l.Cur)
}

// SetLimit sets both limits of a resource.
func SetLimit(resource int, n uint64) error {
	return syscall.Setrlimit(resource, &syscall.Rlimit{Cur: n, Max: n})
}

// CPU returns the time that this process and the children it has reaped have used.
func CPU() (sum time.Duration) {
	for _, who := range [...]int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		if syscall.Getrusage(who, &u) == nil { // it fails for other arguments only
			sum += time.Duration(u.Utime.Nano() + u.Stime.Nano())
		}
	}
	return sum
}

// Peak returns the most memory that a process or one of its children has had, in bytes, or 0.
func Peak(state *os.ProcessState) int64 {
	if state == nil || runtime.GOOS != "linux" {
		return 0
	}
	return int64(state.SysUsage().(*syscall.Rusage).Maxrss) << 10
}

// SpaceOf describes the file system of a directory.
func SpaceOf(dir string) (Space, error) {
	var fs syscall.Statfs_t
	if err := syscall.Statfs(dir, &fs); err != nil {
		return Space{}, &os.PathError{Op: "statfs", Path: dir, Err: err}
	}
	block := uint64(fs.Bsize)
	noexec := uint64(8) // ST_NOEXEC
	if runtime.GOOS != "linux" {
		noexec = 4 // MNT_NOEXEC
	}
	return Space{
		Size: uint64(fs.Blocks) * block, Free: uint64(fs.Bavail) * block,
		NoInodes: fs.Files > 0 && fs.Ffree == 0, Noexec: uint64(fs.Flags)&noexec != 0,
	}, nil
}

// Sync writes the changes of all files to their disks.
func Sync() { syscall.Sync() }

// Writable reports whether this user can make files in a directory.
func Writable(dir string) bool {
	const writeAndSearch = 2 | 1
	return syscall.Access(dir+"/.", writeAndSearch) == nil
}

// Stat returns what only the system knows of a file: its owner, links, and allocated bytes.
func Stat(info os.FileInfo) (uid int, links, allocated int64) {
	s := info.Sys().(*syscall.Stat_t)
	return int(s.Uid), int64(s.Nlink), int64(s.Blocks) * 512
}
