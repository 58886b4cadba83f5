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

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// A rig is a machine whose program a test plays, through restarts and power cuts.
type rig struct {
	*Kernel
	t          *testing.T
	own, words string
	seed       uint64
	reports    []string // of the latest power cut in a running process
}

// outcomes plays a program with many seeds, and returns its distinct results in order.
func outcomes(t *testing.T, words string, program func(r *rig) string) string {
	t.Helper()
	var all []string
	for seed := range uint64(48) {
		synctest.Test(t, func(t *testing.T) {
			r := &rig{t: t, own: t.TempDir(), words: "volume=1048576:/v,volume=1048576:/w," + words, seed: seed}
			r.start(boot(t, r.own))
			defer func() { r.Release() }()
			all = append(all, program(r))
		})
	}
	slices.Sort(all)
	return strings.Join(slices.Compact(all), " | ")
}

func (r *rig) start(k *Kernel) {
	r.Kernel, k.random = k, r.seed
	if err := k.Disk(strings.TrimSuffix(r.words, ",")); err != nil {
		r.t.Fatal(err)
	}
}

func (r *rig) restart() {
	r.SavePageCache(0)
	r.Release()
	r.start(boot(r.t, r.own))
}

func (r *rig) cut() {
	r.Report = func(fate string, op Operation) { r.reports = append(r.reports, fmt.Sprint(fate, " ", op)) }
	r.PowerCut(r.seed)
	r.Release()
	r.start(boot(r.t, r.own))
}

func (r *rig) cutWhileDown() {
	r.SavePageCache(0)
	r.Release()
	r.start(bootAfterPowerCut(r.t, r.own, r.seed))
}

func (r *rig) do(trap uintptr, args ...any) int {
	r.t.Helper()
	return must[int](r.t)(call(r.Kernel, trap, args...))
}

func (r *rig) open(name string) int {
	return r.do(syscall.SYS_OPENAT, cwd, name, syscall.O_CREAT|syscall.O_RDWR, 0o600)
}

func (r *rig) write(fd, at int, text string) { r.do(syscall.SYS_PWRITE64, fd, text, len(text), at) }

// synced returns the descriptor of a new file that is on the disk.
func (r *rig) synced(name, text string) int {
	fd := r.open(name)
	r.write(fd, 0, text)
	r.do(syscall.SYS_FSYNC, fd)
	return fd
}

// failing makes a call while the disk fails.
func (r *rig) failing(trap uintptr, args ...any) error {
	r.net.Faults = []Fault{{Kind: DiskError, From: 1 << r.net.Number, Until: time.Hour}}
	defer func() { r.net.Faults = nil }()
	return errorOf(call(r.Kernel, trap, args...))
}

// read returns the beginning of a file, with _ for a zero, or "none" if it is not there.
func (r *rig) read(name string) string {
	fd, err := call(r.Kernel, syscall.SYS_OPENAT, cwd, name, syscall.O_RDONLY, 0)
	if err != nil {
		return "none"
	}
	defer r.do(syscall.SYS_CLOSE, fd)
	b := make([]byte, 8)
	return strings.ReplaceAll(string(b[:r.do(syscall.SYS_READ, fd, b, len(b))]), "\x00", "_")
}

func TestSectorsAreWrittenWhole(t *testing.T) {
	for _, test := range []struct {
		name    string
		program func(r *rig, fd int)
		want    string
	}{
		{"overwrites", func(r *rig, fd int) { r.write(fd, 2, "a"); r.write(fd, 0, "b") }, "bla | ola | old"},
		{"appends", func(r *rig, fd int) { r.write(fd, 3, "a"); r.write(fd, 4, "b") }, "old | olda | oldab"},
		{"a truncation and a write", func(r *rig, fd int) { r.do(syscall.SYS_FTRUNCATE, fd, 0); r.write(fd, 0, "a") }, " | a | old"},
		{"two truncations", func(r *rig, fd int) { r.do(syscall.SYS_FTRUNCATE, fd, 0); r.do(syscall.SYS_FTRUNCATE, fd, 2) }, " | __ | old"},
	} {
		got := outcomes(t, "", func(r *rig) string {
			test.program(r, r.synced("/v/f", "old"))
			r.cut()
			return r.read("/v/f")
		})
		check(t, test.name, got, test.want)
	}
}

// Whatever survives of random writes, each sector is as it was at some moment. Sectors need not agree on the moment.
func TestSectorsHaveTheirOwnMoments(t *testing.T) {
	const sectors, writes = 3, 12
	got := outcomes(t, "", func(r *rig) string {
		now := strings.Repeat(".", sectors*sectorSize)
		fd, history, seed := r.synced("/v/f", now), []string{now}, r.seed
		for n := range writes {
			at := int(draw(&seed) % uint64(len(now)))
			text := strings.Repeat(string(rune('a'+n)), min(len(now)-at, 1+int(draw(&seed)%400)))
			r.write(fd, at, text)
			now = now[:at] + text + now[at+len(text):]
			history = append(history, now)
		}
		r.cut()
		found := make([]byte, len(now))
		r.do(syscall.SYS_READ, r.open("/v/f"), found, len(found))
		for at := 0; at < len(found); at += sectorSize {
			sector := string(found[at : at+sectorSize])
			if !slices.ContainsFunc(history, func(s string) bool { return s[at:at+sectorSize] == sector }) {
				t.Errorf("seed %d: the sector at %d never was %s", r.seed, at, sector)
			}
		}
		return fmt.Sprint(slices.Contains(history, string(found)))
	})
	check(t, "the whole file is as it was at some moment", got, "false | true")
}

