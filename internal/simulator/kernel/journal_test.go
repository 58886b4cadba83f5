//go:build linux

package kernel

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// keepJournal gives a machine a journal, and returns a function that takes its lines so far.
func keepJournal(k *Kernel, dir string) (take func() string) {
	var lines []string
	k.Journal = func(e abi.Entry) {
		line := fmt.Sprint(e.Kind, " ", e.Note, " ", e.Name, " ", e.To, " ", e.Offset, " ", strings.TrimRight(string(e.Data), "\x00"))
		if e.Kind == abi.EntryRead || e.Kind == abi.EntryArrive || e.Kind == abi.EntryReceive {
			line += fmt.Sprint(" +", e.Size)
		}
		if e.Errno != 0 {
			line += " " + syscall.Errno(e.Errno).Error()
		}
		lines = append(lines, strings.Join(strings.Fields(strings.ReplaceAll(line, dir+"/", "")), " "))
	}
	return func() string {
		defer func() { lines = nil }()
		return strings.Join(lines, "; ")
	}
}

func TestJournalOfFiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		k := boot(t, t.TempDir())
		defer end(k)
		take, do := keepJournal(k, dir), must[int](t)
		fd := do(call(k, syscall.SYS_OPENAT, atCWD, dir+"/next", syscall.O_CREAT|syscall.O_RDWR, 0o600))
		do(call(k, syscall.SYS_WRITE, fd, "one", 3))
		do(call(k, syscall.SYS_WRITE, fd, "two", 3))
		fsync(t, k, fd)
		check(t, "writes", take(), "create next 0; write next 0 one; write next 3 two; sync next 0")
		do(call(k, sysRenameat2, atCWD, dir+"/next", atCWD, dir+"/file", 0))
		do(call(k, syscall.SYS_FTRUNCATE, fd, 4))
		check(t, "the file", contents(k, dir+"/file"), "onet")
		do(call(k, syscall.SYS_LINKAT, atCWD, dir+"/file", atCWD, dir+"/link", 0))
		do(call(k, syscall.SYS_UNLINKAT, atCWD, dir+"/file", 0))
		check(t, "changes", take(), "rename next file 0; truncate file 4; read file 0 +4; link link 0; unlink file 0")
	})
}

// The journal has what the next process finds.
func TestJournalOfPowerCuts(t *testing.T) {
	seen := map[string]bool{}
	for seed := range uint64(30) {
		synctest.Test(t, func(t *testing.T) {
			own, dir := t.TempDir(), t.TempDir()
			k := boot(t, own)
			put(t, k, dir+"/file", "text")
			take := keepJournal(k, dir)
			k.PowerCut(seed)
			end(k)
			k = boot(t, own)
			defer end(k)
			_, err := call(k, syscall.SYS_OPENAT, atCWD, dir+"/file", syscall.O_RDONLY, 0)
			got, want := take(), "revert file 0"
			if seen[got] = true; err != nil {
				check(t, "the name is lost", strings.HasSuffix(got, "; undo create file 0"), true)
				return
			}
			if contents(k, dir+"/file") == "text" {
				want = "contents file 0 text; revert file 4"
			}
			check(t, "the journal", got, want)
		})
	}
	check(t, "outcomes", len(seen), 4)
}

func TestJournalOfStreams(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(0)
		a, b := c.boot(0), c.boot(1)
		client, server := connect(t, a, b)
		sent, received := keepJournal(a, "/"), keepJournal(b, "/")
		must[int](t)(a.Write(client, []byte("hello")))
		check(t, "the message", get(b, server), `"hello"`)
		a.net.Disconnect(1 << 1)
		a.Write(client, []byte("again"))
		check(t, "the sender", sent(), "send 0 hello; send 0 connection reset by peer")
		check(t, "the receiver", received(), "arrive 0 +5; receive 0 +5")
	})
}

// An allocation would move other objects, and so might change the run.
func TestJournalDoesNotAllocate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k := boot(t, t.TempDir())
		defer end(k)
		fd := must[int](t)(call(k, syscall.SYS_OPENAT, atCWD, t.TempDir()+"/file", syscall.O_CREAT|syscall.O_RDWR, 0o600))
		work := func() {
			call(k, syscall.SYS_PWRITE64, fd, "text", 4, 0)
			k.files.disk.journalContents(k.files.open[fd].inode, 0)
			call(k, syscall.SYS_FSYNC, fd)
			call(k, syscall.SYS_PREAD64, fd, "room", 4, 0)
		}
		without := testing.AllocsPerRun(10, work)
		k.Journal = func(abi.Entry) {}
		check(t, "allocations", testing.AllocsPerRun(10, work), without)
	})
}

// Of a mapped file the journal has the blocks that have changed, when it is synced.
func TestJournalOfMappings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		k := boot(t, t.TempDir())
		defer end(k)
		do := must[int](t)
		fd := do(call(k, syscall.SYS_OPENAT, atCWD, dir+"/file", syscall.O_CREAT|syscall.O_RDWR, 0o600))
		do(call(k, syscall.SYS_FTRUNCATE, fd, 3*blockSize))
		take := keepJournal(k, dir)
		at := do(call(k, syscall.SYS_MMAP, 0, 3*blockSize, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED, fd, 0))
		copy(memory(uintptr(at+blockSize), 4), "text")
		fsync(t, k, fd)
		do(call(k, syscall.SYS_MUNMAP, at, 3*blockSize))
		check(t, "the journal", take(), "map file 0; store file 4096 text; sync file 0")
	})
}

func TestJournalOfDatagrams(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(0, seconds(Partition, 1, 2, 1, 2))
		a, b := c.boot(0), c.boot(1)
		sent, received := keepJournal(a, "/"), keepJournal(b, "/")
		from, to := must[int](t)(a.Socket(syscall.AF_INET, syscall.SOCK_DGRAM)), must[int](t)(b.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		check(t, "bind", b.Bind(to, Inet("0.0.0.0:53")), nil)
		for _, text := range []string{"early", "late"} {
			must[int](t)(a.Send(from, []byte(text), Inet("10.0.0.2:53")))
			time.Sleep(1500 * time.Millisecond)
		}
		check(t, "the datagram", get(b, to), `"early"`)
		check(t, "the sender", sent(), "send 0 early; drop 0 late")
		check(t, "the receiver", received(), "receive 0 early +5")
	})
}
