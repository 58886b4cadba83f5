//go:build go1.27

package draw

import (
	"sync/atomic"
	"time"
)

// nodeClock is the time that a harness of nodes has let pass on the current node. It is 0 for other harnesses.
var nodeClock atomic.Int64

// SetClock sets the time that has passed on the current node. Readings and sleeps add to it.
func SetClock(d time.Duration) { nodeClock.Store(int64(d)) }

// TimeOf returns the time of a node on which d has passed, in a run with the given seed. It takes no time itself.
func TimeOf(seed uint64, d time.Duration) time.Time {
	clock.mu.Lock()
	defer clock.mu.Unlock()
	return StartOf(seed).Add(d + clock.elapsed)
}

// Elapsed returns the time that readings of the clock and sleeps have taken in this run.
func Elapsed() time.Duration {
	clock.mu.Lock()
	defer clock.mu.Unlock()
	return clock.elapsed
}

// NodeSleeps, if set, lets the running node sleep while the others go on, and reports whether it has. Only the
// goroutine of the harness may use it.
var NodeSleeps func(d time.Duration) bool
