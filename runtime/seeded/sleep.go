//go:build go1.26

package seeded

import (
	"runtime"
	"runtime/metrics"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/draw"
)

// longestWait is the most real time that a harness sleeps. A longer sleep is only meant to let time pass.
const longestWait = time.Second

// Sleep replaces time.Sleep. For the harness it advances the clock, and takes only as much real time as other
// goroutines and timers need. Any other goroutine really sleeps, or a loop in the background would spin.
func (p *Place) Sleep(d time.Duration) {
	if !draw.KeepsTime() || !isHarness() {
		time.Sleep(p.Timer(d))
		return
	}
	end := time.Now().Add(min(d, longestWait))
	awaitGoroutines(end)
	if d <= longestWait && draw.TimerWithin(time.Until(end)) {
		// A real timer is due during this sleep. Once it has fired, the run's clock follows real time.
		time.Sleep(d)
		return
	}
	draw.Advance(d)
}

// isHarness reports whether the calling goroutine runs a test or the main function, by its outermost frame.
func isHarness() bool {
	var stack [128]uintptr
	n := runtime.Callers(0, stack[:])
	// If the stack does not fit, skip inner frames until its outer end does.
	for skip := len(stack) / 2; n == len(stack); skip += len(stack) / 2 {
		n = runtime.Callers(skip, stack[:])
	}
	first := runtime.FuncForPC(stack[n-2] - 1).Name() // the last frame is runtime.goexit
	return first == "testing.tRunner" || first == "testing.fRunner" || first == "runtime.main"
}

var (
	goroutinesMu sync.Mutex
	goroutines   = []metrics.Sample{{Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
)

// awaitGoroutines returns when all other goroutines are blocked, or when the real clock reaches end.
func awaitGoroutines(end time.Time) {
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
