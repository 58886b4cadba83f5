package locks

import (
	"fmt"
	"runtime"
	"sync"
	"testing"
)

func stack(goroutine int, state, function string) string {
	return fmt.Sprintf("goroutine %d [%s]:\nsync.(*Mutex).Lock(...)\n\tmutex.go:1\nexample.com/kv.%s(...)\n\tkv.go:1\n\n", goroutine, state, function)
}

func TestStill(t *testing.T) {
	const lock = "sync.Mutex.Lock"
	first := Parse(stack(1, lock, "get") + stack(2, lock, "get") + stack(3, lock, "(*DB).swap") + stack(4, lock, "a") + stack(5, "select", "b"))
	later := Parse(stack(1, lock+", 1 minutes", "get") + stack(2, lock, "get") + stack(3, lock, "(*DB).swap") + stack(4, lock, "b") + stack(5, "select", "b"))
	if still := first.Still(later); len(still) != 3 || still.Culprit() != "kv.(*DB).swap" {
		t.Errorf("the culprit is %s, of:\n%v", still.Culprit(), still)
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
