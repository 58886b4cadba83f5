//go:build linux

package kernel

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"
)

// However data gets into a file, a power cut can lose it until it is synced, and not after.
func TestUnsyncedDataCanBeLost(t *testing.T) {
	page := syscall.Getpagesize()
	data := []byte(strings.Repeat("x", 2*page))
	type program = func(t *testing.T, k *Kernel, fd, source int)
	write := func(t *testing.T, k *Kernel, fd, _ int) {
		must[int](t)(call(k, syscall.SYS_WRITE, fd, data, len(data)))
	}
	mapped := func(t *testing.T, k *Kernel, fd, prot int) []byte {
		must[int](t)(call(k, syscall.SYS_FTRUNCATE, fd, len(data)))
		return mapFile(t, k, fd, len(data), prot)
	}
	onMemory := func(t *testing.T, k *Kernel, trap uintptr, b []byte, arg int) {
		must[int](t)(call(k, trap, int(uintptr(unsafe.Pointer(&b[0]))), len(b), arg))
	}
	for _, test := range []struct {
		name string
		do   program
		want string // of the two pages: x if it is whole, - if not
	}{
		{"write", write, "-- xx"},
		{"write, then mmap", func(t *testing.T, k *Kernel, fd, _ int) {
			write(t, k, fd, 0)
			mapped(t, k, fd, syscall.PROT_WRITE)
		}, "-- xx"},
		{"mmap", func(t *testing.T, k *Kernel, fd, _ int) { copy(mapped(t, k, fd, syscall.PROT_WRITE), data) }, "-- xx"},
		{"munmap", func(t *testing.T, k *Kernel, fd, _ int) {
			m := mapped(t, k, fd, syscall.PROT_WRITE)
			copy(m, data)
			onMemory(t, k, syscall.SYS_MUNMAP, m, 0)
		}, "-- xx"},
		{"mprotect", func(t *testing.T, k *Kernel, fd, _ int) {
			m := mapped(t, k, fd, 0)
			fsync(t, k, fd)
			onMemory(t, k, syscall.SYS_MPROTECT, m, syscall.PROT_READ|syscall.PROT_WRITE)
			copy(m, data)
		}, "-- xx"},
		{"asynchronous msync", func(t *testing.T, k *Kernel, fd, _ int) {
			m := mapped(t, k, fd, syscall.PROT_WRITE)
			copy(m, data)
			onMemory(t, k, syscall.SYS_MSYNC, m, syscall.MS_ASYNC)
		}, "-- xx"},
		{"msync of the first page", func(t *testing.T, k *Kernel, fd, _ int) {
			m := mapped(t, k, fd, syscall.PROT_WRITE)
			copy(m, data)
			onMemory(t, k, syscall.SYS_MSYNC, m[:page], syscall.MS_SYNC)
		}, "x- xx"},
		{"write, then msync of the second page", func(t *testing.T, k *Kernel, fd, _ int) {
			write(t, k, fd, 0)
			onMemory(t, k, syscall.SYS_MSYNC, mapped(t, k, fd, 0)[page:], syscall.MS_SYNC)
		}, "-x xx"},
		{"msync of all", func(t *testing.T, k *Kernel, fd, _ int) {
			m := mapped(t, k, fd, syscall.PROT_WRITE)
			copy(m, data)
			onMemory(t, k, syscall.SYS_MSYNC, m, syscall.MS_SYNC)
		}, "xx"},
		{"a store during an fsync", func(t *testing.T, k *Kernel, fd, _ int) {
			m := mapped(t, k, fd, syscall.PROT_WRITE)
			copy(m[:page], data)
			time.AfterFunc(time.Microsecond, func() { k.files.Lock(); copy(m[page:], data); k.files.Unlock() })
			fsync(t, k, fd)
		}, "x- xx"},
		{"sendfile", func(t *testing.T, k *Kernel, fd, source int) {
			must[int](t)(call(k, syscall.SYS_SENDFILE, fd, source, int64s(0), len(data)))
		}, "-- xx"},
		{"copy_file_range", func(t *testing.T, k *Kernel, fd, source int) {
			must[int](t)(call(k, sysCopyFileRange, source, int64s(0), fd, 0, len(data), 0))
		}, "-- xx"},
		{"splice", func(t *testing.T, k *Kernel, fd, _ int) {
			r, w := pipeOf(t, k)
			must[int](t)(call(k, syscall.SYS_FCNTL, w, syscall.F_SETPIPE_SZ, len(data)))
			write(t, k, w, 0)
			must[int](t)(call(k, syscall.SYS_SPLICE, r, 0, fd, 0, len(data), 0))
		}, "-- xx"},
		{"sync_file_range", func(t *testing.T, k *Kernel, fd, _ int) {
			write(t, k, fd, 0)
			must[int](t)(call(k, syscall.SYS_SYNC_FILE_RANGE, fd, 0, 0, 0))
		}, "-- xx"},
		{"a punched hole", func(t *testing.T, k *Kernel, fd, _ int) {
			write(t, k, fd, 0)
			fsync(t, k, fd)
			must[int](t)(call(k, syscall.SYS_FALLOCATE, fd, punchHole|keepSize, 0, page))
		}, "-x xx"},
	} {
		t.Run(test.name, func(t *testing.T) {
			found := fates(t, "", func(t *testing.T, k *Kernel, dir string) {
				fd, source := put(t, k, dir+"/file", ""), put(t, k, dir+"/source", string(data))
				fsync(t, k, fd)
				test.do(t, k, fd, source)
			}, func(k *Kernel, dir string) (pages string) {
				b := make([]byte, len(data))
				fd, _ := call(k, syscall.SYS_OPENAT, cwd, dir+"/file", syscall.O_RDONLY, 0)
				call(k, syscall.SYS_READ, fd, b, len(b))
				for p := range slices.Chunk(b, page) {
					pages += map[bool]string{true: "x", false: "-"}[slices.Equal(p, data[:page])]
				}
				return pages
			})
			if strings.HasPrefix(test.want, "--") { // that one page alone survives takes luck
				found = slices.DeleteFunc(found, func(s string) bool { return s[0] != s[1] })
			}
			check(t, "may be found", strings.Join(found, " "), test.want)
		})
	}
}

