//go:build go1.27

package fork

import (
	"errors"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// Each test also checks that no process, mapping, descriptor or directory is left: see newCluster.

func TestABranchContinuesLikeTheRun(t *testing.T) {
	for _, branches := range []bool{false, true} {
		t.Run("branches="+strconv.FormatBool(branches), func(t *testing.T) {
			c := newCluster(t)
			c.add("a")
			if s := c.inspect(); branches {
				check(c.freeze(s))
				c.fork(s)
			}
			c.want("a")
			c.add("b")
			c.want("ab")
		})
	}
}

func TestBranchesDoNotAffectTheSnapshot(t *testing.T) {
	c := newCluster(t)
	c.add("a")
	s := c.snapshot()
	for _, letter := range []string{"b", "c", "d"} {
		c.fork(s)
		c.add(letter)
		c.want("a" + letter)
	}
}

func TestSnapshotsOfBranches(t *testing.T) {
	c := newCluster(t)
	c.add("a")
	all := map[string]*Snapshot{"a": c.snapshot()}
	for _, letters := range []string{"ab", "ac", "abd"} {
		c.fork(all[letters[:len(letters)-1]])
		c.add(letters[len(letters)-1:])
		all[letters] = c.snapshot()
	}
	for _, closed := range []string{"a", "ab", "ac", "abd"} { // ancestors first
		for letters, s := range all {
			c.fork(s)
			c.add("x")
			c.want(letters + "x")
		}
		if got, want := len(children()), (len(all)+1)*len(machineNames); got != want {
			t.Errorf("%d snapshots and a branch have %d children of the caller, want %d", len(all), got, want)
		}
		c.fork(all[closed])
		check(all[closed].Close())
		c.add("y")
		c.want(closed + "y")
		delete(all, closed)
	}
}

func TestABranchHoldsTheLocks(t *testing.T) {
	const getOFDLock = 36
	c := newCluster(t)
	c.fork(c.snapshot())
	fd := must(open(diskOf(c.dir, 1)+"/lock", syscall.O_RDWR, 0))
	defer syscall.Close(fd)
	if err := syscall.Flock(fd, syscall.LOCK_SH|syscall.LOCK_NB); err != syscall.EWOULDBLOCK {
		t.Errorf("flock beside an exclusive one: %v", err)
	}
	for at, want := range map[int64]syscall.Flock_t{
		4:  {Type: syscall.F_WRLCK, Start: 3, Len: 4, Pid: int32(c.pid(1))},
		10: {Type: syscall.F_UNLCK, Start: 10, Len: 1},
		99: {Type: syscall.F_RDLCK, Start: 20, Pid: -1}, // it belongs to a descriptor, and has no end
	} {
		got := syscall.Flock_t{Type: syscall.F_WRLCK, Start: at, Len: 1}
		if err := syscall.FcntlFlock(uintptr(fd), getOFDLock, &got); err != nil || got != want {
			t.Errorf("the lock at byte %d is %+v, want %+v (error: %v)", at, got, want, err)
		}
	}
}

func TestTheSharedMemoryOfABranch(t *testing.T) {
	c := newCluster(t)
	mapAll := func() *abi.Shared {
		fd := must(open(sharedOf(c.dir), syscall.O_RDWR, 0))
		defer syscall.Close(fd)
		b := mapShared(fd, 0, abi.SharedSize, readWrite)
		t.Cleanup(func() { check(syscall.Munmap(b)) })
		return (*abi.Shared)(unsafe.Pointer(&b[0]))
	}
	before := mapAll()
	before.Summary.Hash, before.Breakpoint.At, before.Output[1].Spent = 1, 2, 3
	for k := range machineNames {
		before.Mail[k].From, before.Mail[k].To = 5, uint32(copy(before.Mail[k].Text[:], "read unread"))
	}
	s := c.snapshot()
	for i := range 2 {
		c.fork(s)
		got := mapAll()
		if got.Summary.Hash != 1 || got.Breakpoint.At != 2 || got.Output[1].Spent != 3 {
			t.Errorf("branch %d has %d, %d and %d, want 1, 2 and 3", i, got.Summary.Hash, got.Breakpoint.At, got.Output[1].Spent)
		}
		for k := range machineNames {
			if box := &got.Mail[k]; box.From != 5 || string(box.Text[:box.To]) != "\x00\x00\x00\x00\x00unread" {
				t.Errorf("branch %d has the mail %q from %d on, want only what is unread", i, box.Text[:box.To], box.From)
			}
		}
		if got.Snapshot.Parent != 0 || got.Snapshot.Handles[0].Kind != 0 {
			t.Errorf("branch %d has the orders to its snapshot", i)
		}
		got.Summary.Hash, got.Output[1].Spent, got.Mail[1].From = 7, 7, 7
	}
}

func TestRefusals(t *testing.T) {
	for name, o := range obstacles {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.add("a")
			c.ask(1, "take", name)
			want := "no snapshots: " + strings.Replace(o.why, "DIR", c.dir, 1)
			if _, err := Inspect(c.dir, sharedOf(c.dir), c.head); !errors.Is(err, ErrRefused) || err.Error() != want {
				t.Errorf("got  %v\nwant %s", err, want)
			}
			c.want("a") // the run goes on
		})
	}
}

