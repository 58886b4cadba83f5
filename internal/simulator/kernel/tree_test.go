//go:build linux

package kernel

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// boot starts a machine that has a folder of its own.
func boot(t *testing.T, dir string, real ...string) *Kernel {
	t.Helper()
	k := NewNetwork(1).Machine("a", Inet("10.0.0.1:0").IP)
	if err := k.Root(dir, real...); err != nil {
		t.Fatal(err)
	}
	return k
}

// put writes a file as a program does.
func put(t *testing.T, k *Kernel, name, text string) (fd int) {
	t.Helper()
	fd = must[int](t)(call(k, syscall.SYS_OPENAT, cwd, name, syscall.O_CREAT|syscall.O_RDWR|syscall.O_TRUNC, 0o600))
	if text != "" {
		check(t, "written to "+name, must[int](t)(call(k, syscall.SYS_WRITE, fd, []byte(text), len(text))), len(text))
	}
	return fd
}

// contents is what a program reads from a file, or the error.
func contents(k *Kernel, name string) string {
	fd, err := call(k, syscall.SYS_OPENAT, cwd, name, syscall.O_RDONLY, 0)
	if err != nil {
		return err.Error()
	}
	defer call(k, syscall.SYS_CLOSE, fd)
	b := make([]byte, 1<<16)
	n, err := call(k, syscall.SYS_READ, fd, b, len(b))
	if err != nil {
		return err.Error()
	}
	return string(b[:n])
}

// ls is what a program finds in a folder.
func ls(t *testing.T, k *Kernel, dir string) string {
	t.Helper()
	fd := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, dir, syscall.O_DIRECTORY, 0))
	defer call(k, syscall.SYS_CLOSE, fd)
	b := make([]byte, 1<<16)
	var names []string
	for b = b[:must[int](t)(call(k, syscall.SYS_GETDENTS64, fd, b, len(b)))]; len(b) > 0; b = b[b[16]:] {
		if name := entryName(b); name != "." && name != ".." {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

func errorOf(_ int, err error) error { return err }

// realFiles makes a folder with files that no machine has made:
//
//	a  old/b
func realFiles(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	for _, name := range []string{"a", "old/b"} {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte("real"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// Two machines use the same names for files of their own. Each finds its own again
// when it starts once more.
func TestTwoMachines(t *testing.T) {
	real := realFiles(t)
	trees := map[string]string{"a": t.TempDir(), "b": t.TempDir()}
	for name, dir := range trees {
		k := boot(t, dir)
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, real+"/data", 0o700))
		put(t, k, real+"/data/x", name)
		check(t, "folder", ls(t, k, real), "a data old")
	}
	for name, dir := range trees {
		check(t, "file of "+name, contents(boot(t, dir), real+"/data/x"), name)
	}
	if _, err := os.Stat(real + "/data"); !os.IsNotExist(err) {
		t.Errorf("there is a real one: %v", err)
	}
}

// A machine may change, rename and remove real files. Nobody else sees that.
func TestRealFiles(t *testing.T) {
	for _, test := range []struct {
		name string
		do   func(k *Kernel, dir string) error
		want string // what is then in the folder, and in a
	}{
		{"read", func(k *Kernel, dir string) error { return nil }, "a old: real"},
		{"write", func(k *Kernel, dir string) error {
			fd, _ := call(k, syscall.SYS_OPENAT, cwd, dir+"/a", syscall.O_WRONLY|syscall.O_APPEND, 0)
			return errorOf(call(k, syscall.SYS_WRITE, fd, []byte("ly"), 2))
		}, "a old: really"},
		{"truncate", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_TRUNCATE, dir+"/a", 2))
		}, "a old: re"},
		{"unlink", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/a", 0))
		}, "old: no such file or directory"},
		{"unlink a folder", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/old", 0))
		}, "is a directory"},
		{"remove a folder", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/old", removeDir))
		}, "directory not empty"},
		{"rename", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_RENAMEAT, cwd, dir+"/old/b", cwd, dir+"/a"))
		}, "a old: real"},
		{"rename a folder", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_RENAMEAT, cwd, dir+"/old", cwd, dir+"/new"))
		}, "invalid cross-device link"},
		{"a folder once more", func(k *Kernel, dir string) error {
			call(k, syscall.SYS_UNLINKAT, cwd, dir+"/old/b", 0)
			call(k, syscall.SYS_UNLINKAT, cwd, dir+"/old", removeDir)
			call(k, syscall.SYS_MKDIRAT, cwd, dir+"/old", 0o700)
			return errorOf(call(k, syscall.SYS_RENAMEAT, cwd, dir+"/old", cwd, dir+"/new"))
		}, "a new: real"},
		{"make what is there", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/old", 0o700))
		}, "file exists"},
		{"below a file", func(k *Kernel, dir string) error {
			return errorOf(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/a/b", 0o700))
		}, "not a directory"},
	} {
		t.Run(test.name, func(t *testing.T) {
			real, own := realFiles(t), t.TempDir()
			k := boot(t, own)
			got := ""
			if err := test.do(k, real); err != nil {
				got = err.Error()
			} else {
				got = ls(t, k, real) + ": " + contents(k, real+"/a")
				k = boot(t, own)
				check(t, "after a restart", ls(t, k, real)+": "+contents(k, real+"/a"), test.want)
			}
			check(t, "got", got, test.want)
			check(t, "the real one", contents(NewNetwork(1).Machine("b", k.ip), real+"/a"), "real")
		})
	}
}

