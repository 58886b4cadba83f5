//go:build go1.27

package waits

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
)

const lock = "sync.Mutex.Lock"

func stack(goroutine int, state, function string) string {
	return fmt.Sprintf("goroutine %d [%s]:\nsync.(*Mutex).Lock(...)\n\tmutex.go:1\nexample.com/kv.%s(...)\n\tkv.go:1\n\n", goroutine, state, function)
}

func TestCulprit(t *testing.T) {
	e := Read("waiter 1 1\nwaiter 2 2\nwaiter 3 3\n\n" + stack(1, lock, "get") + stack(2, lock, "get") + stack(3, lock, "(*DB).swap") + stack(5, "select", "b"))
	if got := e.Culprit(); got != "kv.(*DB).swap" {
		t.Errorf("the culprit is %s", got)
	}
}

func TestKeepCycles(t *testing.T) {
	e := Read("waiter 9 30\nholder 2 true example.com/kv.swap /my files/kv.go:7\n" +
		"waiter 2 20\nholder 1 true example.com/kv.get[go.shape.struct { b []int }] /my files/kv.go:5\n" +
		"waiter 1 10\nholder 2 true example.com/kv.swap /my files/kv.go:7\n\n" +
		stack(1, lock, "get") + stack(2, lock, "swap") + stack(9, lock, "bystander"))
	const want = "goroutine A waits in kv.swap (kv.go:1) for a lock that goroutine B has taken in kv.get (/my files/kv.go:5)\n" +
		"goroutine B waits in kv.get (kv.go:1) for a lock that goroutine A has taken in kv.swap (/my files/kv.go:7)\n\n" +
		"goroutine A [sync.Mutex.Lock]:\n"
	if !e.KeepCycles() {
		t.Fatal("there is no cycle")
	}
	if got := e.Chain(30, e.AtLocks()...).String(); !strings.HasPrefix(got, want) || strings.Contains(got, "bystander") {
		t.Errorf("got:\n%s", got)
	}
}

// TestChain: a request waits for a lock whose holder waits for a WaitGroup, whose task cannot send.
func TestChain(t *testing.T) {
	e := Read("waiter 1 10\nholder 2 false example.com/kv.flush kv.go:7\n" +
		"waiter 7 20\nholder 2 false example.com/kv.flush kv.go:7\n" +
		"blocked 2 5 false\npartner 3 added sync.(*WaitGroup).Go wg.go:1\npartner 3 from example.com/kv.flush kv.go:8\n" +
		"blocked 3 5 false\npartner 0 received example.com/kv.collect kv.go:30\n" +
		"blocked 8 1 false\n\n" +
		stack(1, lock, "get") + stack(7, lock, "bystander") + stack(2, "sync.WaitGroup.Wait", "flush") + stack(3, "chan send", "task") + stack(8, "select", "idle"))
	const want = "on a, goroutine A waits in kv.task (kv.go:1) for a receiver; a goroutine that has ended last received from that channel in kv.collect (kv.go:30)\n" +
		"on a, goroutine B waits in kv.flush (kv.go:1) for a WaitGroup to which goroutine A was added in kv.flush (kv.go:8)\n" +
		"on a, goroutine C waits in kv.get (kv.go:1) for a lock that goroutine B has taken in kv.flush (kv.go:7)"
	if positions, got := e.Chain(time.Minute, e.AtLocks()...).Lines("a"); got != want || positions != "kv.go:1\nkv.go:1\n"+LockMark+"kv.go:1" {
		t.Errorf("got, at %q:\n%s", positions, got)
	}
}

func TestShutdown(t *testing.T) {
	e := Read("\n" + stack(1, "select", "(*Stopper).run") + stack(2, "select", "(*DB).Close") + stack(3, "select", "serve"))
	if got := e.Shutdown(); len(got) != 1 || Where(e.Stack(got[0])) != "in kv.(*DB).Close (kv.go:1)" {
		t.Errorf("got %v", got)
	}
}

// TestStates: this release of Go names the states of goroutines as the package expects.
func TestStates(t *testing.T) {
	var mu sync.RWMutex
	var group sync.WaitGroup
	unread, unwritten := make(chan int), make(chan int)
	mu.Lock()
	defer mu.Unlock()
	group.Add(1)
	defer group.Done()
	go mu.RLock()
	go group.Wait()
	go func() { unread <- 1 }()
	go func() { <-unwritten }()
	for _, want := range []string{"a read lock", "a WaitGroup", "a receiver", "a sender"} {
		for deadline, found := time.Now().Add(time.Minute), false; !found; runtime.Gosched() {
			for _, stack := range Stacks() {
				found = found || awaited(stack) == want
			}
			if time.Now().After(deadline) {
				t.Fatalf("no goroutine waits for %s", want)
			}
		}
	}
}

