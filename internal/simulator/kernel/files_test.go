//go:build linux

package kernel

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"
)

// call makes a system call as package syscall does: strings become pointers.
// What the kernel has no part in is made as it is.
func call(k *Kernel, trap uintptr, args ...any) (int, error) {
	var a [6]uintptr
	for i, v := range args {
		switch v := v.(type) {
		case int:
			a[i] = uintptr(v)
		case string:
			name := cstring(v)
			a[i] = address(&name[0])
			defer runtime.KeepAlive(name)
		case []byte:
			a[i] = address(&v[0])
		case []multiMessage:
			a[i] = address((*byte)(unsafe.Pointer(&v[0])))
		case *syscall.Stat_t:
			a[i] = address((*byte)(unsafe.Pointer(v)))
		}
	}
	r := Args{trap, a[0], a[1], a[2], a[3], a[4], a[5]}
	if k == nil { // there is only the real one
		return raw(r)
	}
	n, errno, done := k.Call(r)
	switch {
	case !done:
		return raw(r)
	case errno != 0:
		return 0, errno
	}
	return int(n), nil
}

const cwd = -100 // AT_FDCWD

func create(t *testing.T, k *Kernel, name string) int {
	t.Helper()
	return must[int](t)(call(k, syscall.SYS_OPENAT, cwd, name, syscall.O_CREAT|syscall.O_RDWR|syscall.O_EXCL, 0o600))
}

func stat(t *testing.T, k *Kernel, name string) syscall.Stat_t {
	t.Helper()
	st := new(syscall.Stat_t)
	must[int](t)(call(k, sysFstatat, cwd, name, st, 0))
	return *st
}

// Two processes can use one name for a temporary file, and both are gone at the end.
func TestTemporaryFiles(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	run(t, "own", func(t *testing.T, k *Kernel) {
		name := dir + "/x"
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, name, 0o700))
		fd := create(t, k, name+"/file")
		call(k, syscall.SYS_WRITE, fd, []byte("text"), 4)
		check(t, "size", stat(t, k, name+"/file").Size, 4)
		check(t, "by another name", stat(t, k, "//"+name+"/./file").Size, 4)
		if _, err := os.Stat(name); err == nil {
			t.Errorf("others see %s", name)
		}
		own, _ := filepath.Glob(dir + "/ijongo-*/x/file")
		check(t, "files", len(own), 1)
		k.Exit()
		left, _ := os.ReadDir(dir)
		check(t, "left", len(left), 0)
	})
	run(t, "of others", func(t *testing.T, k *Kernel) {
		if err := os.WriteFile(dir+"/old", []byte("old"), 0o600); err != nil {
			t.Fatal(err)
		}
		check(t, "size", stat(t, k, dir+"/old").Size, 3)
	})
	run(t, "by a directory", func(t *testing.T, k *Kernel) {
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/x", 0o700))
		d := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, dir, syscall.O_DIRECTORY, 0))
		must[int](t)(call(k, syscall.SYS_UNLINKAT, d, "x", 0x200))
		_, err := call(k, sysFstatat, cwd, dir+"/x", new(syscall.Stat_t), 0)
		check(t, "removed", err, syscall.ENOENT)
		k.Exit()
	})
}

// What a program sees of its files does not depend on the file system.
func TestStatus(t *testing.T) {
	dir := t.TempDir()
	run(t, "time", func(t *testing.T, k *Kernel) {
		create(t, k, dir+"/a")
		time.Sleep(time.Hour)
		fd := create(t, k, dir+"/b")
		time.Sleep(time.Hour)
		call(k, syscall.SYS_WRITE, fd, []byte("x"), 1)
		a, b := stat(t, k, dir+"/a"), stat(t, k, dir+"/b")
		check(t, "between", time.Duration(b.Mtim.Nano()-a.Mtim.Nano()), 2*time.Hour)
		check(t, "inodes", []uint64{a.Ino, b.Ino}, []int{1, 2})
	})
	run(t, "list", func(t *testing.T, k *Kernel) {
		for _, name := range []string{"d", "c", "e"} {
			create(t, k, dir+"/"+name)
		}
		fd := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, dir, syscall.O_DIRECTORY, 0))
		b := make([]byte, 4096)
		n := must[int](t)(call(k, syscall.SYS_GETDENTS64, fd, b, len(b)))
		names := ""
		for b = b[:n]; len(b) > 0; b = b[b[16]:] {
			names += " " + entryName(b)
		}
		check(t, "order", names, " . .. a b c d e")
	})
}

