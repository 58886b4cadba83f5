package locks

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
)

func stack(goroutine int, state, function string) string {
	return fmt.Sprintf("goroutine %d [%s]:\nsync.(*Mutex).Lock(...)\n\tmutex.go:1\nexample.com/kv.%s(...)\n\tkv.go:1\n\n", goroutine, state, function)
}

func TestCulprit(t *testing.T) {
	const lock = "sync.Mutex.Lock"
	all := Parse(stack(1, lock, "get") + stack(2, lock, "get") + stack(3, lock, "(*DB).swap") + stack(5, "select", "b"))
	if len(all) != 3 || all.Culprit() != "kv.(*DB).swap" {
		t.Errorf("the culprit is %s, of:\n%v", all.Culprit(), all)
	}
}

func TestKeepCycles(t *testing.T) {
	const lock = "sync.Mutex.Lock"
	e := Read("waiter 9 30\nholder 2 true example.com/kv.swap /my files/kv.go:7\n" +
		"waiter 2 20\nholder 1 true example.com/kv.get /my files/kv.go:5\n" +
		"waiter 1 10\nholder 2 true example.com/kv.swap /my files/kv.go:7\n\n" +
		stack(1, lock, "get") + stack(2, lock, "swap") + stack(9, lock, "bystander"))
	const want = "goroutine 1 waits in kv.get (kv.go:1) for a lock that goroutine 2 has taken in kv.swap (kv.go:7)\n" +
		"goroutine 2 waits in kv.swap (kv.go:1) for a lock that goroutine 1 has taken in kv.get (kv.go:5)\n\n"
	if !e.KeepCycles() || !strings.HasPrefix(e.String(), want) || strings.Contains(e.String(), "bystander") {
		t.Errorf("got:\n%v", e)
	}
}

func TestShutdown(t *testing.T) {
	e := Read("\n" + stack(1, "select", "(*Stopper).run") + stack(2, "select", "(*DB).Close") + stack(3, "select", "serve"))
	if stacks := e.Shutdown(); len(stacks) != 1 || Where(stacks[0]) != "in kv.(*DB).Close (kv.go:1)" {
		t.Errorf("got %q", stacks)
	}
}

func waitFor(mu *sync.RWMutex) { mu.RLock() }

// TestOwn: this release of Go names the state of a waiter as Parse expects.
func TestOwn(t *testing.T) {
	var mu sync.RWMutex
	mu.Lock()
	defer mu.Unlock()
	go waitFor(&mu)
	for len(Own()) == 0 {
		runtime.Gosched()
	}
	if got := Own().Culprit(); got != "locks.waitFor" {
		t.Errorf("the culprit is %s", got)
	}
}
