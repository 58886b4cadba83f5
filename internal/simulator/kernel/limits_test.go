//go:build linux

package kernel

import (
	"os"
	"strings"
	"syscall"
	"testing"
)

func limitFiles(k *Kernel, soft, hard uint64) error {
	return errorOf(call(k, syscall.SYS_PRLIMIT64, PID, syscall.RLIMIT_NOFILE, bytesAt(&syscall.Rlimit{Cur: soft, Max: hard}), 0))
}

func TestLimits(t *testing.T) {
	run(t, "open files", func(t *testing.T, k *Kernel) {
		var host, after syscall.Rlimit
		limit := new(syscall.Rlimit)
		check(t, "the host's", syscall.Getrlimit(syscall.RLIMIT_NOFILE, &host), nil)
		must[int](t)(call(k, syscall.SYS_GETRLIMIT, syscall.RLIMIT_NOFILE, bytesAt(limit)))
		check(t, "at first", *limit, "{1048576 1048576}")
		check(t, "soft above hard", limitFiles(k, 2, 1), syscall.EINVAL)
		check(t, "above nr_open", limitFiles(k, 1, unlimited), syscall.EPERM)
		check(t, "lowered", limitFiles(k, 100, 200), nil)
		_, line, _ := strings.Cut(contents(k, "/proc/self/limits"), "Max open files")
		check(t, "in /proc", strings.Fields(line)[:3], "[100 200 files]")
		check(t, "raised by root only", limitFiles(k, 100, 201) == nil, os.Geteuid() == 0)
		check(t, "the host's", syscall.Getrlimit(syscall.RLIMIT_NOFILE, &after), nil)
		check(t, "the host's is untouched", after, host)
	})
	run(t, "each call", func(t *testing.T, k *Kernel) {
		listener := listen(t, k, "127.0.0.1:80", 1)
		dial(t, k, "127.0.0.1:80")
		file := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, "/dev/null", 0, 0))
		const open = 3 + 3
		for _, c := range []struct {
			trap  uintptr
			args  []any
			needs uint64
		}{
			{syscall.SYS_OPENAT, []any{cwd, "/dev/null", 0}, 1},
			{syscall.SYS_OPENAT, []any{cwd, "/proc/meminfo", 0}, 1},
			{sysMemfd, []any{"name", 0}, 1},
			{syscall.SYS_DUP, []any{file}, 1},
			{syscall.SYS_DUP, []any{listener}, 1},
			{syscall.SYS_FCNTL, []any{file, syscall.F_DUPFD_CLOEXEC, 0}, 1},
			{syscall.SYS_FCNTL, []any{listener, syscall.F_DUPFD, 0}, 1},
			{syscall.SYS_SOCKET, []any{syscall.AF_INET, syscall.SOCK_STREAM}, 1},
			{syscall.SYS_ACCEPT4, []any{listener}, 1}, // the connection waits meanwhile
			{syscall.SYS_EPOLL_CREATE1, nil, 1},
			{syscall.SYS_EVENTFD2, nil, 1},
			{syscall.SYS_INOTIFY_INIT1, nil, 1},
			{syscall.SYS_PIPE2, []any{make([]byte, 8)}, 2},
		} {
			name := callName(c.trap)
			check(t, "setrlimit", limitFiles(k, open+c.needs-1, 100), nil)
			check(t, name+" at the limit", errorOf(call(k, c.trap, c.args...)), syscall.EMFILE)
			check(t, "setrlimit", limitFiles(k, open+c.needs, 100), nil)
			fd, err := call(k, c.trap, c.args...)
			if check(t, name+" below it", err, nil); c.needs == 1 {
				call(k, syscall.SYS_CLOSE, fd)
			}
		}
		check(t, "dup3 beyond it", errorOf(call(k, syscall.SYS_DUP3, file, 99, 0)), syscall.EBADF)
		call(k, syscall.SYS_CLOSE, file)
	})
}
