package nodes

import (
	"fmt"
	"os"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/seaweedfs/raft"
)

// These tests show the scenarios in found without ijongo. Each fails once its bug is fixed.

// withAndWithout runs a test with the trigger of its bug, and as a control without it.
func withAndWithout(t *testing.T, trigger string, test func(*testing.T, bool)) {
	for _, on := range []bool{false, true} {
		t.Run(fmt.Sprintf("%s=%v", trigger, on), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, on) })
		})
	}
}

// submit returns the channel that gets the result of a command, once the server has done what it can.
func submit(s raft.Server, value int) <-chan error {
	result := make(chan error, 1)
	go func() {
		_, err := s.Do(&add{value})
		result <- err
	}()
	synctest.Wait()
	return result
}

func TestLateAppend(t *testing.T) {
	withAndWithout(t, "late", func(t *testing.T, late bool) {
		n, a, b, c := found(t)
		n.isolate("b")
		var first *raft.AppendEntriesRequest
		n.setFilter(func(_ string, r *raft.AppendEntriesRequest) bool {
			if len(r.Entries) == 1 { // this call times out
				first = r
				return false
			}
			return true
		})
		one := submit(a, 1)
		two := submit(a, 2)
		must(<-one)
		must(<-two)

		n.setFilter(nil)
		n.isolate("a")
		if late {
			c.AppendEntries(first)
		}
		leader := n.leader(b, c)
		n.do(leader, &add{3})
		want := []int{1, 2, 3}
		if late {
			want = []int{1, 3}
		}
		if got := listOf(leader).get(); !slices.Equal(got, want) {
			t.Errorf("the new leader has %v, want %v", got, want)
		}
	})
}

func TestLoneMember(t *testing.T) {
	withAndWithout(t, "early", func(t *testing.T, early bool) {
		n := newNetwork(t)
		a := n.start("a", t.TempDir())
		n.start("b", t.TempDir())
		c := n.start("c", t.TempDir())
		killed := t.TempDir() // gets what a kill of c leaves
		kill := sync.OnceFunc(func() { must(os.CopyFS(killed, os.DirFS(c.Path()))) })
		if early {
			c.AddEventListener(raft.CommitEventType, func(raft.Event) { kill() })
		}
		for _, name := range []string{"a", "b", "c"} {
			n.do(a, &raft.DefaultJoinCommand{Name: name})
		}
		time.Sleep(2 * time.Second)
		n.isolate("c")
		c.Stop()
		kill()

		c = n.start("c", killed)
		elected := false
		for range 100 {
			time.Sleep(100 * time.Millisecond)
			elected = elected || c.State() == raft.Leader
		}
		n.do(a, &add{1}) // a leads all the while
		if elected != early {
			t.Errorf("c is elected while it is cut off: %v", elected)
		}
	})
}

func TestAppliedTwice(t *testing.T) {
	withAndWithout(t, "overlap", func(t *testing.T, overlap bool) {
		n, a, b, _ := found(t)
		n.do(a, &add{1})
		time.Sleep(time.Second)
		listOf(b).delay = time.Second
		saved := make(chan error, 1)
		go func() { saved <- b.TakeSnapshot() }()
		synctest.Wait()
		if !overlap {
			time.Sleep(2 * time.Second)
		}
		n.do(a, &add{2})
		time.Sleep(time.Second)
		must(<-saved)

		b.Stop()
		b = n.start("b", b.Path(), "a", "c")
		time.Sleep(2 * time.Second)
		want := []int{1, 2}
		if overlap {
			want = []int{1, 2, 2}
		}
		if got := listOf(b).get(); !slices.Equal(got, want) {
			t.Errorf("after its restart b has %v, want %v", got, want)
		}
	})
}

func TestForgottenCommand(t *testing.T) {
	withAndWithout(t, "snapshot", func(t *testing.T, snapshot bool) {
		n, a, b, c := found(t)
		n.isolate("a")
		result := submit(a, -1)
		leader := n.leader(b, c)
		for i := range raft.NumberOfLogEntriesAfterSnapshot + 10 {
			n.do(leader, &add{i})
		}
		if snapshot {
			must(leader.TakeSnapshot())
		}
		n.isolate()
		n.do(leader, &add{-2})
		time.Sleep(20 * time.Second)
		if !slices.Equal(listOf(a).get(), listOf(leader).get()) {
			t.Fatal("a has not caught up")
		}
		if waits := len(result) == 0; waits != snapshot {
			t.Errorf("Do still waits: %v", waits)
		}
	})
}

func TestWrongOffsets(t *testing.T) {
	withAndWithout(t, "compact", func(t *testing.T, compact bool) {
		n, a, b, c := found(t)
		for i := range raft.NumberOfLogEntriesAfterSnapshot + 10 {
			n.do(a, &add{i})
		}
		time.Sleep(time.Second)
		n.isolate("a")
		submit(a, -1) // the next leader replaces this entry
		if compact {
			must(a.TakeSnapshot())
		}
		leader, third := b, c
		if n.leader(b, c) == c {
			leader, third = c, b
		}
		n.isolate()
		time.Sleep(2 * time.Second)

		n.isolate(third.Name())
		n.do(leader, &add{-2})
		a.Stop()
		n.isolate(leader.Name())
		a = n.start("a", a.Path(), "b", "c")
		leader = n.leader(a, third)
		n.do(leader, &add{-3})
		if lost := !slices.Contains(listOf(leader).get(), -2); lost != compact {
			t.Errorf("the committed command is lost: %v", lost)
		}
	})
}

func TestEndlessCandidate(t *testing.T) {
	withAndWithout(t, "compact", func(t *testing.T, compact bool) {
		n, a, _, c := found(t)
		n.isolate("c")
		for i := range raft.NumberOfLogEntriesAfterSnapshot + 10 {
			n.do(a, &add{i})
		}
		if compact {
			must(a.TakeSnapshot())
		}
		time.Sleep(3 * time.Second)
		n.isolate()
		n.do(a, &add{-1})
		time.Sleep(time.Minute)
		got := len(listOf(c).get())
		if stuck := c.State() == raft.Candidate && got == 0; stuck != compact {
			t.Errorf("c is a %s with %d of %d commands", c.State(), got, len(listOf(a).get()))
		}
	})
}
