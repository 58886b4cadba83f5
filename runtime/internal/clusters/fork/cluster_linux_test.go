//go:build go1.27

package fork

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/internal/common/testhost"
)

// A cluster does for the tests what package executor does for a search. It has one run at a time.
type cluster struct {
	*testing.T
	dir       string
	head      *abi.Head // of the run, or nil
	originals []int     // the processes of a run that is no branch
	branch    *Branch
	snapshots []*Snapshot
}

var machineNames = []string{"harness", "a"}

// newCluster starts machines, which take their holdings. When the test ends it closes all snapshots, and
// checks that nothing is left of them.
func newCluster(t *testing.T) *cluster {
	if err := prepare(); err != nil {
		testhost.Lacks(t, "no snapshots: ", err)
	}
	c := &cluster{T: t, dir: tempDir(t) + "/run"}
	t.Cleanup(c.close)
	for k := range machineNames {
		check(os.MkdirAll(diskOf(c.dir, k), 0o755))
	}
	check(os.WriteFile(sharedOf(c.dir), nil, 0o600))
	check(os.Truncate(sharedOf(c.dir), abi.SharedSize))
	c.head = mapHead(c.dir)
	c.head.Pause, c.head.Plan.Machines = abi.Paused, uint64(len(machineNames)-1)
	for k, name := range machineNames {
		pid := must(machine{index: k, test: os.Getpid(), dir: c.dir}.start(original, 0))
		c.originals, c.head.State[k] = append(c.originals, pid), abi.State{Alive: true, PID: uint32(pid)}
		copy(c.head.Plan.Names[k][:], name)
		c.ask(k, "hold", "")
	}
	return c
}

// tempDir returns a directory in memory if it can, as that of a run is.
func tempDir(t *testing.T) string {
	dir, err := os.MkdirTemp("/dev/shm", "fork-test-")
	if err != nil {
		dir = t.TempDir()
	}
	t.Cleanup(func() { check(posix.RemoveAll(dir)) })
	dir, err = filepath.EvalSymlinks(dir)
	check(err)
	return dir
}

// tell gives a machine a request, and returns the word that is asked until it has answered.
func (c *cluster) tell(index int, verb, operand string) *uint32 {
	word, _, _ := wordOf(c.head, index)
	noteOf(c.head).write(verb + " " + operand)
	store(word, asked)
	return word
}

func (c *cluster) ask(index int, verb, operand string) string {
	c.Helper()
	for word := c.tell(index, verb, operand); atomic.LoadUint32(word) == asked; sleepOn(word, asked) {
		if !running(c.pid(index)) {
			c.Fatalf("machine %s has ended at: %s %s", machineNames[index], verb, operand)
		}
	}
	return noteOf(c.head).read()
}

func (c *cluster) pid(index int) int { return int(c.head.State[index].PID) }

// add lets all machines add a letter to their holdings.
func (c *cluster) add(letter string) {
	c.Helper()
	for k := range machineNames {
		c.ask(k, "add", letter)
	}
}

// want checks the letters in all holdings.
func (c *cluster) want(letters string) {
	c.Helper()
	for k, machine := range machineNames {
		for name := range holdings {
			if got := c.ask(k, "read", name); got != letters {
				c.Errorf("machine %s has %q in %s, want %q", machine, got, name, letters)
			}
		}
	}
}

func (c *cluster) inspect() *Snapshot {
	c.Helper()
	s, err := Inspect(c.dir, sharedOf(c.dir), c.head)
	if err != nil {
		c.Fatal(err)
	}
	return s
}

// snapshot ends the run, and returns it as a snapshot.
func (c *cluster) snapshot() *Snapshot {
	c.Helper()
	s := c.inspect()
	if err := c.freeze(s); err != nil {
		c.Fatal(err)
	}
	return s
}

func (c *cluster) freeze(s *Snapshot) error {
	c.snapshots = append(c.snapshots, s)
	err := s.Freeze(c.dir+"-kept"+strconv.Itoa(len(c.snapshots)), c.release)
	unmapHead(c.head)
	c.head = nil
	return err
}

// release stops waiting for a run that has been frozen.
func (c *cluster) release() {
	for _, pid := range c.originals {
		must(syscall.Wait4(pid, nil, 0, nil))
	}
	if c.branch != nil {
		c.branch.Release()
		if state, err := c.branch.Wait(); state != nil || err != nil {
			c.Errorf("after Release, Wait returns %v, %v", state, err)
		}
	}
	c.originals, c.branch = nil, nil
}

// restore ends the run, and makes the directory of a branch.
func (c *cluster) restore(s *Snapshot) {
	c.Helper()
	c.clear()
	if err := s.Restore(); err != nil {
		c.Fatal(err)
	}
	c.head = mapHead(c.dir)
}

// fork replaces the run by a branch.
func (c *cluster) fork(s *Snapshot) {
	c.Helper()
	c.restore(s)
	var err error
	if c.branch, err = s.Fork(c.head); err != nil {
		c.Fatal(err)
	}
}

// finish lets the harness of a branch exit, and returns how Wait has seen that.
func (c *cluster) finish(code int) *os.ProcessState {
	c.Helper()
	c.tell(0, "exit", strconv.Itoa(code))
	state, err := c.branch.Wait()
	if c.branch = nil; err != nil || state == nil {
		c.Fatalf("Wait returns %v, %v", state, err)
	}
	return state
}

// clear ends the run, if there is one, and removes its directory.
func (c *cluster) clear() {
	c.Helper()
	if c.branch != nil {
		c.finish(0)
	}
	if c.originals != nil {
		ReapAll(c.head)
	}
	if c.head != nil {
		unmapHead(c.head)
	}
	c.head, c.originals = nil, nil
	check(posix.RemoveAll(c.dir))
}

func (c *cluster) close() {
	c.clear()
	for _, s := range c.snapshots {
		if err := s.Close(); err != nil {
			c.Error(err)
		}
	}
	if left := children(); len(left) > 0 {
		c.Errorf("the processes %v are left", left)
		for _, pid := range left {
			reap(pid)
		}
	}
	if left := glob(c.dir + "-kept*"); len(left) > 0 {
		c.Errorf("the directories %v are left", left)
	}
	if maps := contents("/proc/self/maps"); strings.Contains(maps, c.dir) {
		c.Errorf("a file of %s is still mapped:\n%s", c.dir, maps)
	}
	for _, link := range glob("/proc/self/fd/*") {
		if file, _ := os.Readlink(link); strings.HasPrefix(file, c.dir) || strings.Contains(file, "pidfd") { // that of glob is closed
			c.Errorf("%s is still open", file)
		}
	}
}

func glob(pattern string) []string {
	names, err := filepath.Glob(pattern)
	check(err)
	return names
}

// children returns those of this process, also if they have ended and wait to be reaped.
func children() (pids []int) {
	for _, dir := range glob("/proc/[0-9]*") {
		stat, _ := readFile(dir + "/stat") // it may be gone by now
		if f := strings.Fields(stat[strings.LastIndexByte(stat, ')')+1:]); len(f) > 1 && f[1] == strconv.Itoa(os.Getpid()) {
			pids = append(pids, must(strconv.Atoi(filepath.Base(dir))))
		}
	}
	return pids
}

// kill kills a child and waits for its end, but does not reap it.
func kill(pid int) {
	check(syscall.Kill(pid, syscall.SIGKILL))
	for !ended(pid) {
		time.Sleep(time.Millisecond)
	}
}