// On a full disk a write succeeds where it needs no new block.
func TestFullDisk(t *testing.T) {
	const size = 64 << 10
	for _, test := range []struct {
		name    string
		prepare [][]any // calls, without the descriptor
		want    string
		blocks  int64
	}{
		{"reserved", [][]any{{"fallocate", 0, 0, size}}, "65536 <nil>", 128},
		{"reserved beyond the end", [][]any{{"fallocate", keepSize, 0, size}}, "65536 <nil>", 128},
		{"reserved in part", [][]any{{"fallocate", keepSize, 0, 5000}}, "8192 <nil>", 16},
		{"a hole", [][]any{{"ftruncate", size}}, "0 no space left on device", 0},
		{"a punched hole", [][]any{{"fallocate", 0, 0, size}, {"fallocate", punchHole | keepSize, 4096, 4096}}, "4096 <nil>", 120},
		{"zeroed", [][]any{{"fallocate", zeroRange, 0, size}}, "65536 <nil>", 128},
		{"truncated", [][]any{{"fallocate", keepSize, 0, size}, {"ftruncate", 0}}, "0 no space left on device", 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				k, name := boot(t, t.TempDir()), t.TempDir()+"/file"
				fd := put(t, k, name, "")
				for _, c := range test.prepare {
					must[int](t)(call(k, trapOf(c[0].(string)), append([]any{fd}, c[1:]...)...))
				}
				check(t, "blocks", stat(t, k, name).Blocks, test.blocks)
				k.net.Faults = []Fault{{Kind: DiskFull, From: 1 << k.net.Number, Until: time.Hour}}
				check(t, "write", fmt.Sprint(call(k, syscall.SYS_WRITE, fd, make([]byte, size), size)), test.want)
			})
		})
	}
}

func TestDirectNeedsAlignment(t *testing.T) {
	k, dir := boot(t, t.TempDir()), t.TempDir()
	fd := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, dir+"/file", syscall.O_CREAT|syscall.O_RDWR|syscall.O_DIRECT, 0o600))
	b := must[[]byte](t)(syscall.Mmap(-1, 0, 8192, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANON))
	defer syscall.Munmap(b)
	for _, trap := range []uintptr{syscall.SYS_PWRITE64, syscall.SYS_PREAD64} {
		check(t, "aligned", errorOf(call(k, trap, fd, b, 1024, 512)), nil)
		check(t, "size", errorOf(call(k, trap, fd, b, 100, 512)), syscall.EINVAL)
		check(t, "offset", errorOf(call(k, trap, fd, b, 512, 100)), syscall.EINVAL)
		check(t, "memory", errorOf(call(k, trap, fd, b[1:], 512, 512)), syscall.EINVAL)
	}
	check(t, "flag", must[int](t)(call(k, syscall.SYS_FCNTL, fd, syscall.F_GETFL))&syscall.O_DIRECT, syscall.O_DIRECT)
	must[int](t)(call(k, syscall.SYS_FCNTL, fd, syscall.F_SETFL, 0))
	check(t, "without the flag", errorOf(call(k, syscall.SYS_WRITE, fd, b, 100)), nil)
}

// The next process of a machine sees the times that the last one saw, however that ended.
func TestTimesSurviveRestart(t *testing.T) {
	for name, stop := range map[string]func(*Kernel){"exit": (*Kernel).Exit, "kill": (*Kernel).CloseAll} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				own, dir := t.TempDir(), t.TempDir()
				k := boot(t, own)
				time.Sleep(time.Minute)
				fd := put(t, k, dir+"/file", "")
				time.Sleep(time.Minute)
				must[int](t)(call(k, syscall.SYS_WRITE, fd, []byte("x"), 1))
				times := func() []int64 { return []int64{stat(t, k, dir).Mtim.Sec, stat(t, k, dir+"/file").Mtim.Sec} }
				want := []int64{time.Now().Unix() - 60, time.Now().Unix()}
				check(t, "before", times(), want)
				stop(k)
				end(k)
				time.Sleep(time.Minute)
				k = boot(t, own)
				check(t, "after", times(), want)
			})
		})
	}
}

func TestSpans(t *testing.T) {
	var l spans
	var covered [40]bool
	seed := uint64(1)
	for range 2000 {
		from := int64(draw(&seed) % 30)
		s, adds := span{from, from + int64(draw(&seed)%10)}, draw(&seed)%2 == 0
		if adds {
			l.add(s)
		} else {
			l.remove(s)
		}
		for at := s.from; at < s.to; at++ {
			covered[at] = adds
		}
		for at := range covered {
			if got, want := l.run(int64(at)), slices.Index(covered[at:], false); got != int64(want) {
				t.Fatalf("%v: %d bytes from %d on, want %d", l, got, at, want)
			}
		}
	}
}
