//go:build linux

package kernel

import (
	"encoding/binary"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

var fileSeeds = flag.Int("fileseeds", 60, "compare `N` random sequences of calls for files with Linux")

// A fileWorld is a directory and a few descriptors, on the real kernel or on a simulated one.
type fileWorld struct {
	k       *Kernel // nil: Linux
	dir     string
	fds     [5]int // -1 if closed
	inotify int
	cookies []uint32
}

// fileWorlds make the kinds of simulated world. Each directory has the files of realFiles.
var fileWorlds = []struct {
	name string
	make func(t *testing.T) (*Kernel, string)
}{
	{"real files of a machine", func(t *testing.T) (*Kernel, string) { return boot(t, t.TempDir()), agedFiles(t) }},
	{"real files of a test", func(t *testing.T) (*Kernel, string) { return loneKernel(), agedFiles(t) }},
	{"temporary files of a test", func(t *testing.T) (*Kernel, string) {
		k := loneKernel()
		tree := k.files.tree
		tree.top = t.TempDir()
		tree.temp, tree.own = tree.top, tree.top+"/ijongo-1"
		must[int](t)(call(k, syscall.SYS_MKDIRAT, cwd, tree.top+"/t", 0o755))
		check(t, "moving the files", syscall.Rename(agedFiles(t), tree.own+"/t"), nil)
		return k, tree.top + "/t"
	}},
}

func loneKernel() *Kernel { return NewNetwork(1).Machine("a", Inet("10.0.0.1:0").IP) }

// agedFiles is realFiles with an mtime that shows whether it has changed.
func agedFiles(t *testing.T) string {
	dir := realFiles(t)
	for _, name := range []string{"a", "old/b", "old", "."} {
		check(t, "chtimes", os.Chtimes(filepath.Join(dir, name), time.Time{}, time.Unix(500, 0)), nil)
	}
	return dir
}

func newFileWorld(t *testing.T, k *Kernel, dir string) *fileWorld {
	w := &fileWorld{k: k, dir: dir, fds: [...]int{-1, -1, -1, -1, -1}}
	w.inotify = must[int](t)(call(k, syscall.SYS_INOTIFY_INIT1, syscall.IN_NONBLOCK))
	must[int](t)(call(k, syscall.SYS_INOTIFY_ADD_WATCH, w.inotify, dir, syscall.IN_ALL_EVENTS))
	return w
}

func (w *fileWorld) close() {
	for _, fd := range append(w.fds[:], w.inotify) {
		call(w.k, syscall.SYS_CLOSE, fd)
	}
	if w.k != nil {
		w.k.Release()
	}
}

// TestFilesAgainstLinux makes seeded random calls on the real kernel and on the simulated one.
// Each must have the same result and cause the same inotify events, and the same files remain.
// What the sequences avoid is listed in fileDifferences.
func TestFilesAgainstLinux(t *testing.T) {
	for _, kind := range fileWorlds {
		t.Run(kind.name, func(t *testing.T) {
			succeeded := map[string]bool{}
			for seed := range uint64(*fileSeeds) {
				synctest.Test(t, func(t *testing.T) {
					k, dir := kind.make(t)
					compareFiles(t, seed, newFileWorld(t, nil, agedFiles(t)), newFileWorld(t, k, dir), succeeded)
				})
			}
			for _, c := range fileCalls {
				if !succeeded[c.name] && !strings.HasSuffix(c.name, "xattr") { // which the file system may lack
					t.Errorf("%s never succeeds", c.name)
				}
			}
		})
	}
}

func compareFiles(t *testing.T, seed uint64, linux, sim *fileWorld, succeeded map[string]bool) {
	defer linux.close()
	defer sim.close()
	var log []string
	for step := range uint64(250) {
		got := sim.step(seed, step)
		if got.err == syscall.EXDEV && got.name == "rename" {
			continue
		}
		want := linux.step(seed, step)
		if got.err == nil {
			succeeded[got.name] = true
			log = append(log, got.String())
		}
		if got.String() != want.String() {
			t.Fatalf("seed %d, step %d\n  got %s\n want %s\nafter %s", seed, step, got, want, strings.Join(log, "\n      "))
		}
	}
	if got, want := sim.files(t), linux.files(t); !slices.Equal(got, want) {
		t.Fatalf("seed %d\n  got %q\n want %q\nafter %s", seed, got, want, strings.Join(log, "\n      "))
	}
}

// files lists all that is in the directory.
func (w *fileWorld) files(t *testing.T) []string {
	all := session{func(trap uintptr, args ...any) (int, error) { return call(w.k, trap, args...) }, w.dir}.tree(t, w.dir)
	for i, entry := range all {
		if name, mode, _ := strings.Cut(entry, " "); strings.HasPrefix(mode, "100") {
			all[i] += " " + digest([]byte(contents(w.k, w.dir+"/"+name)))
		}
	}
	return all
}

// A fileStep is one call: it draws the arguments, and notes them and the outcome.
type fileStep struct {
	*fileWorld
	r     *rand.Rand
	name  string
	notes []any
	err   error
}

func (w *fileWorld) step(seed, number uint64) *fileStep {
	s := &fileStep{fileWorld: w, r: rand.New(rand.NewPCG(seed, number))}
	c := fileCalls[s.r.IntN(len(fileCalls))]
	s.name = c.name
	c.do(s)
	if events := w.events(); eventsAsSimulated {
		s.note(events)
	}
	return s
}

func (s *fileStep) note(v ...any) { s.notes = append(s.notes, v...) }

func (s *fileStep) String() string {
	return strings.ReplaceAll(strings.TrimSpace(fmt.Sprintln(s.name, s.notes, s.err)), s.dir, "DIR")
}

// eventsAsSimulated reports whether Linux orders the events of open as the simulation does.
var eventsAsSimulated = func() bool {
	release, _ := os.ReadFile("/proc/sys/kernel/osrelease")
	var major, minor int
	fmt.Sscanf(string(release), "%d.%d", &major, &minor)
	return major > 6 || major == 6 && minor >= 10
}()

// events reads what inotify has. Cookies are numbered in the order in which they come.
func (w *fileWorld) events() (all []string) {
	b := make([]byte, 4096)
	n, _ := call(w.k, syscall.SYS_READ, w.inotify, b, len(b))
	for b = b[:n]; len(b) > 0; {
		word := func(i int) uint32 { return binary.LittleEndian.Uint32(b[4*i:]) }
		if !slices.Contains(w.cookies, word(2)) {
			w.cookies = append(w.cookies, word(2))
		}
		event := fmt.Sprintf("%d:%#x:%s", word(0), word(1), strings.TrimRight(string(b[16:16+word(3)]), "\x00"))
		if word(2) != 0 {
			event += fmt.Sprint("#", slices.Index(w.cookies, word(2)))
		}
		all, b = append(all, event), b[16+word(3):]
	}
	return all
}

// fileDifferences are where the simulation differs from Linux on purpose, for a machine.
var fileDifferences = []struct {
	what, why string
	try       func(t *testing.T, k *Kernel, dir string) any
	simulated string
}{
	{"a directory of the host cannot be renamed", "it would have to be copied whole; overlayfs answers the same",
		func(t *testing.T, k *Kernel, dir string) any {
			return errorOf(call(k, sysRenameat2, cwd, dir+"/old", cwd, dir+"/new", 0))
		}, "invalid cross-device link"},
	{"changing a file of the host separates it from its other hard links", "only the name that is used gets a copy",
		func(t *testing.T, k *Kernel, dir string) any {
			check(t, "link", os.Link(dir+"/a", dir+"/b"), nil)
			put(t, k, dir+"/a", "new")
			return contents(k, dir+"/b")
		}, "real"},
	{"reading does not change atime", "as with noatime: a read stays one real call",
		func(t *testing.T, k *Kernel, dir string) any {
			must[int](t)(call(k, syscall.SYS_UTIMENSAT, cwd, dir+"/a", timespecs(1, 2), 0))
			contents(k, dir+"/a")
			return stat(t, k, dir+"/a").Atim.Sec
		}, "1"},
	{"writes through a mapping do not change mtime", "the kernel does not see them",
		func(t *testing.T, k *Kernel, dir string) any {
			fd := must[int](t)(call(k, syscall.SYS_OPENAT, cwd, dir+"/a", syscall.O_RDWR, 0))
			mapFile(t, k, fd, 4, syscall.PROT_WRITE)[0] = 'R'
			return stat(t, k, dir+"/a").Mtim.Sec
		}, "500"},
	{"a pipe holds 64 KiB however they are written", "Linux counts pages, which programs cannot rely on",
		func(t *testing.T, k *Kernel, _ string) any {
			_, w := pipeOf(t, k)
			n := 0
			for ; errorOf(call(k, syscall.SYS_WRITE, w, make([]byte, 3000), 3000)) == nil; n++ {
			}
			return n
		}, "21"},
	{"splice and sendfile copy", "Linux lends the file's pages, so that later writes show, which programs cannot rely on",
		func(t *testing.T, k *Kernel, dir string) any {
			r, w := pipeOf(t, k)
			fd, b := put(t, k, dir+"/a", "old"), make([]byte, 3)
			must[int](t)(call(k, syscall.SYS_SPLICE, fd, int64s(0), w, 0, len(b), 0))
			must[int](t)(call(k, syscall.SYS_PWRITE64, fd, "new", len(b), 0))
			must[int](t)(call(k, syscall.SYS_READ, r, b, len(b)))
			return string(b)
		}, "old"},
	{"inotify sees only the program's own changes", "those of others come at times that do not replay",
		func(t *testing.T, k *Kernel, dir string) any {
			w := newFileWorld(t, k, dir)
			check(t, "remove", os.Remove(dir+"/a"), nil)
			return w.events()
		}, "[]"},
	{"fallocate neither collapses nor inserts ranges", "few file systems do, so programs do without",
		func(t *testing.T, k *Kernel, dir string) any {
			const collapseRange = 8
			return errorOf(call(k, syscall.SYS_FALLOCATE, put(t, k, dir+"/a", strings.Repeat("x", 8192)), collapseRange, 0, 4096))
		}, "operation not supported"},
	{"/proc is read-only", "it is the host's",
		func(t *testing.T, k *Kernel, _ string) any {
			return errorOf(call(k, syscall.SYS_OPENAT, cwd, "/proc/self/comm", syscall.O_WRONLY, 0))
		}, "read-only file system"},
}

// TestFileDifferences keeps that list true. What Linux does depends on the file system, and is logged.
func TestFileDifferences(t *testing.T) {
	for _, d := range fileDifferences {
		t.Run(d.what, func(t *testing.T) {
			check(t, "simulated", d.try(t, boot(t, t.TempDir()), agedFiles(t)), d.simulated)
			t.Logf("Linux: %v; simulated: %s, because %s", d.try(t, nil, agedFiles(t)), d.simulated, d.why)
		})
	}
}
