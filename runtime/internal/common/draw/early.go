//go:build go1.27

package draw

import (
	"iter"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"
	_ "unsafe" // for go:linkname
)

// This file has the clock before the first run of nodes: that of package initialization, TestMain and the fuzz function.
// A time that the program keeps from then has to fit every run, in every process. So once this clock has been read,
// all runs begin where it has stopped, and not on a date that follows from their seed.

// EnvConfig is in the environment of a process that makes runs for the command. Other processes may have ordinary
// tests, which need the real clock.
const EnvConfig = "IJONGO_CONFIG"

const (
	earlyEpoch   = 1735689600 * int64(time.Second) // the beginning of 2025
	earlyReading = 100 * time.Nanosecond           // so that a loop which waits for a time ends
)

var early struct {
	elapsed atomic.Int64
	isOver  atomic.Bool
	wasReal atomic.Bool // it was read in a process that needs the real clock
}

// hostsNodes reports whether the program has the simulator's overlay. Package goroutines gives it its value, so it is
// nil in a program without nodes.
//
//go:linkname hostsNodes github.com/ijongo/ijongo/runtime/internal/goroutines.hosts
var hostsNodes func() bool

// isWorker is set in a program with nodes that makes runs for the command.
var isWorker = hostsNodes != nil && os.Getenv(EnvConfig) != ""

// readForOverlay is the clock of code that is not rewritten. The overlay knows it by this name, which never changes. It
// may call it before any package is initialized, so it uses no variable with a computed value.
//
//go:linkname readForOverlay github.com/ijongo/ijongo/runtime/internal/goroutines.early
var readForOverlay = func(getenv func(string) string) (ns int64, ok bool) {
	if hostsNodes == nil || early.isOver.Load() || getenv(EnvConfig) == "" || needsRealClock() {
		return 0, false
	}
	return readEarly(0)
}

// Early lets d pass, and returns the time before the first run. It reports false if the caller has to use the real clock.
func Early(d time.Duration) (t time.Time, ok bool) {
	if !isWorker {
		early.wasReal.Store(true)
		return t, false
	}
	ns, ok := readEarly(d)
	return time.Unix(0, ns).UTC(), ok
}

func readEarly(d time.Duration) (ns int64, ok bool) {
	if early.isOver.Load() || !preparesRuns() {
		return 0, false
	}
	return earlyEpoch + early.elapsed.Add(int64(max(d, earlyReading))), true
}

// EndEarly stops that clock. The process is about to make its runs.
func EndEarly() { early.isOver.Store(true) }

// HasEarlyTime reports whether the program may have kept a time of that clock.
func HasEarlyTime() bool { return early.elapsed.Load() > 0 }

// HasRealTime reports whether it may have kept a real time instead.
func HasRealTime() bool { return early.wasReal.Load() }

// EarlyToReal returns the deadline that the standard library needs for a time before the first run.
func EarlyToReal(t time.Time) time.Time {
	if !isWorker || hostsNodes() || IsReal(t) {
		return t
	}
	if now, ok := Early(0); ok {
		return time.Now().Add(t.Sub(now))
	}
	return t
}

// preparesRuns reports whether the caller is the main goroutine or a fuzz function. The readings of other goroutines
// would come in another order in each process.
func preparesRuns() bool {
	for function := range callers() {
		if function == "runtime.main" || function == "testing.fRunner" {
			return true
		}
	}
	return false
}

// needsRealClock reports whether the code that reads the clock measures the host.
func needsRealClock() bool {
	const module = "github.com/ijongo/ijongo/runtime"
	for function := range callers() {
		isIn := func(prefixes ...string) bool {
			return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(function, p) })
		}
		if !isIn("runtime.", "time.") {
			return isIn("testing.", "crypto/internal/", module+".", module+"/")
		}
	}
	return true
}

// callers yields the functions that have led to the caller's caller, the innermost first.
func callers() iter.Seq[string] {
	const skipped = 4 // runtime.Callers, callers, its caller, and readEarly or readForOverlay
	stack := make([]uintptr, 256)
	frames := runtime.CallersFrames(stack[:runtime.Callers(skipped, stack)])
	return func(yield func(string) bool) {
		for {
			if f, more := frames.Next(); !yield(f.Function) || !more {
				return
			}
		}
	}
}
