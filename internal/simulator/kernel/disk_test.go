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

	"github.com/ijongo/ijongo/internal/base/testslow"
)

func fsync(t *testing.T, k *Kernel, fd int) {
	t.Helper()
	must[int](t)(call(k, syscall.SYS_FSYNC, fd))
}

// end closes all files, as the end of a process does.
func end(k *Kernel) {
	for fd := range k.files.open {
		closeRaw(fd)
	}
	for _, i := range k.files.disk.dirty {
		if i.held != 0 {
			closeRaw(i.held)
		}
	}
}

// bootAfterPowerCut is boot for a machine whose power was cut at the instant 0.
func bootAfterPowerCut(t *testing.T, dir string, seed uint64) *Kernel {
	t.Helper()
	n := NewNetwork(1)
	n.Faults = []Fault{{Kind: PowerCut, From: 1, Arg: seed}}
	k := n.Machine("a", Inet("10.0.0.1:0").IP)
	if err := k.Root(dir); err != nil {
		t.Fatal(err)
	}
	return k
}

// A power cut from before a process began takes nothing of what that process wrote.
func TestEarlierPowerCut(t *testing.T) {
	for seed := range uint64(15) {
		synctest.Test(t, func(t *testing.T) {
			own, dir := t.TempDir(), t.TempDir()
			k := boot(t, own)
			put(t, k, dir+"/file", "unsynced")
			k.SavePageCache(time.Second)
			end(k)
			k = bootAfterPowerCut(t, own, seed)
			defer end(k)
			check(t, "the file", contents(k, dir+"/file"), "unsynced")
		})
	}
}

// fates cuts the power after a program has run, with many seeds, and returns what
// the next process may find. That has to be the same if the program was killed first.
func fates(t *testing.T, names string, program func(t *testing.T, k *Kernel, dir string), find func(k *Kernel, dir string) string) []string {
	t.Helper()
	fate := func(seed uint64, killed bool) (found string) {
		synctest.Test(t, func(t *testing.T) {
			own, dir := t.TempDir(), t.TempDir()
			k := boot(t, own)
			k.files.disk.names = names
			program(t, k, dir)
			if killed {
				k.SavePageCache(0)
			} else {
				k.PowerCut(seed)
			}
			end(k)
			k = bootAfterPowerCut(t, own, seed)
			found = find(k, dir)
			end(k)
		})
		return found
	}
	found := map[string]bool{}
	for seed := range uint64(60) {
		want := fate(seed, false)
		if found[want] = true; seed < 15 {
			check(t, "found after a kill and a power cut", fate(seed, true), want)
		}
	}
	all := []string{}
	for s := range found {
		all = append(all, s)
	}
	slices.Sort(all)
	return all
}

