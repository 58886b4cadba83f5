//go:build go1.27 && linux

package goroutines

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

var instant = DiskHooks{Wait: func(time.Duration) {}}

// onDisk calls f on a goroutine of a node that has mounted its disk.
func onDisk(s *Scheduler, id int, hooks DiskHooks, f func(dir string)) {
	s.Go(id, 0, func() { f(must(s.Mount(id, hooks))) })
}

func crashNode(s *Scheduler, id int, loss DiskLoss) []string {
	lost := s.CrashDisk(id, loss)
	s.Kill(id)
	return lost
}

func appendTo(name, text string) *os.File {
	f := must(os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600))
	must(f.WriteString(text))
	return f
}

func contents(dir string) string {
	var all []string
	for _, e := range must(os.ReadDir(dir)) {
		all = append(all, e.Name()+"="+string(must(os.ReadFile(dir+"/"+e.Name()))))
	}
	return strings.Join(all, " ")
}

func TestDiskLosses(t *testing.T) {
	s := newScheduler(t)
	kill := DiskLoss{}
	all := DiskLoss{Kind: LoseAll}
	lostAll := "lost rename of b to c; lost write of a (1 bytes at 1); lost write of b (1 bytes at 1)"
	for _, test := range []struct {
		crashes    []DiskLoss
		left, lost string
	}{
		{[]DiskLoss{kill}, "a=12 c=34", ""},
		{[]DiskLoss{all}, "a=1 b=3", lostAll},
		{[]DiskLoss{kill, all}, "a=1 b=3", lostAll},
		{[]DiskLoss{{Kind: LoseAll, File: "a"}, all}, "a=1 c=34", "lost write of a (1 bytes at 1)"},
		{[]DiskLoss{{Kind: LoseTail, File: "a"}}, "a=1 c=34", "lost write of a (1 bytes at 1)"},
	} {
		var left string
		var lost []string
		s.Run(1, func() {
			onDisk(s, 0, instant, func(dir string) {
				check(appendTo(dir+"/a", "1").Sync())
				check(appendTo(dir+"/b", "3").Sync())
				appendTo(dir+"/a", "2")
				appendTo(dir+"/b", "4")
				check(os.Rename(dir+"/b", dir+"/c"))
			})
			for _, loss := range test.crashes {
				lost = append(lost, crashNode(s, 0, loss)...)
				s.Go(0, 0, func() {}) // a start without Mount
			}
			onDisk(s, 0, instant, func(dir string) { left = contents(dir) })
		})
		if left != test.left || strings.Join(lost, "; ") != test.lost {
			t.Errorf("%v leaves %q and reports %q, want %q and %q", test.crashes, left, lost, test.left, test.lost)
		}
	}
}

func TestDiskIsPrivate(t *testing.T) {
	s := newScheduler(t)
	shared := t.TempDir()
	r, w, err := os.Pipe()
	check(err)
	defer r.Close()
	defer w.Close()
	pid := os.Getpid()
	s.Run(1, func() {
		for id := range 2 {
			onDisk(s, id, instant, func(dir string) {
				if got := contents(dir) + contents(shared); got != "" {
					t.Errorf("node %d begins with %q", id, got)
				}
				appendTo(dir+"/a", "1")
				appendTo(shared+"/a", "1")
				appendTo("relative", "1")
				must(fmt.Fprint(w, id))
			})
		}
		s.Go(2, 0, func() {
			if got := os.Getpid(); got != pid {
				t.Errorf("a node without a disk is in process %d, want %d", got, pid)
			}
		})
		if _, err := s.Mount(2, instant); err == nil {
			t.Error("the world has mounted a disk")
		}
	})
	if _, err := os.Stat("relative"); !errors.Is(err, fs.ErrNotExist) || contents(shared) != "" {
		t.Errorf("the host has files of nodes: %v, %q", err, contents(shared))
	}
	b := make([]byte, 8)
	if got := string(b[:must(r.Read(b))]); got != "01" {
		t.Errorf("the host's pipe has %q, want 01", got)
	}
}