// Each of two machines can lock the same real folder, once.
func TestLockRealFolder(t *testing.T) {
	real := realFiles(t)
	for _, name := range []string{"a", "b"} {
		k := boot(t, t.TempDir())
		lock := func() error {
			fd := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, real, syscall.O_DIRECTORY, 0))
			return errorOf(call(k, syscall.SYS_FLOCK, fd, syscall.LOCK_EX|syscall.LOCK_NB))
		}
		check(t, name+" locks", lock(), nil)
		check(t, name+" locks again", lock(), error(syscall.EAGAIN))
		check(t, "folder", ls(t, k, real), "a old")
	}
}

// The names that a program sees are its own, also by way of links and folders.
func TestNames(t *testing.T) {
	real := realFiles(t)
	t.Chdir(real)
	k := boot(t, t.TempDir())
	put(t, k, "new", "own")
	check(t, "relative", contents(k, real+"/new"), "own")
	must[int](t)(call(k, syscall.SYS_SYMLINKAT, real+"/new", cwd, "old/link"))
	check(t, "by a link", contents(k, "old/link"), "own")
	b := make([]byte, 200)
	n := must[int](t)(call(k, syscall.SYS_READLINKAT, cwd, "old/link", b, len(b)))
	check(t, "the link", string(b[:n]), real+"/new")
	check(t, "up from there", contents(k, "old/../new"), "own")

	must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, "dir", 0o700))
	dir := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, "dir", syscall.O_DIRECTORY, 0))
	must[int](t)(call(k, syscall.SYS_RENAMEAT, cwd, "dir", cwd, "moved"))
	must[int](t)(call(k, syscall.SYS_OPENAT, dir, "x", syscall.O_CREAT, 0o600))
	check(t, "by an open folder", ls(t, k, "moved"), "x")
	must[int](t)(call(k, syscall.SYS_CHDIR, "moved"))
	n = must[int](t)(call(k, syscall.SYS_GETCWD, b, len(b)))
	check(t, "working directory", string(b[:n-1]), real+"/moved")
	put(t, k, "y", "")
	check(t, "there", ls(t, k, "."), "x y")
}

// Some folders may be real for all machines.
func TestSharedFolder(t *testing.T) {
	shared := t.TempDir()
	put(t, boot(t, shared+"/a", shared), shared+"/x", "from a")
	check(t, "b reads", contents(boot(t, shared+"/b", shared), shared+"/x"), "from a")
}