func TestSyncReachesOneVolume(t *testing.T) {
	const all, name, data = " | none | x", " | x", "x"
	for _, test := range []struct {
		trap     uintptr
		of, want string
	}{
		{syscall.SYS_FSYNC, "/", all},
		{syscall.SYS_FDATASYNC, "/w", all},
		{syscall.SYS_FSYNC, "/v", name},
		{trapOf("syncfs"), "/w", all},
		{trapOf("syncfs"), "/v", data},
		{syscall.SYS_SYNC, "/w", data},
	} {
		got := outcomes(t, "", func(r *rig) string {
			r.write(r.open("/v/f"), 0, "x")
			r.do(test.trap, r.do(syscall.SYS_OPENAT, cwd, test.of, syscall.O_RDONLY, 0))
			r.cut()
			return r.read("/v/f")
		})
		check(t, fmt.Sprint(table[test.trap].name, " of ", test.of), got, test.want)
	}
	check(t, "syncfs without a file", errorOf(call(boot(t, t.TempDir()), trapOf("syncfs"), -1)), syscall.EBADF)
}

func TestVolumesLoseNamesIndependently(t *testing.T) {
	for _, cut := range []func(*rig){(*rig).cut, (*rig).cutWhileDown} {
		got := outcomes(t, "", func(r *rig) string {
			r.open("/v/f")
			r.open("/w/f")
			cut(r)
			return r.read("/v/f") + "," + r.read("/w/f")
		})
		check(t, "the files", got, ", | ,none | none, | none,none")
	}
}

// Each outcome is what can be read after a failed fsync, and what after a power cut.
func TestFailedSync(t *testing.T) {
	const cached, plain = "new,new | new,old | old,old", "new,new | old,old"
	resync := func(r *rig, fd int) { r.do(syscall.SYS_FSYNC, fd); r.cut() }
	for _, test := range []struct {
		name, words string
		then        func(r *rig, fd int)
		want        string
	}{
		{"another fsync", "", resync, cached},
		{"on Btrfs", "names=btrfs", resync, plain},
		{"sync", "", func(r *rig, _ int) { r.do(syscall.SYS_SYNC); r.cut() }, cached},
		{"close", "", func(r *rig, fd int) { r.do(syscall.SYS_CLOSE, fd); r.cut() }, cached},
		{"a power cut while down", "", func(r *rig, _ int) { r.cutWhileDown() }, cached},
		{"restarts", "", func(r *rig, _ int) { r.restart(); r.restart(); resync(r, r.open("/v/f")) }, cached},
		{"a write to another block", "", func(r *rig, fd int) { r.write(fd, blockSize, "x"); resync(r, fd) }, cached},
		{"a write to its block", "", func(r *rig, fd int) { r.write(fd, blockSize-1, "x"); resync(r, fd) }, plain},
		{"that write and a restart", "", func(r *rig, fd int) { r.write(fd, 9, "x"); r.restart(); r.cut() }, cached},
		{"that write, a restart and the write-back", "", func(r *rig, fd int) {
			r.write(fd, 9, "x")
			r.restart()
			time.Sleep(36 * time.Second)
			r.net.now()
			r.cut()
		}, plain},
		{"the same write again", "", func(r *rig, fd int) { r.write(fd, 0, "new"); resync(r, fd) }, "new,new | old,new"},
		{"the same store again", "", func(r *rig, fd int) {
			copy(mapFile(r.t, r.Kernel, fd, 3, syscall.PROT_WRITE), "new")
			resync(r, fd)
		}, "new,new | old,new"},
		{"a truncation", "", func(r *rig, fd int) {
			r.do(syscall.SYS_FTRUNCATE, fd, 0)
			r.do(syscall.SYS_FTRUNCATE, fd, 3)
			resync(r, fd)
		}, "new,___ | old,___"},
		{"a second failure", "", func(r *rig, fd int) {
			r.write(fd, blockSize, "x")
			check(r.t, "the second fsync", r.failing(syscall.SYS_FSYNC, fd), syscall.EIO)
			resync(r, fd)
		}, cached},
	} {
		got := outcomes(t, test.words, func(r *rig) string {
			fd := r.synced("/v/f", "old")
			r.write(fd, 0, "new")
			check(r.t, "fsync", r.failing(syscall.SYS_FSYNC, fd), syscall.EIO)
			before := r.read("/v/f")
			test.then(r, fd)
			after := r.read("/v/f")[:3]
			if reported := slices.Contains(r.reports, "lost {unwritten /v/f  0 3}"); test.name == "another fsync" && reported != (before != after) {
				t.Errorf("%s becomes %s, and the reports are %q", before, after, r.reports)
			}
			return before + "," + after
		})
		check(t, test.name, got, test.want)
	}
}