func TestDiskHooks(t *testing.T) {
	s := newScheduler(t)
	var calls []string
	failing := false
	hooks := DiskHooks{
		Before: func(sync bool, file string) {
			calls = append(calls, fmt.Sprint(sync, " ", file))
			if file == "fatal" {
				crashNode(s, 0, DiskLoss{})
			}
		},
		Fails: func() bool { return failing },
	}
	s.Run(1, func() {
		onDisk(s, 0, hooks, func(dir string) {
			f := appendTo(dir+"/a", "1")
			if err := f.Sync(); !errors.Is(err, syscall.EIO) {
				t.Errorf("a sync during which the disk fails returns %v", err)
			}
			if _, err := f.WriteString("2"); !errors.Is(err, syscall.EIO) {
				t.Errorf("a write to a failing disk returns %v", err)
			}
			failing = false
			check(os.Rename(dir+"/a", dir+"/fatal"))
		})
		failing = true
		s.Go(0, time.Second, nil)
		onDisk(s, 0, DiskHooks{}, func(dir string) {
			must(os.Stat(dir + "/a"))
			check(appendTo(dir+"/b", "1").Sync())
			t.Error("a sync has taken no time")
		})
		if lost := crashNode(s, 0, DiskLoss{Kind: LoseAll}); !slices.Contains(lost, "lost create of b") {
			t.Errorf("a power cut during a sync reports %q", lost)
		}
	})
	if want := []string{"false a", "false a", "true a", "false a", "false fatal"}; !slices.Equal(calls, want) {
		t.Errorf("Before is called with %q, want %q", calls, want)
	}
}

func lockAndMap(dir string) (*os.File, []byte) {
	f := appendTo(dir+"/db", "data")
	check(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB))
	return f, must(syscall.Mmap(int(f.Fd()), 0, 1<<20, syscall.PROT_READ, syscall.MAP_SHARED))
}

func TestDiskObjectsOutliveNode(t *testing.T) {
	s := newScheduler(t)
	for _, kind := range []LossKind{LoseNothing, LoseAll} {
		s.Run(1, func() {
			var old *os.File
			var memory []byte
			onDisk(s, 0, instant, func(dir string) { old, memory = lockAndMap(dir) })
			crashNode(s, 0, DiskLoss{Kind: kind})
			onDisk(s, 0, instant, func(dir string) {
				f, _ := lockAndMap(dir)
				if err := old.Close(); !errors.Is(err, syscall.EBADF) {
					t.Errorf("closing the file of a killed node returns %v", err)
				}
				check(syscall.Munmap(memory))
				check(f.Truncate(0))
			})
			if got := string(memory[:4]); got != "data" {
				t.Errorf("the mapping of a killed node has %q", got)
			}
		})
	}
}

func TestDiskLockWaits(t *testing.T) {
	s := newScheduler(t)
	locked := false
	s.Run(1, func() {
		onDisk(s, 0, instant, func(dir string) {
			first, memory := lockAndMap(dir)
			check(syscall.Munmap(memory))
			go first.Close()
			check(syscall.Flock(int(appendTo(dir+"/db", "").Fd()), syscall.LOCK_EX))
			locked = true
		})
	})
	if !locked {
		t.Error("the second lock is still waiting")
	}
}

func TestDiskRefusals(t *testing.T) {
	s := newScheduler(t)
	if os.Getenv("REFUSALS") == "" { // they are printed
		cmd := exec.Command(os.Args[0], "-test.run=^TestDiskRefusals$")
		cmd.Env = append(os.Environ(), "REFUSALS=1")
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), "a node with a disk has no system call socket") {
			t.Errorf("%v\n%s", err, out)
		}
		return
	}
	s.Run(1, func() {
		onDisk(s, 0, instant, func(dir string) {
			_, listen := net.Listen("unix", dir+"/socket")
			for _, err := range []error{listen, exec.Command(os.Args[0], "-test.run=^$").Run(), os.Chdir(dir)} {
				if !errors.Is(err, syscall.ENOSYS) {
					t.Errorf("got %v, want ENOSYS", err)
				}
			}
		})
	})
}