// What was synced stays. Of what was not, any part may be there, in sectors of 512 bytes.
func TestPowerCut(t *testing.T) {
	sectors := func(s string) (short string) {
		for ; s != ""; s = s[min(512, len(s)):] {
			short += s[:1]
		}
		return strings.ReplaceAll(short, "\x00", "_")
	}
	text := func(c string) string { return strings.Repeat(c, 512) }
	for _, test := range []struct {
		name    string
		program func(t *testing.T, k *Kernel, fd int)
		want    string
	}{
		{"synced", func(t *testing.T, k *Kernel, fd int) {
			fsync(t, k, fd)
		}, "aa"},
		{"not synced", func(t *testing.T, k *Kernel, fd int) {
		}, " _a a aa"},
		{"written over", func(t *testing.T, k *Kernel, fd int) {
			fsync(t, k, fd)
			call(k, syscall.SYS_PWRITE64, fd, []byte(text("b")+text("b")), 1024, 0)
		}, "aa ab ba bb"},
		{"cut off", func(t *testing.T, k *Kernel, fd int) {
			fsync(t, k, fd)
			call(k, syscall.SYS_FTRUNCATE, fd, 512)
		}, "a aa"},
		{"allocated", func(t *testing.T, k *Kernel, fd int) {
			fsync(t, k, fd)
			call(k, syscall.SYS_FALLOCATE, fd, 0, 0, 4*512)
		}, "aa aa__"},
		{"in order", func(t *testing.T, k *Kernel, fd int) {
			fsync(t, k, fd)
			call(k, syscall.SYS_PWRITE64, fd, []byte(text("b")), 512, 0)
			fsync(t, k, fd)
			call(k, syscall.SYS_PWRITE64, fd, []byte(text("c")), 512, 0)
		}, "ba ca"},
		{"mapped", func(t *testing.T, k *Kernel, fd int) {
			at := must[int](t)(call(k, syscall.SYS_MMAP, 0, 1024, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED, fd, 0))
			memory := unsafe.Slice(*(**byte)(unsafe.Pointer(&at)), 1024)
			copy(memory, text("b"))
			must[int](t)(call(k, syscall.SYS_MSYNC, at, 1024, syscall.MS_SYNC))
			copy(memory[512:], text("c"))
		}, "ba bc"},
		{"mapped elsewhere", func(t *testing.T, k *Kernel, fd int) {
			const size, private, mayMoveTo = 4096, syscall.MAP_PRIVATE | syscall.MAP_ANON, 1 | 2
			at := must[int](t)(call(k, syscall.SYS_MMAP, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED, fd, 0))
			to := must[int](t)(call(k, syscall.SYS_MMAP, 0, size, syscall.PROT_READ, private, -1, 0))
			at = must[int](t)(call(k, syscall.SYS_MREMAP, at, size, size, mayMoveTo, to))
			copy(unsafe.Slice(*(**byte)(unsafe.Pointer(&at)), 1024), text("b")+text("b"))
			must[int](t)(call(k, syscall.SYS_MSYNC, at, 1024, syscall.MS_SYNC))
		}, "bb"},
		{"closed", func(t *testing.T, k *Kernel, fd int) {
			fsync(t, k, fd)
			call(k, syscall.SYS_PWRITE64, fd, []byte(text("b")), 512, 512)
			call(k, syscall.SYS_CLOSE, fd)
		}, "aa ab"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := fates(t, "", func(t *testing.T, k *Kernel, dir string) {
				other := put(t, k, dir+"/other", "")
				fd := put(t, k, dir+"/file", text("a")+text("a"))
				fsync(t, k, other) // so the name of the file lasts
				test.program(t, k, fd)
			}, func(k *Kernel, dir string) string { return sectors(contents(k, dir+"/file")) })
			check(t, "may be found", strings.Join(got, " "), test.want)
		})
	}
}