func TestKeepDeadlocked(t *testing.T) {
	const (
		elsewhere = "waiter 1 1\nholder 2 false example.com/kv.flush kv.go:7\n"
		inTurn    = "waiter 1 1\nholder 2 false example.com/kv.get kv.go:1\n"
	)
	for _, c := range []struct {
		name, text, holder string
		want               bool
	}{
		{"the holder has ended", "waiter 1 1\nholder 0 false example.com/kv.get kv.go:1\n", "running", true},
		{"a signal", "waiter 1 1\nholder 0 signal example.com/kv.get kv.go:1\n", "running", false},
		{"the holder waits for work", elsewhere + "blocked 2 1 false\n", "chan receive", false},
		{"and holds up a request", "waiter 1 1\nabandoned 1\nholder 2 false example.com/kv.flush kv.go:7\n", "sleep", true},
		{"long polls take turns", "waiter 1 1\nabandoned 1\nholder 2 false example.com/kv.get kv.go:1\nblocked 2 1 false\n", "chan receive", false},
		{"nothing can wake the holder", inTurn + "blocked 2 1 false\nleaked 2\n", "chan receive", true},
		{"the holder waits for the waiter", elsewhere + "blocked 2 1 false\npartner 1 sent example.com/kv.get kv.go:3\n", "chan receive", true},
		{"workers also make work", inTurn + "blocked 2 1 false\npartner 1 sent example.com/kv.get kv.go:3\n", "chan receive", false},
		{"a Once runs for ever", "waiter 1 1\nholder 2 false sync.(*Once).doSlow once.go:1\nblocked 2 1 false\n", "select (no cases)", false},
	} {
		e := Read(c.text + "\n" + stack(1, lock, "get") + stack(2, c.holder, "flush"))
		if e.KeepDeadlocked(); len(e.Locks) > 0 != c.want {
			t.Errorf("%s: %d waits are deadlocked", c.name, len(e.Locks))
		}
	}
}

// TestAcross: goroutine 1 of each machine has written to the other one, where goroutine 2 has the request.
func TestAcross(t *testing.T) {
	const atLock = "waiter 2 1\nholder 1 false example.com/kv.ask kv.go:7\n"
	for _, c := range []struct {
		name, text, state string
		waits             int
		want              bool
	}{
		{"the asker holds the lock", atLock, lock, 1, true},
		{"the asker has gone on to another wait", atLock, lock, 2, false},
		{"the request may be with a goroutine that works", atLock + "serves 4 IN 0 0\n", lock, 1, false},
		{"the request is answered", atLock + "serves 2 IN 0 1\n", lock, 1, false},
		{"a long poll", "blocked 2 1 true\npartner 1 sent example.com/kv.ask kv.go:7\n", "chan receive", 1, false},
	} {
		text := fmt.Sprintf("blocked 1 1 false\nwrote 1 OUT OUT 80 %d\nreads 3 OUT OUT 80\nserves 2 IN 0 0\n%s\n", c.waits, c.text) +
			stack(1, "select", "ask") + stack(2, c.state, "serve") + stack(4, "sleep", "work")
		a, b := strings.NewReplacer("IN", "1", "OUT", "2").Replace(text), strings.NewReplacer("IN", "2", "OUT", "1").Replace(text)
		if got := Across(time.Minute, []string{"harness", "a", "b"}, []string{"", a, b}).Deadlocked; len(got) == 2 != c.want {
			t.Errorf("%s: %v are deadlocked", c.name, got)
		}
	}
}

func TestHolders(t *testing.T) {
	const readers = "holder 2 false example.com/kv.scan kv.go:2\nholder 3 false example.com/kv.scan kv.go:2\n"
	stacks := stack(1, "sync.RWMutex.Lock", "put") + stack(2, "sleep", "scan") + stack(3, "sleep", "scan")
	for holders, want := range map[string]string{
		readers + "holder 1 false example.com/kv.get kv.go:5": "for a lock that it has taken in kv.get (kv.go:5), and ",
		readers + "holder 0 false example.com/kv.get kv.go:5": "for a lock that a goroutine that has ended has taken in kv.get (kv.go:5), and ",
		"holder 1 false sync.(*Once).doSlow sync/once.go:74":  "for a lock that it has taken in sync.(*Once).doSlow",
	} {
		got := Read("waiter 1 10\n"+holders+"\n\n"+stacks).Chain(time.Minute, 1).Line(1)
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
}

func TestLocksPrecedeTheStreamsOfOtherMachines(t *testing.T) {
	machines := []string{"a", "b"}
	_, got := Across(time.Minute, machines, []string{
		"blocked 1 5 true\n\n" + stack(1, "select", "watch"),
		"waiter 1 10\nholder 1 false example.com/kv.open kv.go:5\n\n" + stack(1, lock, "get"),
	}).Lines(machines...)
	const want = "on b, goroutine A waits in kv.get (kv.go:1) for a lock that it has taken in kv.open (kv.go:5)\n" +
		"on a, goroutine B waits in kv.watch (kv.go:1) for a channel"
	if got != want {
		t.Errorf("got:\n%s", got)
	}
}
