//go:build linux

package kernel

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// bothTrees runs a test in a single process and on a machine. It returns what they report as leaks.
func bothTrees(t *testing.T, f func(t *testing.T, k *Kernel)) (leaks []string) {
	for _, kind := range []string{"process", "machine"} {
		run(t, kind, func(t *testing.T, k *Kernel) {
			k.net.Leak = func(what string) { leaks = append(leaks, what) }
			if kind == "machine" {
				check(t, "root", k.Root(t.TempDir()), nil)
			}
			f(t, k)
		})
	}
	return leaks
}

func linkAt(k *Kernel, name string) string {
	b := make([]byte, pathMax)
	n, err := call(k, syscall.SYS_READLINKAT, cwd, name, b, len(b))
	if err != nil {
		return err.Error()
	}
	return string(b[:n])
}

func TestPseudoFiles(t *testing.T) {
	leaks := bothTrees(t, func(t *testing.T, k *Kernel) {
		for _, r := range append(k.sysFiles(), procFiles...) {
			binary := strings.HasSuffix(r.name, "/cmdline") || r.name == "/proc/self/auxv"
			if r.kind == 0 && (!strings.HasSuffix(contents(k, r.name), "\n") && !binary || stat(t, k, r.name).Mode != r.mode()) {
				t.Errorf("%s: %q", r.name, contents(k, r.name))
			}
		}
		link := t.TempDir() + "/link"
		check(t, "symlink", os.Symlink("/proc/self/comm", link), nil)
		for _, name := range []string{"/proc/1000/comm", "/proc//self/./comm", "/proc/thread-self/comm", "/proc/1000/task/1000/comm", link} {
			check(t, name, contents(k, name), "program\n")
		}
		for name, want := range map[string]error{
			"/sys/kernel/notes": syscall.ENOENT, "/proc/1/environ": syscall.ENOENT, "/proc/2/status": syscall.ENOENT, "/proc/" + decimal(os.Getpid()+PID) + "/stat": syscall.ENOENT,
			"/proc/meminfo/": syscall.ENOTDIR, "/proc/self": syscall.EISDIR,
		} {
			check(t, name, contents(k, name), want)
		}
		check(t, "self", linkAt(k, "/proc/self"), PID)
		check(t, "exe", linkAt(k, "/proc/1000/exe"), must[string](t)(os.Executable()))
		check(t, "to write", errorOf(call(k, syscall.SYS_OPENAT, cwd, "/proc/sys/vm/swappiness", syscall.O_WRONLY, 0)), k.denyWrite())
		check(t, "cgroups", statfs(t, k, cgroupDir).Type, cgroup2Magic)
		check(t, "interfaces", ls(t, k, "/sys/class/net"), "eth0 lo")

		dir := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, cpuDir, syscall.O_DIRECTORY, 0))
		fd, st := must[int](t)(call(k, syscall.SYS_OPENAT, dir, "online", 0, 0)), new(syscall.Stat_t)
		must[int](t)(call(k, syscall.SYS_FSTAT, fd, st))
		check(t, "by a directory", *st, stat(t, k, cpuDir+"/online"))

		socket := listen(t, k, "10.0.0.1:80", 1)
		open := strings.Fields(ls(t, k, "/proc/self/fd"))
		for _, fd := range []int{2, dir, fd, socket} {
			check(t, "descriptor "+decimal(fd)+" is listed", slices.Contains(open, decimal(fd)), true)
		}
		check(t, "socket", linkAt(k, procFD(socket)), "socket:[1]")
		check(t, "listener", strings.Fields(strings.Split(contents(k, "/proc/self/net/tcp"), "\n")[1])[:4], "[0: 0100000A:0050 00000000:0000 0A]")
	})
	check(t, "leaks", leaks, "[]")
}

func TestOtherProcFilesLeak(t *testing.T) {
	leaks := bothTrees(t, func(t *testing.T, k *Kernel) {
		contents(k, "/proc/self/maps")
		stat(t, k, "/proc/sys/kernel/domainname")
	})
	check(t, "leaks", leaks, slices.Repeat([]string{"reads /proc/self/maps", "reads /proc/sys/kernel/domainname"}, 2))
}

