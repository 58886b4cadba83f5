//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// costs says what a system call takes, roughly as measured on a machine with
// little to do: without it, programs that work for a fixed time do far too much.
// What is not here is unknown: whether it gives the same answer in the next run,
// nobody can say.
var costs = [512]time.Duration{
	syscall.SYS_SOCKET: 2000, syscall.SYS_SOCKETPAIR: 3000, syscall.SYS_PIPE2: 2000,
	syscall.SYS_BIND: 500, syscall.SYS_LISTEN: 500, syscall.SYS_CONNECT: 10000,
	syscall.SYS_ACCEPT: 1500, syscall.SYS_ACCEPT4: 1500, syscall.SYS_SHUTDOWN: 2000,
	syscall.SYS_GETSOCKNAME: 150, syscall.SYS_GETPEERNAME: 150, syscall.SYS_GETSOCKOPT: 150, syscall.SYS_SETSOCKOPT: 200,
	syscall.SYS_RECVFROM: 700, syscall.SYS_RECVMSG: 800, syscall.SYS_SENDTO: 3000, syscall.SYS_SENDMSG: 3000,
	syscall.SYS_RECVMMSG: 1000, sysSendmmsg: 4000,
	syscall.SYS_SENDFILE: 1000, syscall.SYS_SPLICE: 1000,

	syscall.SYS_READ: 500, syscall.SYS_WRITE: 1500, syscall.SYS_READV: 600, syscall.SYS_WRITEV: 1800,
	syscall.SYS_PREAD64: 500, syscall.SYS_PWRITE64: 1500, syscall.SYS_PREADV: 600, syscall.SYS_PWRITEV: 1800, sysCopyFileRange: 3000,
	syscall.SYS_OPENAT: 2000, syscall.SYS_CLOSE: 500, syscall.SYS_DUP: 200, syscall.SYS_DUP3: 200,
	syscall.SYS_FSTAT: 300, sysFstatat: 800, syscall.SYS_FACCESSAT: 800, sysFaccessat2: 800, syscall.SYS_READLINKAT: 800,
	syscall.SYS_LSEEK: 100, syscall.SYS_GETDENTS64: 3000, syscall.SYS_FCNTL: 150, syscall.SYS_IOCTL: 200,
	syscall.SYS_FTRUNCATE: 3000, syscall.SYS_TRUNCATE: 4000, syscall.SYS_FALLOCATE: 5000, syscall.SYS_FADVISE64: 300,
	syscall.SYS_FSYNC: 1000, syscall.SYS_FDATASYNC: 1000, syscall.SYS_SYNC_FILE_RANGE: 1000, syscall.SYS_SYNC: 1000, sysSyncfs: 1000, // and the disk
	syscall.SYS_UNLINKAT: 8000, syscall.SYS_MKDIRAT: 8000, syscall.SYS_MKNODAT: 8000,
	syscall.SYS_RENAMEAT: 8000, sysRenameat2: 8000, syscall.SYS_LINKAT: 8000, syscall.SYS_SYMLINKAT: 8000,
	syscall.SYS_FCHMOD: 1000, syscall.SYS_FCHMODAT: 1500, syscall.SYS_FCHOWN: 1000, syscall.SYS_FCHOWNAT: 1500, syscall.SYS_UTIMENSAT: 1500,
	syscall.SYS_CHDIR: 800, syscall.SYS_FCHDIR: 300, syscall.SYS_GETCWD: 400, syscall.SYS_STATFS: 800, syscall.SYS_FSTATFS: 400,
	syscall.SYS_FLOCK: 400, syscall.SYS_UMASK: 100,

	syscall.SYS_MMAP: 2000, syscall.SYS_MUNMAP: 3000, syscall.SYS_MADVISE: 1000, syscall.SYS_MSYNC: 1000, syscall.SYS_MLOCK: 1000,
	syscall.SYS_MUNLOCK: 1000, syscall.SYS_MPROTECT: 1000, syscall.SYS_MREMAP: 3000,

	syscall.SYS_UNAME: 200, syscall.SYS_SYSINFO: 300, syscall.SYS_GETRUSAGE: 300, syscall.SYS_GETRLIMIT: 100, syscall.SYS_SETRLIMIT: 100, syscall.SYS_PRLIMIT64: 150,
	syscall.SYS_GETUID: 50, syscall.SYS_GETEUID: 50, syscall.SYS_GETGID: 50, syscall.SYS_GETEGID: 50, syscall.SYS_GETGROUPS: 100,
	syscall.SYS_CLOCK_GETTIME: 50, syscall.SYS_NANOSLEEP: 500, sysGetrandom: 300, syscall.SYS_SCHED_YIELD: 300,
	syscall.SYS_KILL: 1000, syscall.SYS_WAIT4: 1000, syscall.SYS_WAITID: 1000, sysPidfdOpen: 500,
}

// latency draws how long it takes until data is on the disk: mostly less than a
// millisecond, now and then some.
func (f *files) latency() time.Duration {
	return 100*time.Microsecond + time.Duration(draw(&f.k.random)%uint64(400*time.Microsecond))<<(draw(&f.k.random)%4)
}
