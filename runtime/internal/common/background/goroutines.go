//go:build go1.27

package background

import (
	"runtime"
	"runtime/metrics"
	"sync"
	"time"
)

// IsHarness reports whether the calling goroutine runs a test, the main function or a coroutine, by its outermost
// frame. Nodes without goroutines work in coroutines, during which the goroutine of the test waits.
func IsHarness() bool {
	var stack [128]uintptr
	n := runtime.Callers(0, stack[:])
	// If the stack does not fit, skip inner frames until its outer end does.
	for skip := len(stack) / 2; n == len(stack); skip += len(stack) / 2 {
		n = runtime.Callers(skip, stack[:])
	}
	first := runtime.FuncForPC(stack[n-2] - 1).Name() // the last frame is runtime.goexit
	isCoroutine := first == "runtime.corostart"
	return isCoroutine || first == "testing.tRunner" || first == "testing.fRunner" || first == "runtime.main"
}

var (
	goroutinesMu sync.Mutex
	goroutines   = []metrics.Sample{{Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
)

// Await returns when all other goroutines are blocked, or when the real clock reaches end.
func Await(end time.Time) {
	goroutinesMu.Lock()
	defer goroutinesMu.Unlock()
	for time.Until(end) > 0 {
		metrics.Read(goroutines)
		running := goroutines[0].Value.Uint64()
		runnable := goroutines[1].Value.Uint64()
		if runnable > 0 {
			runtime.Gosched() // not in every round, because it wakes an idle thread, which counts as running
		} else if running <= 1 {
			return
		}
	}
}