func TestLock(t *testing.T) {
	file := t.TempDir() + "/lock"
	run(t, "in one process", func(t *testing.T, k *Kernel) {
		a := create(t, k, file)
		b := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, file, syscall.O_RDWR, 0))
		must[int](t)(call(k, syscall.SYS_FLOCK, a, syscall.LOCK_EX))
		_, err := call(k, syscall.SYS_FLOCK, b, syscall.LOCK_EX|syscall.LOCK_NB)
		check(t, "busy", err, syscall.EWOULDBLOCK)
		go func() {
			time.Sleep(time.Minute)
			call(k, syscall.SYS_FLOCK, a, syscall.LOCK_UN)
		}()
		start := time.Now()
		must[int](t)(call(k, syscall.SYS_FLOCK, b, syscall.LOCK_EX))
		if d := time.Since(start); d < time.Minute || d > time.Minute+time.Second {
			t.Errorf("waited %v", d)
		}
	})
}

// A child process is real. The simulation waits for it.
func TestChild(t *testing.T) {
	start := func(t *testing.T, k *Kernel, script string) (pid, in, out int) {
		inR, inW, _ := k.Pipe()
		outR, outW, _ := k.Pipe()
		attr := &syscall.ProcAttr{Files: []uintptr{uintptr(inR), uintptr(outW), 2}, Env: []string{"PATH=/usr/bin:/bin"}}
		pid, err := k.Start("/bin/sh", []string{"sh", "-c", script}, attr, syscall.ForkExec)
		if err != nil {
			t.Fatal(err)
		}
		k.Close(inR)
		k.Close(outW)
		return pid, inW, outR
	}
	run(t, "input and output", func(t *testing.T, k *Kernel) {
		began := time.Now()
		pid, in, out := start(t, k, "read x; echo got $x; exit 3")
		k.Write(in, []byte("this\n"))
		k.Close(in)
		k.Wait(out, Read)
		check(t, "output", read(k, out), `"got this\n"`)
		status := make([]byte, 4)
		check(t, "wait", must[int](t)(call(k, syscall.SYS_WAIT4, pid, status, 0, 0)), pid)
		check(t, "code", status[1], 3)
		check(t, "end", read(k, out), `""`)
		check(t, "took", time.Since(began), childTakes)
		_, err := call(k, syscall.SYS_WAIT4, pid, status, 0, 0)
		check(t, "another wait", err, syscall.ECHILD)
	})
	run(t, "a conversation", func(t *testing.T, k *Kernel) {
		leaks := ""
		k.net.Leak = func(what string) { leaks += what }
		pid, in, out := start(t, k, "while read x; do echo $x; done")
		for _, word := range []string{"one\n", "two\n"} {
			k.Write(in, []byte(word))
			k.Wait(out, Read)
			check(t, "answer", read(k, out), `"`+strings.TrimSpace(word)+`\n"`)
		}
		call(k, syscall.SYS_KILL, pid, int(syscall.SIGKILL))
		status := make([]byte, 4)
		must[int](t)(call(k, syscall.SYS_WAIT4, pid, status, 0, 0))
		check(t, "killed by", status[0]&127, 9)
		check(t, "leaks", leaks, "")
	})
}

// Package net asks for the status of these files, and a small container may have none of them.
func TestOwnFilesThatTheHostLacks(t *testing.T) {
	run(t, "machine", func(t *testing.T, k *Kernel) {
		check(t, "root", k.Root(t.TempDir()), nil)
		for _, name := range []string{"/etc/hosts", "/etc/resolv.conf", "/etc/nsswitch.conf"} {
			k.files.tree.hidden[name] = true
			st := stat(t, k, name)
			check(t, "kind of "+name, st.Mode&syscall.S_IFMT, syscall.S_IFREG)
			check(t, name+" is old", st.Mtim.Nano() < k.net.Start.UnixNano(), true)
			check(t, "size of "+name, st.Size, len(contents(k, name)))
			check(t, "inode of "+name, stat(t, k, name).Ino, st.Ino)
		}
		check(t, "another file", errorOf(call(k, sysFstatat, cwd, "/etc/no such file", new(syscall.Stat_t), 0)), syscall.ENOENT)
	})
}

// A container's files are newer than the date of a saved scenario.
func TestOwnFilesAreOldOnEveryHost(t *testing.T) {
	run(t, "machine", func(t *testing.T, k *Kernel) {
		check(t, "root", k.Root(t.TempDir()), nil)
		for _, name := range []string{"/etc/resolv.conf", "/etc/nsswitch.conf"} {
			check(t, "time of "+name, stat(t, k, name).Mtim, syscall.Timespec{})
		}
	})
}
