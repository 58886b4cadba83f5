//go:build linux

package kernel

import (
	"os"
	"strings"
	"syscall"
	"testing"
	"unsafe"
)

func bytesAt[T any](v *T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v)) }

func statfs(t *testing.T, k *Kernel, name string) *syscall.Statfs_t {
	t.Helper()
	st := new(syscall.Statfs_t)
	must[int](t)(call(k, syscall.SYS_STATFS, name, bytesAt(st)))
	return st
}

// bootWith is boot with more words of IJONGO_DISK.
func bootWith(t *testing.T, own, words string) *Kernel {
	t.Helper()
	k := boot(t, own)
	if err := k.Disk(words); err != nil {
		t.Fatal(err)
	}
	return k
}

func TestFreeSpace(t *testing.T) {
	for _, dir := range []string{"/volume", "/root-disk"} {
		const words = "volume=1048576:/volume"
		own := t.TempDir()
		k, do := bootWith(t, own, words), must[int](t)
		defer func() { end(k) }()
		call(k, syscall.SYS_MKDIRAT, cwd, dir, 0o700) // the volume's is there
		do(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/d", 0o700))
		empty := statfs(t, k, dir).Bavail
		used := func(what string, blocks int) {
			t.Helper()
			check(t, dir+": blocks "+what, empty-statfs(t, k, dir).Bavail, blocks)
		}
		fd := put(t, k, dir+"/d/a", strings.Repeat("x", 2*blockSize+1))
		used("after a write", 3)
		do(call(k, syscall.SYS_PWRITE64, fd, []byte("y"), 1, 5))
		used("after an overwrite", 3)
		do(call(k, syscall.SYS_PWRITE64, fd, []byte("y"), 1, 100*blockSize))
		used("after a hole", 4)
		do(call(k, syscall.SYS_FALLOCATE, fd, 0, 0, 10*blockSize))
		used("after fallocate", 11)
		do(call(k, syscall.SYS_FALLOCATE, fd, punchHole|keepSize, 3*blockSize, 7*blockSize))
		used("after a punch", 4)
		do(call(k, syscall.SYS_LINKAT, cwd, dir+"/d/a", cwd, dir+"/link", 0))
		other := put(t, k, dir+"/b", "x")
		do(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/b", 0))
		used("with a removed file open", 5)
		call(k, syscall.SYS_CLOSE, other)
		used("after its close", 4)

		end(k)
		k = bootWith(t, own, words)
		used("after a restart", 4)
		do(call(k, syscall.SYS_TRUNCATE, dir+"/link", blockSize))
		used("after a truncation", 1)
		do(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/link", 0))
		used("with one name left", 1)
		call(k, syscall.SYS_CLOSE, put(t, k, dir+"/empty", ""))
		do(call(k, syscall.SYS_RENAMEAT, cwd, dir+"/empty", cwd, dir+"/d/a"))
		used("after it is replaced", 0)
	}
}

func TestFullVolume(t *testing.T) {
	own, words := t.TempDir(), "volume=16384:/volume"
	k, big := bootWith(t, own, words), make([]byte, 5*blockSize)
	defer func() { end(k) }()
	fd := put(t, k, "/volume/a", "x")
	check(t, "too large a reservation", errorOf(call(k, syscall.SYS_FALLOCATE, fd, 0, 0, len(big))), syscall.ENOSPC)
	check(t, "a partial write", must[int](t)(call(k, syscall.SYS_WRITE, fd, big, len(big))), 4*blockSize-1)
	check(t, "the rest", errorOf(call(k, syscall.SYS_WRITE, fd, big, 1)), syscall.ENOSPC)
	check(t, "an overwrite", must[int](t)(call(k, syscall.SYS_PWRITE64, fd, big, blockSize, 1)), blockSize)
	put(t, k, "/elsewhere", "x")

	end(k)
	k = bootWith(t, own, words)
	check(t, "a directory after a restart", errorOf(call(k, syscall.SYS_MKDIRAT, cwd, "/volume/d", 0o700)), syscall.ENOSPC)
	must[int](t)(call(k, syscall.SYS_UNLINKAT, cwd, "/volume/a", 0))
	put(t, k, "/volume/b", string(big[:4*blockSize]))
}

func TestVolumesAreDevices(t *testing.T) {
	host := t.TempDir()
	if err := os.WriteFile(host+"/real", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	k := bootWith(t, t.TempDir(), "volume=1048576:/mnt/a b/inner,volume=2097152:/mnt/a b,volume=4096:"+host)
	defer end(k)
	put(t, k, "/mnt/a b/f", "x")
	for name, want := range map[string][2]uint64{
		"/mnt": {0xfe00, rootSize}, "/mnt/a b/inner": {0xfe01, 1 << 20}, "/mnt/a b": {0xfe02, 2 << 20}, "/mnt/a b/f": {0xfe02, 2 << 20},
	} {
		check(t, name, [2]uint64{stat(t, k, name).Dev, statfs(t, k, name).Blocks * blockSize}, want)
	}
	for _, c := range []struct {
		from, to string
		want     error
	}{
		{"/mnt/a b/f", "/mnt/f", syscall.EXDEV},
		{"/mnt/a b/f", "/mnt/a b/inner/f", syscall.EXDEV},
		{"/mnt/a b/inner", "/mnt/a b/other", syscall.EBUSY},
		{"/mnt/a b/f", "/mnt/a b/g", nil},
	} {
		check(t, "rename to "+c.to, errorOf(call(k, syscall.SYS_RENAMEAT, cwd, c.from, cwd, c.to)), c.want)
	}
	check(t, "link", errorOf(call(k, syscall.SYS_LINKAT, cwd, "/mnt/a b/g", cwd, "/mnt/g", 0)), syscall.EXDEV)
	check(t, "rmdir", errorOf(call(k, syscall.SYS_UNLINKAT, cwd, "/mnt/a b/inner", removeDir)), syscall.EBUSY)
	check(t, "the host's file", contents(k, host+"/real"), syscall.ENOENT)
	if text := contents(k, "/proc/self/mountinfo"); !strings.Contains(text, ` 254:2 / /mnt/a\040b rw,relatime - ext4 /dev/dm-2 `) {
		t.Errorf("mountinfo:\n%s", text)
	}
	check(t, "sectors", contents(k, "/sys/dev/block/254:2/size"), "4096\n")

	for word, want := range map[string]string{
		"volume=1:/x": "at least 4096", "volume=4096:x": "not absolute", "volume=4096:/": "mount point already",
		"volume=4096:/mnt/a b/": "mount point already", "volume=4096:/proc/x": "read-only", "volume=4096:/mnt/a b/g/x": "not a directory",
	} {
		if err := k.Disk(word); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", word, err, want)
		}
	}
}