// playDisks returns a hash of all that three nodes see of their disks, which crash.
func playDisks(s *Scheduler, seed uint64, checks bool) string {
	seen := sha256.New()
	var dirs [3]string
	var logs [3]*os.File
	work := func(id int, dir string) {
		dirs[id] = dir
		logs[id] = appendTo(dir+"/log", "start")
		lockAndMap(dir)
		for {
			temp := must(os.CreateTemp(dir, ""))
			must(temp.Write(make([]byte, rand.N(2000))))
			check(temp.Close())
			must(fmt.Fprint(logs[id], rand.Int()))
			check(logs[id].Sync())
			check(os.Rename(temp.Name(), fmt.Sprint(dir, "/", rand.N(3))))
			check(must(os.Open(dir)).Sync())
			for _, name := range append(must(must(os.Open(dir)).Readdirnames(0)), ".") {
				st := must(os.Stat(dir + "/" + name)).Sys().(*syscall.Stat_t)
				fmt.Fprintln(seen, name, st.Ino, st.Size, st.Mtim, st.Ctim, time.Now())
			}
		}
	}
	world := rand.New(rand.NewPCG(seed, 0))
	s.Run(seed, func() {
		for i := range 60 {
			id := i % 3
			var start func()
			if s.nodes[id].group == nil {
				start = func() { work(id, must(s.Mount(id, DiskHooks{}))) }
			}
			s.Go(id, time.Duration(i/3)*time.Millisecond, start)
			look := func() {
				must(logs[id].Stat())
				must(logs[id].ReadAt(make([]byte, 1), 0))
				contents(dirs[id])
			}
			if checks && !s.Peek(look) {
				panic("a check has blocked")
			}
			if world.IntN(5) == 0 {
				fmt.Fprintln(seen, crashNode(s, id, DiskLoss{Kind: LossKind(world.IntN(4)), Seed: world.Uint64()}))
			}
		}
	})
	return fmt.Sprintf("%.8x", seen.Sum(nil))
}

// TestReplaysOnDisks prints its hashes, for a comparison of processes.
func TestReplaysOnDisks(t *testing.T) {
	s := newScheduler(t)
	var runs []string
	for seed := range uint64(20) {
		runs = append(runs, playDisks(s, seed, false))
	}
	defer debug.SetGCPercent(debug.SetGCPercent(1))
	for seed, want := range slices.Backward(runs) {
		if playDisks(s, uint64(seed), true) != want {
			t.Errorf("seed %d has another run with checks and a busy collector", seed)
		}
	}
	fmt.Println(runs)
}

func TestDisksLeaveNothing(t *testing.T) {
	s := newScheduler(t)
	own := fmt.Sprintf("%s/ijongo-nodes-*-%d", crash.SharedMemory(), os.Getpid())
	used := func() string {
		mappings := strings.Count(string(must(os.ReadFile("/proc/self/maps"))), "ijongo-nodes-")
		return fmt.Sprint(len(must(os.ReadDir("/proc/self/fd"))), mappings, must(filepath.Glob(own)))
	}
	before := used()
	for seed := range uint64(5) {
		playDisks(s, seed, true)
	}
	func() {
		defer func() {
			if p, ok := recover().(*run.Panic); !ok || p.Value != "hook" {
				t.Errorf("the run ends with %v, want the panic of the hook", p)
			}
		}()
		s.Run(1, func() {
			onDisk(s, 0, DiskHooks{Wait: func(time.Duration) { panic("hook") }}, func(dir string) {
				f, _ := lockAndMap(dir)
				check(f.Sync())
			})
		})
	}()
	if after := used(); after != before {
		t.Errorf("descriptors, mappings and directories were %s, and are %s", before, after)
	}
}

func TestDisksOfDeadProcess(t *testing.T) {
	s := newScheduler(t)
	if end := os.Getenv("END"); end != "" {
		s.Run(1, func() {
			onDisk(s, 0, instant, func(dir string) { appendTo(dir+"/a", "1") })
			if end == "killed" {
				check(syscall.Kill(os.Getpid(), syscall.SIGKILL))
			}
		})
		return
	}
	parent := t.TempDir()
	for _, test := range []struct {
		end  string
		left int
	}{{"killed", 1}, {"exit", 0}} {
		cmd := exec.Command(os.Args[0], "-test.run=^TestDisksOfDeadProcess$")
		cmd.Env = append(os.Environ(), "END="+test.end, crash.EnvShared+"="+parent)
		out, err := cmd.CombinedOutput()
		if left := must(os.ReadDir(parent)); len(left) != test.left {
			t.Errorf("%s: %d directories are left, want %d: %v\n%s", test.end, len(left), test.left, err, out)
		}
	}
}
