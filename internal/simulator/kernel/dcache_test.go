//go:build linux

package kernel

import (
	"syscall"
	"testing"
)

// The next process sees the mtime that a directory had, also if that has been renamed since.
func TestDirectoryTimeOutlastsProcess(t *testing.T) {
	disk, dir := t.TempDir(), t.TempDir()
	k := boot(t, disk)
	for _, name := range []string{"/renamed", "/kept"} {
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, dir+name, 0o700))
		put(t, k, dir+name+"/file", "")
	}
	must[int](t)(call(k, sysRenameat2, cwd, dir+"/renamed", cwd, dir+"/new", 0))
	put(t, k, dir+"/kept/other", "")
	times := func() [2]syscall.Timespec {
		return [2]syscall.Timespec{stat(t, k, dir+"/new").Mtim, stat(t, k, dir+"/kept").Mtim}
	}
	want := times()
	k.CloseAll()
	end(k)
	k = boot(t, disk)
	check(t, "mtimes", times(), want)
}

func TestRelativeNamesFollowWorkingDirectory(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	k := boot(t, t.TempDir())
	defer end(k)
	for _, name := range []string{"a", "b"} {
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, name, 0o700))
		put(t, k, name+"/file", name)
	}
	b := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, "b", syscall.O_DIRECTORY, 0))
	must[int](t)(call(k, syscall.SYS_CHDIR, "a"))
	check(t, "after chdir", contents(k, "file"), "a")
	must[int](t)(call(k, syscall.SYS_FCHDIR, b))
	check(t, "after fchdir", contents(k, "file"), "b")
	must[int](t)(call(k, sysRenameat2, cwd, dir+"/b", cwd, dir+"/c", 0))
	check(t, "after its rename", contents(k, "file"), "b")
}
