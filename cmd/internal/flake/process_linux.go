package flake

import (
	"math/rand/v2"
	"os"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// tagProcess gives a process a random number as its limit on resident memory, which Linux
// ignores and all descendants inherit. It returns the number, or 0 if the process is gone or
// has a lower hard limit.
func tagProcess(pid int) uint64 {
	var limit unix.Rlimit
	if unix.Prlimit(pid, unix.RLIMIT_RSS, nil, &limit) != nil {
		return 0
	}
	limit.Cur = 1<<62 | rand.Uint64()>>2
	if unix.Prlimit(pid, unix.RLIMIT_RSS, &limit, nil) != nil {
		return 0
	}
	return limit.Cur
}

// killTagged kills the processes with a tag, also those that they start meanwhile.
func killTagged(tag uint64) {
	killed := make(map[int]bool)
	for more := tag != 0; more; {
		more = false
		entries, _ := os.ReadDir("/proc") // without it, they cannot be found
		for _, e := range entries {
			var limit unix.Rlimit
			pid, err := strconv.Atoi(e.Name())
			if err == nil && !killed[pid] && unix.Prlimit(pid, unix.RLIMIT_RSS, nil, &limit) == nil && limit.Cur == tag {
				syscall.Kill(pid, syscall.SIGKILL) // an error means that it has ended
				killed[pid], more = true, true
			}
		}
	}
}

// socketPair returns two connected sockets that keep the boundaries of messages.
func socketPair() (near, far *os.File, err error) {
	fds, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_SEQPACKET|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, nil, os.NewSyscallError("socketpair", err)
	}
	return os.NewFile(uintptr(fds[0]), "socket"), os.NewFile(uintptr(fds[1]), "socket"), nil
}