// Names last when any file was synced, with names=btrfs when it or its folder was, and
// with names=strict when its folder was.
func TestNamesAfterPowerCut_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	sync := func(t *testing.T, k *Kernel, name string) {
		t.Helper()
		fd := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, name, syscall.O_RDONLY, 0))
		fsync(t, k, fd)
	}
	move := func(t *testing.T, k *Kernel, from, to string) {
		t.Helper()
		must[int](t)(call(k, syscall.SYS_RENAMEAT, cwd, from, cwd, to))
	}
	for _, test := range []struct {
		name                   string
		program                func(t *testing.T, k *Kernel, dir string)
		journal, btrfs, strict string // what may be in the folder
	}{
		{"made", func(t *testing.T, k *Kernel, dir string) {
			put(t, k, dir+"/new", "")
		}, "a b|a b new", "a b|a b new", "a b|a b new"},
		{"made, and another file synced", func(t *testing.T, k *Kernel, dir string) {
			put(t, k, dir+"/new", "")
			sync(t, k, dir+"/a")
		}, "a b new", "a b|a b new", "a b|a b new"},
		{"made, and the folder synced", func(t *testing.T, k *Kernel, dir string) {
			put(t, k, dir+"/new", "")
			sync(t, k, dir)
		}, "a b new", "a b new", "a b new"},
		{"made and synced", func(t *testing.T, k *Kernel, dir string) {
			put(t, k, dir+"/new", "")
			sync(t, k, dir+"/new")
		}, "a b new", "a b new", "a b|a b new"},
		{"removed", func(t *testing.T, k *Kernel, dir string) {
			must[int](t)(call(k, syscall.SYS_UNLINKAT, cwd, dir+"/a", 0))
		}, "a b|b", "a b|b", "a b|b"},
		{"renamed", func(t *testing.T, k *Kernel, dir string) {
			move(t, k, dir+"/a", dir+"/b")
		}, "a b|b", "a b|b", "a b|b"},
		{"synced, then renamed", func(t *testing.T, k *Kernel, dir string) {
			sync(t, k, dir+"/a")
			move(t, k, dir+"/a", dir+"/c")
		}, "a b|b c", "a b|b c", "a b|b c"},
		{"renamed, then synced", func(t *testing.T, k *Kernel, dir string) {
			move(t, k, dir+"/a", dir+"/c")
			sync(t, k, dir+"/c")
		}, "b c", "b c", "a b|b c"},
		{"renamed, and its name given to another", func(t *testing.T, k *Kernel, dir string) {
			move(t, k, dir+"/a", dir+"/c")
			put(t, k, dir+"/a", "a")
			sync(t, k, dir+"/a")
		}, "a b c", "a b c", "a b|a b c|b c"},
		{"a folder with a file", func(t *testing.T, k *Kernel, dir string) {
			must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/dir", 0o700))
			put(t, k, dir+"/dir/x", "")
			sync(t, k, dir+"/dir/x")
		}, "a b dir", "a b dir", "a b|a b dir"},
		{"in order", func(t *testing.T, k *Kernel, dir string) {
			put(t, k, dir+"/c", "")
			put(t, k, dir+"/d", "")
		}, "a b|a b c|a b c d", "a b|a b c|a b c d", "a b|a b c|a b c d"},
	} {
		for names, want := range map[string]string{"": test.journal, "btrfs": test.btrfs, "strict": test.strict} {
			t.Run(test.name+" "+names, func(t *testing.T) {
				got := fates(t, names, func(t *testing.T, k *Kernel, dir string) {
					put(t, k, dir+"/a", "a")
					put(t, k, dir+"/b", "b")
					must[int](t)(call(k, syscall.SYS_SYNC))
					test.program(t, k, dir)
				}, func(k *Kernel, dir string) string {
					for _, name := range strings.Fields(ls(t, k, dir)) {
						if text := contents(k, dir+"/"+name); name == "a" && text != "a" {
							t.Errorf("a is %q", text)
						}
					}
					return ls(t, k, dir)
				})
				check(t, "may be found", strings.Join(got, "|"), want)
			})
		}
	}
}