func TestPseudoFilesAgreeWithCalls(t *testing.T) {
	bothTrees(t, func(t *testing.T, k *Kernel) {
		field := func(file, after string) int {
			_, rest, _ := strings.Cut(contents(k, file), after)
			return must[int](t)(strconv.Atoi(strings.Fields(rest)[0]))
		}
		info, usage, names := new(syscall.Sysinfo_t), new(syscall.Rusage), new(syscall.Utsname)
		must[int](t)(call(k, syscall.SYS_SYSINFO, bytesAt(info)))
		must[int](t)(call(k, syscall.SYS_GETRUSAGE, 0, bytesAt(usage)))
		must[int](t)(call(k, syscall.SYS_UNAME, bytesAt(names)))
		check(t, "memory", field("/proc/meminfo", "MemTotal:")<<10, info.Totalram)
		check(t, "free", field("/proc/meminfo", "MemFree:")<<10, info.Freeram)
		check(t, "resident", field("/proc/self/status", "VmHWM:"), usage.Maxrss)
		check(t, "pages", field("/proc/self/statm", " ")*os.Getpagesize()>>10, usage.Maxrss)
		check(t, "processors", strings.Count(contents(k, "/proc/cpuinfo"), "processor\t"), 4)
		check(t, "release", contents(k, "/proc/sys/kernel/osrelease"), strings.TrimRight(string(bytesAt(&names.Release)), "\x00")+"\n")
		check(t, "fields of stat", len(strings.Fields(contents(k, "/proc/self/stat"))), 52)
	})
}

func TestOpenPseudoFileIsMadeAgain(t *testing.T) {
	bothTrees(t, func(t *testing.T, k *Kernel) {
		fd, b := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, "/proc/uptime", 0, 0)), make([]byte, 100)
		readLater := func(trap uintptr, size, offset int) string {
			time.Sleep(time.Second)
			return string(b[:must[int](t)(call(k, trap, fd, b, size, offset))])
		}
		check(t, "the first bytes", readLater(syscall.SYS_READ, 2, 0), "1.")
		check(t, "the rest of that text", readLater(syscall.SYS_READ, len(b), 0), "00 4.00\n")
		must[int](t)(call(k, syscall.SYS_LSEEK, fd, 0, seekStart))
		check(t, "after a seek", readLater(syscall.SYS_READ, len(b), 0), "3.00 12.00\n")
		check(t, "at the offset 0", readLater(syscall.SYS_PREAD64, len(b), 0), "4.00 16.00\n")
		time.Sleep(time.Second)
		check(t, "by its descriptor", contents(k, procFD(fd)), "5.00 20.00\n")
	})
}

func TestAncestorsExist(t *testing.T) {
	leaks := bothTrees(t, func(t *testing.T, k *Kernel) {
		var names []string
		for pid := must[int](t)(call(k, syscall.SYS_GETPPID)); pid != 0; {
			check(t, "signal 0", errorOf(call(k, syscall.SYS_KILL, pid, 0)), nil)
			check(t, "SIGCONT", errorOf(call(k, syscall.SYS_KILL, pid, int(syscall.SIGCONT))), syscall.EPERM)
			check(t, "group", must[int](t)(call(k, syscall.SYS_GETPGID, pid)), pid)
			fields := strings.Fields(contents(k, "/proc/"+decimal(pid)+"/stat"))
			if len(fields) != 52 {
				t.Fatalf("stat of %d: %q", pid, fields)
			}
			check(t, "status", strings.Contains(contents(k, "/proc/"+decimal(pid)+"/status"), "\nPPid:\t"+fields[3]+"\n"), true)
			names, pid = append(names, fields[1]), must[int](t)(strconv.Atoi(fields[3]))
		}
		check(t, "ancestors", names, "[(sh) (init)]")
		check(t, "parent in stat", strings.Fields(contents(k, "/proc/self/stat"))[3], parentPID)
	})
	check(t, "leaks", leaks, "[]")
}