// The journal says before each sync what that leaves out.
func TestJournalOfFailedSync(t *testing.T) {
	const failed = "sync f 0 input/output error; "
	got := outcomes(t, "", func(r *rig) string {
		fd := r.synced("/v/f", "old")
		r.write(fd, 0, "odd")
		take := keepJournal(r.Kernel, "/v")
		check(t, "fsync", r.failing(syscall.SYS_FSYNC, fd), syscall.EIO)
		r.do(syscall.SYS_FSYNC, fd)
		return take()
	})
	check(t, "the journals", got, strings.Join([]string{
		failed + "contents f 0 odd; revert f 3 input/output error; sync f 0",
		failed + "contents f 0 old; revert f 3 input/output error; sync f 0",
		failed + "sync f 0",
		"unwritten f 1; " + failed + "unwritten f 1; sync f 0",
	}, " | "))
}

// A failed writeback is reported once to each file that is open, and to a later one if nobody has heard of it.
func TestWhoHearsOfFailedSync(t *testing.T) {
	for _, test := range []struct {
		trap uintptr
		want string // whether the call fails, and then two fsyncs each of a later file, the writer and another open file
	}{
		{syscall.SYS_FSYNC, "E -- -- E-"},
		{syscall.SYS_SYNC, "- E- E- E-"},
		{trapOf("syncfs"), "E E- E- E-"},
	} {
		mark := map[error]string{nil: "-", syscall.EIO: "E"}
		got := outcomes(t, "", func(r *rig) string {
			writer, other := r.open("/v/f"), r.open("/v/f")
			r.write(writer, 0, "x")
			text := mark[r.failing(test.trap, writer)]
			for _, fd := range []int{r.open("/v/f"), writer, other} {
				text += " " + mark[errorOf(call(r.Kernel, syscall.SYS_FSYNC, fd))] + mark[errorOf(call(r.Kernel, syscall.SYS_FSYNC, fd))]
			}
			return text
		})
		check(t, table[test.trap].name, got, test.want)
	}
}

// A failed fsync does not bring back what a truncation has removed.
func TestFailedSyncKeepsTruncation(t *testing.T) {
	got := outcomes(t, "", func(r *rig) string {
		fd := r.synced("/v/f", "old")
		r.do(syscall.SYS_FTRUNCATE, fd, 0)
		r.write(fd, 0, "ab")
		check(t, "fsync", r.failing(syscall.SYS_FSYNC, fd), syscall.EIO)
		return r.read("/v/f")
	})
	check(t, "the file", got, "__ | ab")
}

// A power cut can lose what an earlier process has not synced, until Linux would have written it back.
func TestRestartKeepsThePageCache_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	replace := func(r *rig) {
		r.synced("/v/new", "new")
		r.do(syscall.SYS_RENAMEAT, cwd, "/v/new", cwd, "/v/f")
	}
	overwrite := func(r *rig) { r.write(r.open("/v/f"), 0, "new") }
	for _, test := range []struct {
		name          string
		change, after func(r *rig)
		want          string
	}{
		{"a write", overwrite, func(*rig) {}, "new | old"},
		{"a rename", replace, func(*rig) {}, "new | old"},
		{"two restarts", replace, (*rig).restart, "new | old"},
		{"a further rename", replace, func(r *rig) { r.do(syscall.SYS_UNLINKAT, cwd, "/v/f", 0) }, "new | none | old"},
		{"a further write", overwrite, func(r *rig) { r.write(r.open("/v/f"), 0, "f") }, "few | new | old"},
		{"an fsync", overwrite, func(r *rig) { r.do(syscall.SYS_FSYNC, r.open("/v/f")) }, "new"},
		{"an fsync of a name", replace, func(r *rig) { r.do(syscall.SYS_FSYNC, r.open("/v/f")) }, "new"},
		{"some time", overwrite, func(r *rig) { time.Sleep(34 * time.Second); r.net.now() }, "new | old"},
		{"the write-back", overwrite, func(r *rig) { time.Sleep(36 * time.Second); r.net.now() }, "new"},
		{"the write-back of a name", replace, func(r *rig) { time.Sleep(36 * time.Second); r.net.now() }, "new"},
	} {
		for _, cut := range []func(*rig){(*rig).cut, (*rig).cutWhileDown} {
			got := outcomes(t, "", func(r *rig) string {
				r.synced("/v/f", "old")
				test.change(r)
				r.restart()
				test.after(r)
				cut(r)
				return r.read("/v/f")
			})
			check(t, test.name, got, test.want)
		}
	}
}
