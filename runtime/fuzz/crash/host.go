package crash

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"syscall"
)

// OOMKills returns how many processes Linux has killed for lack of memory, also that of a
// control group. It returns 0 if the system does not say.
func OOMKills() (n uint64) {
	text, _ := os.ReadFile("/proc/vmstat")
	scanAfter(string(text), "\noom_kill ", "%d", &n)
	return n
}

// scanAfter scans what follows a label. Values that are not there stay as they are.
func scanAfter(text, label, format string, values ...interface{}) {
	if i := strings.Index(text, label); i >= 0 {
		fmt.Sscanf(text[i+len(label):], format, values...)
	}
}

// hostRefused reports whether a process that is out of memory has met a limit of the host
// before its own. Without one, Linux refuses only requests that no machine could grant.
func (p Process) hostRefused(line, lead string) bool {
	var asked, used int64
	scanAfter(lead, "runtime: out of memory: cannot allocate ", "%d-byte block (%d in use)", &asked, &used)
	if p.MemLimit > 0 && (asked+used > p.MemLimit || p.peak() > p.MemLimit/2) {
		return false
	}
	reserved := line == "fatal error: runtime: out of memory" // it has got the address space
	mode, _ := os.ReadFile("/proc/sys/vm/overcommit_memory")
	return string(mode) == "2\n" || !reserved && limited(syscall.RLIMIT_AS) || p.MemLimit == 0 && limited(syscall.RLIMIT_DATA)
}

// peak returns the most memory that the process or a child has had, in bytes, or 0.
func (p Process) peak() int64 {
	if p.State == nil || runtime.GOOS != "linux" {
		return 0
	}
	return int64(p.State.SysUsage().(*syscall.Rusage).Maxrss) << 10
}

func limited(resource int) bool { return limit(resource) < 1<<62 }

func limit(resource int) uint64 {
	var l syscall.Rlimit
	if syscall.Getrlimit(resource, &l) != nil {
		return 1 << 62
	}
	return uint64(l.Cur)
}

// SharedMemory returns the directory for the files that ijongo's processes share. It is in
// memory where that is possible.
func SharedMemory() string {
	const shm = "/dev/shm"
	if info, err := os.Stat(shm); err == nil && info.IsDir() {
		return shm
	}
	return os.TempDir()
}

// Full returns an [Error] if the file system of dir has less than so many bytes free, or no inode.
func Full(dir string, least uint64) error {
	var fs syscall.Statfs_t
	if syscall.Statfs(dir, &fs) != nil || fs.Blocks == 0 { // it does not say
		return nil
	}
	if free := uint64(fs.Bavail) * uint64(fs.Bsize); free < least {
		return &Error{Lack: Space, Detail: fmt.Sprintf("%s has %d kB left", dir, free>>10)}
	}
	if fs.Files > 0 && fs.Ffree == 0 {
		return &Error{Lack: Space, Detail: dir + " has no inodes left"}
	}
	return nil
}

// The host is short of a resource if it has less than this. A failed run has cleaned up, so
// more than nothing may be left.
const (
	littleSpace    = 64 << 20
	fewDescriptors = 256
)

// Behind returns an [Error] if the text of a failure mentions a lack of resources, and the host
// has that lack. Tests also inject such errors, so the text alone proves nothing.
func Behind(text string) error {
	if lackIn(text) == "" {
		return nil
	}
	for _, line := range strings.Split(text, "\n") {
		if lack := lackIn(line); lack != "" && confirms(lack, line) {
			return &Error{Lack: lack, Detail: strings.TrimSpace(line)}
		}
	}
	return nil
}

func confirms(lack Resource, line string) bool {
	switch lack {
	case Space:
		return Full(os.TempDir(), littleSpace) != nil || Full(".", littleSpace) != nil
	case Descriptors:
		open, err := os.ReadDir("/dev/fd")
		return err != nil && lackIn(err.Error()) == lack || limit(syscall.RLIMIT_NOFILE) < uint64(len(open))+fewDescriptors
	}
	return strings.Contains(line, "fork/exec ") // nothing shows afterwards that a fork was refused
}