func TestWaitReportsTheHarnessAndReapsTheMachines(t *testing.T) {
	c := newCluster(t)
	s := c.snapshot()
	c.fork(s)
	if code, left := c.finish(3).ExitCode(), children(); code != 3 || len(left) != s.Processes() {
		t.Errorf("the exit code is %d, and the processes %v are left; want 3, and only those of the snapshot", code, left)
	}
}

// A machine that is down has no process in the snapshot, and its last one is reaped.
func TestAMachineThatHasEndedInABranch(t *testing.T) {
	c := newCluster(t)
	c.fork(c.snapshot())
	c.add("b") // a machine ends in its turn, so it has taken its files by then
	kill(c.pid(1))
	c.head.State[1] = abi.State{}
	s := c.snapshot()
	if got := len(children()); s.Processes() != 1 || got != len(machineNames)+1 {
		t.Errorf("the second snapshot has %d processes, and both have %d", s.Processes(), got)
	}
	if c.fork(s); c.pid(0) == 0 || c.pid(1) != 0 {
		t.Errorf("the branch has the processes %d and %d, want only the first", c.pid(0), c.pid(1))
	}
}

func TestAProcessEndsBeforeItIsFrozen(t *testing.T) {
	c := newCluster(t)
	s := c.inspect()
	kill(c.pid(1))
	wantError(t, c.freeze(s), "freezing a cluster: a process has ended")
}

// Linux kills a frozen process when memory is short.
func TestAFrozenProcessIsKilled(t *testing.T) {
	c := newCluster(t)
	s := c.snapshot()
	c.restore(s)
	kill(s.processes[1].pid)
	_, err := s.Fork(c.head)
	wantError(t, err, "forking a cluster: a process has ended")
}

func TestAForkCannotOpenItsFile(t *testing.T) {
	for _, slow := range []bool{false, true} {
		t.Run("slow harness="+strconv.FormatBool(slow), func(t *testing.T) {
			c := newCluster(t)
			s := c.snapshot()
			c.restore(s)
			check(os.Remove(diskOf(c.dir, 1) + "/append"))
			if slow {
				check(syscall.Kill(s.processes[0].pid, syscall.SIGSTOP))
			}
			_, err := s.Fork(c.head)
			wantError(t, err, "forking a cluster: machine a has failed: no such file or directory")
		})
	}
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || err.Error() != want {
		t.Errorf("got  %v\nwant %s", err, want)
	}
}

// The ID of a machine that has ended may have been given to any process.
func TestOnlyChildrenAreKilled(t *testing.T) {
	c := newCluster(t)
	stranger, head := must(strconv.Atoi(c.ask(1, "start", "exec sleep 60"))), new(abi.Head)
	head.State[1].PID = uint32(stranger)
	ReapAll(head)
	c.clear() // now it is an orphan, and so a child
	check(syscall.Kill(stranger, syscall.SIGTERM))
	var status syscall.WaitStatus
	if must(syscall.Wait4(stranger, &status, 0, nil)); status.Signal() != syscall.SIGTERM {
		t.Errorf("the process has ended before its time: %v", status.Signal())
	}
}

func TestWhatASnapshotCosts(t *testing.T) {
	const size = 4 << 20
	c := newCluster(t)
	check(os.WriteFile(diskOf(c.dir, 1)+"/large", make([]byte, size), 0o600))
	s, n := c.snapshot(), int64(len(machineNames))
	if got := s.CPU(); got != 2*frozenCPU {
		t.Errorf("two processes of %v have used %v", frozenCPU, got)
	}
	own, proportional := s.Memory()
	if own.Files < size || own.Files > abi.SharedSize/8 || proportional.Files != own.Files {
		t.Errorf("%d bytes of data and a sparse file take %d bytes, and %d in proportion", size, own.Files, proportional.Files)
	}
	if least := n * processOverhead; own.Processes <= least || proportional.Processes <= least {
		t.Errorf("the processes take %d bytes, and %d in proportion; want more than %d", own.Processes, proportional.Processes, least)
	}
}