// A disk may fail, be full, or slow.
func TestDiskFaults(t *testing.T) {
	run := func(name string, kind FaultKind, f func(t *testing.T, k *Kernel, dir string, fd int)) {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				k, dir := boot(t, t.TempDir()), t.TempDir()
				fd := put(t, k, dir+"/file", "synced")
				fsync(t, k, fd)
				must[int](t)(call(k, syscall.SYS_WRITE, fd, []byte(" or not"), 7))
				now := time.Since(k.net.Start)
				k.net.Faults = []Fault{{Kind: kind, From: 1 << k.net.Number, At: now, Until: now + time.Minute, Arg: uint64(time.Second)}}
				f(t, k, dir, fd)
			})
		})
	}
	run("error", DiskError, func(t *testing.T, k *Kernel, dir string, fd int) {
		_, err := call(k, syscall.SYS_WRITE, fd, []byte("x"), 1)
		check(t, "write", err, syscall.EIO)
		_, err = call(k, syscall.SYS_FSYNC, fd)
		check(t, "sync", err, syscall.EIO)
		time.Sleep(time.Minute)
		fsync(t, k, fd) // does not help
		k.PowerCut(1)
		if got := contents(k, dir+"/file"); got != "synced or not" && got != "synced\x00\x00\x00\x00\x00\x00\x00" {
			t.Errorf("found %q", got)
		}
	})
	run("full", DiskFull, func(t *testing.T, k *Kernel, dir string, fd int) {
		n, err := call(k, syscall.SYS_WRITE, fd, make([]byte, 8192), 8192)
		check(t, "write", fmt.Sprint(n, err), fmt.Sprint(4096-len("synced or not"), nil))
		_, err = call(k, syscall.SYS_WRITE, fd, []byte("x"), 1)
		check(t, "then", err, syscall.ENOSPC)
		_, err = call(k, syscall.SYS_PWRITE64, fd, []byte("x"), 1, 0)
		check(t, "in the file", err, nil)
		_, err = call(k, syscall.SYS_MKDIRAT, cwd, dir+"/dir", 0o700)
		check(t, "new folder", err, syscall.ENOSPC)
		empty, err := call(k, syscall.SYS_OPENAT, cwd, dir+"/empty", syscall.O_CREAT|syscall.O_WRONLY, 0o600)
		check(t, "new file, with inodes left", err, nil)
		_, err = call(k, syscall.SYS_WRITE, empty, []byte("x"), 1)
		check(t, "its first write", err, syscall.ENOSPC)
		k.net.Faults[0].Arg = 0
		_, err = call(k, syscall.SYS_OPENAT, cwd, dir+"/other", syscall.O_CREAT|syscall.O_WRONLY, 0o600)
		check(t, "new file, with none left", err, syscall.ENOSPC)
		time.Sleep(time.Minute)
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, dir+"/dir", 0o700))
	})
	run("slow", DiskSlow, func(t *testing.T, k *Kernel, dir string, fd int) {
		start := time.Now()
		fsync(t, k, fd)
		if d := time.Since(start); d < time.Second || d > time.Second+10*time.Millisecond {
			t.Errorf("took %v", d)
		}
	})
}

// Faults that wait for something rare hear of it.
func TestRareOperations(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k, dir := boot(t, t.TempDir()), t.TempDir()
		rare := 0
		k.Rare = func() { rare++ }
		var did []string
		k.Did = func(call string) { did = append(did, call) }
		fd := put(t, k, dir+"/a", "text")
		for _, test := range []struct {
			name string
			rare bool
			args []any
		}{
			{"write", false, []any{syscall.SYS_WRITE, fd, []byte("x"), 1}},
			{"first sync", true, []any{syscall.SYS_FSYNC, fd}},
			{"next sync", false, []any{syscall.SYS_FSYNC, fd}},
			{"truncate", true, []any{syscall.SYS_FTRUNCATE, fd, 1}},
			{"rename", true, []any{syscall.SYS_RENAMEAT, cwd, dir + "/a", cwd, dir + "/b"}},
			{"unlink", true, []any{syscall.SYS_UNLINKAT, cwd, dir + "/b", 0}},
		} {
			before := rare
			time.Sleep(time.Millisecond)
			if test.name == "first sync" {
				time.Sleep(time.Minute)
			}
			must[int](t)(call(k, uintptr(test.args[0].(int)), test.args[1:]...))
			check(t, test.name, rare > before, test.rare)
		}
		check(t, "all operations", strings.Join(did, " "), "create write write fsync fsync truncate rename unlink")
	})
}

func TestDiskWords(t *testing.T) {
	for words, want := range map[string]string{
		"root=DIR,cut=3,names=strict,sync=never": "<nil>",
		"cut=3":                                  "IJONGO_DISK has to begin with root=DIR",
		"root=/dev/null":                         "root=/dev/null: not a directory",
		"root=DIR,cut=0":                         "what is cut=0? (cut=N, the power fails at the N-th operation)",
		"root=DIR,cut":                           "what is cut? (cut=N, the power fails at the N-th operation)",
		"root=DIR,names=":                        "what is names=? (there are root=DIR, cut=N, names=btrfs, names=strict, sync=never, pid=N, booted=N and volume=N:DIR)",
	} {
		k := NewNetwork(1).Machine("a", Inet("10.0.0.1:0").IP)
		check(t, words, k.Disk(strings.ReplaceAll(words, "DIR", t.TempDir())), want)
	}
}
