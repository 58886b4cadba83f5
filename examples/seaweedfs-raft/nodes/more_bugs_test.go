package nodes

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/seaweedfs/raft"
)

// These tests show further scenarios in found without ijongo. Each fails once its bug is fixed.

// compacting is a number of commands after which a snapshot compacts the log.
const compacting = raft.NumberOfLogEntriesAfterSnapshot + 10

// childDir is the variable that tells a child process where its server keeps its files.
const childDir = "RAFT_TEST_DIR"

// child returns a command that runs the calling test in a process of its own.
func child(t *testing.T, dir string) *exec.Cmd {
	command := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.timeout=1m")
	command.Env = append(os.Environ(), childDir+"="+dir, "TMPDIR="+t.TempDir(), "GOMAXPROCS=4")
	return command
}

// A deadPeer lets each request to c fail after the timeout of the library's gRPC transporter.
type deadPeer struct{ *network }

func (d deadPeer) SendAppendEntriesRequest(
	s raft.Server, to *raft.Peer, r *raft.AppendEntriesRequest,
) *raft.AppendEntriesResponse {
	if to.Name == "c" {
		time.Sleep(5 * time.Second)
		return nil
	}
	return d.network.SendAppendEntriesRequest(s, to, r)
}

func (d deadPeer) SendSnapshotRequest(s raft.Server, to *raft.Peer, r *raft.SnapshotRequest) *raft.SnapshotResponse {
	if to.Name == "c" {
		time.Sleep(5 * time.Second)
		return nil
	}
	return d.network.SendSnapshotRequest(s, to, r)
}

func TestFullQueue(t *testing.T) {
	withAndWithout(t, "dead", func(t *testing.T, dead bool) {
		n, a, _, c := found(t)
		if dead {
			c.Stop()
			a.SetTransporter(deadPeer{n})
		}
		measure := func(commands int) time.Duration {
			begin := time.Now()
			for i := range commands {
				n.do(a, &add{i})
			}
			return time.Since(begin)
		}
		if took := measure(1000); took > time.Second {
			t.Fatalf("the first 1000 commands take %v", took)
		}
		took := measure(100)
		t.Logf("the next 100 commands take %v", took)
		if slow := took > 5*time.Minute; slow != dead {
			t.Fail()
		}
	})
}

// This test runs in real time, because its goroutines wait for locks.
func TestEmptiedLog(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // makes the order of goroutines likely
	if losesCommandInStop(t, false) {
		t.Fatal("the command is lost although Stop comes after the snapshot")
	}
	for range 10 {
		if losesCommandInStop(t, true) {
			return
		}
	}
	t.Error("no command is lost")
}

// losesCommandInStop stops b during or after a snapshot, and reports whether b and c then lack a committed command.
func losesCommandInStop(t *testing.T, during bool) bool {
	n, a, b, c := found(t)
	for i := range compacting {
		n.do(a, &add{i})
	}
	time.Sleep(time.Second)
	n.isolate("c")

	applied := make(chan struct{})
	b.AddEventListener(raft.CommitEventType, func(raft.Event) { <-applied }) // as a slow command
	listOf(b).delay = time.Second
	var snapshot sync.WaitGroup
	snapshot.Go(func() { must(b.TakeSnapshot()) })
	time.Sleep(100 * time.Millisecond)
	n.do(a, &add{-1})
	time.AfterFunc(2*time.Second, func() { close(applied) })
	if !during {
		snapshot.Wait()
	}
	time.Sleep(time.Second)
	b.Stop()
	snapshot.Wait()

	n.isolate("a")
	b = n.start("b", b.Path(), "a", "c")
	leader := n.leader(b, c)
	n.do(leader, &add{-2})
	return !slices.Contains(listOf(leader).get(), -1)
}

// The panic may be in a goroutine of the library, so this test runs itself in a child process.
func TestSharedConf(t *testing.T) {
	if dir := os.Getenv(childDir); dir != "" {
		flushDuringJoins(t, dir)
		return
	}
	for range 10 {
		output, _ := child(t, t.TempDir()).CombinedOutput()
		if strings.Contains(string(output), "panic: rename") && strings.Contains(string(output), "writeConf") {
			return
		}
	}
	t.Error("the server does not panic")
}

// flushDuringJoins calls FlushCommitIndex from a single goroutine, while a founds a cluster of three.
func flushDuringJoins(t *testing.T, dir string) {
	n := newNetwork(t)
	a := n.start("a", dir)
	n.start("b", t.TempDir())
	n.start("c", t.TempDir())
	go func() {
		for t.Context().Err() == nil {
			a.FlushCommitIndex()
		}
	}()
	for _, name := range []string{"a", "b", "c"} {
		n.do(a, &raft.DefaultJoinCommand{Name: name})
	}
}

// A padded is a command that takes a while to write.
type padded struct{ Padding string }

func init()                                     { raft.RegisterCommand(&padded{}) }
func (*padded) CommandName() string             { return "padded" }
func (*padded) Apply(raft.Context) (any, error) { return nil, nil }

func TestLeftoverCompaction(t *testing.T) {
	if dir := os.Getenv(childDir); dir != "" {
		n := newNetwork(t)
		a := n.start("a", dir)
		n.do(a, &raft.DefaultJoinCommand{Name: "a"})
		for range compacting {
			n.do(a, &padded{strings.Repeat("x", 1<<16)})
		}
		must(a.TakeSnapshot())
		return
	}
	for kills := 1; kills <= 50; kills++ {
		dir, control := t.TempDir(), t.TempDir()
		killInCompaction(t, dir)
		must(os.CopyFS(control, os.DirFS(dir)))
		must(os.RemoveAll(filepath.Join(control, "log.new")))
		lost := losesCommandInRestart(t, dir) // before the control, whose snapshot still has a path in dir
		if losesCommandInRestart(t, control) {
			t.Fatal("the command is lost without log.new too")
		}
		if lost {
			t.Logf("kill %d loses the command", kills)
			return
		}
	}
	t.Error("no command is lost")
}

// killInCompaction kills a child process once that has begun to write log.new.
func killInCompaction(t *testing.T, dir string) {
	server := child(t, dir)
	must(server.Start())
	ended := make(chan error, 1)
	go func() { ended <- server.Wait() }()
	for len(ended) == 0 {
		if file, err := os.Stat(filepath.Join(dir, "log.new")); err == nil && file.Size() > 0 {
			server.Process.Kill() // fails if the child has just ended
		}
		time.Sleep(100 * time.Microsecond)
	}
}

// losesCommandInRestart lets a sole server compact its log, and reports whether a clean restart loses the next command.
func losesCommandInRestart(t *testing.T, dir string) (lost bool) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork(t)
		a := n.leader(n.start("a", dir))
		for i := range compacting {
			n.do(a, &add{i})
		}
		must(a.TakeSnapshot())
		n.do(a, &add{-1})
		a.Stop()

		a = n.leader(n.start("a", dir))
		n.do(a, &add{-2})
		lost = !slices.Contains(listOf(a).get(), -1)
	})
	return lost
}
