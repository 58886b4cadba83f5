//go:build linux

package kernel

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// What a power cut reports is what the next process finds.
func TestLosses(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(60) {
		synctest.Test(t, func(t *testing.T) {
			own, dir := t.TempDir(), t.TempDir()
			k := boot(t, own)
			for _, text := range []string{"old", "fresh"} {
				fd := must[int](t)(call(k, syscall.SYS_OPENAT, atCWD, dir+"/next", syscall.O_CREAT|syscall.O_WRONLY, 0o600))
				must[int](t)(call(k, syscall.SYS_WRITE, fd, text, len(text)))
				must[int](t)(call(k, syscall.SYS_CLOSE, fd))
				must[int](t)(call(k, sysRenameat2, atCWD, dir+"/next", atCWD, dir+"/file", 0))
			}
			var reports []string
			k.Report = func(fate string, op Operation) {
				reports = append(reports, strings.ReplaceAll(fmt.Sprint(fate, " ", op), dir+"/", ""))
			}
			k.PowerCut(seed)
			end(k)
			check(t, "the first report", reports[0], "last {rename next file 0 0}")
			k = boot(t, own)
			defer end(k)
			for _, name := range []string{"file", "next"} {
				size := -1
				if fd, err := call(k, syscall.SYS_OPENAT, atCWD, dir+"/"+name, syscall.O_RDONLY, 0); err == nil {
					size = int(length(fd))
				}
				lost := slices.ContainsFunc(reports, func(r string) bool { return strings.HasPrefix(r, "lost {write "+name+" ") })
				if lost != (size == 0) {
					t.Errorf("seed %d: %s has size %d, and the reports are %q", seed, name, size, reports)
				}
			}
			for _, r := range reports {
				seen[r] = true
			}
		})
	}
	for _, want := range []string{"lost {write file  0 5}", "lost {write file  0 3}", "lost {rename next file 0 0}", "lost {create next  0 0}"} {
		if !seen[want] {
			t.Errorf("no seed reports %q", want)
		}
	}
}

func TestNamedLosses(t *testing.T) {
	for seed, want := range map[uint64]string{ // the size of each file, and how many of its bytes were written
		abi.LoseWrites.Seed(""):       "[0/0 0/0]",
		abi.LoseWrites.Seed("77.log"): "[600/600 0/0]",
		abi.LoseAll.Seed(""):          "[]",
		abi.LoseNames.Seed("1.log"):   "[600/600]",
		abi.LoseTail.Seed(""):         "[512/512 512/512]",
		abi.LoseHead.Seed("index"):    "[600/88 600/600]",
	} {
		synctest.Test(t, func(t *testing.T) {
			own, dir := t.TempDir(), t.TempDir()
			k, names := boot(t, own), []string{dir + "/index", dir + "/1.log"}
			for _, name := range names {
				fd := must[int](t)(call(k, syscall.SYS_OPENAT, atCWD, name, syscall.O_CREAT|syscall.O_WRONLY, 0o600))
				must[int](t)(call(k, syscall.SYS_WRITE, fd, strings.Repeat("x", 600), 600))
			}
			k.PowerCut(seed)
			end(k)
			k = boot(t, own)
			defer end(k)
			var left []string
			for _, name := range names {
				if fd, err := call(k, syscall.SYS_OPENAT, atCWD, name, syscall.O_RDONLY, 0); err == nil {
					data := make([]byte, 1000)
					n := readAt(fd, data, 0)
					left = append(left, fmt.Sprint(n, "/", strings.Count(string(data), "x")))
				}
			}
			check(t, fmt.Sprintf("the files after %#x", seed), fmt.Sprint(left), want)
		})
	}
}

// A power cut keeps a write that is spared, and may still lose the one after it.
func TestSparedWriteSurvives(t *testing.T) {
	losses := 0
	for seed := range uint64(30) {
		synctest.Test(t, func(t *testing.T) {
			own, dir := t.TempDir(), t.TempDir()
			k := boot(t, own)
			spared := abi.SpareLoss
			k.Spared = func() abi.Spare { return spared }
			kept := must[int](t)(call(k, syscall.SYS_OPENAT, atCWD, dir+"/kept", syscall.O_CREAT|syscall.O_WRONLY, 0o600))
			other := must[int](t)(call(k, syscall.SYS_OPENAT, atCWD, dir+"/other", syscall.O_CREAT|syscall.O_WRONLY, 0o600))
			must[int](t)(call(k, syscall.SYS_WRITE, kept, "data", 4))
			spared = 0
			must[int](t)(call(k, syscall.SYS_WRITE, other, "data", 4))
			k.PowerCut(seed)
			end(k)
			k = boot(t, own)
			defer end(k)
			size := func(name string) int {
				return int(length(must[int](t)(call(k, syscall.SYS_OPENAT, atCWD, dir+"/"+name, syscall.O_RDONLY, 0))))
			}
			check(t, "the size of the spared file", size("kept"), 4)
			if size("other") == 0 {
				losses++
			}
		})
	}
	if losses == 0 {
		t.Error("no seed loses the write that is not spared")
	}
}
