//go:build go1.27

package draw

import "sync/atomic"

// scheduled is set while package goroutines runs a node.
var scheduled atomic.Bool

// SetScheduled says whether the simulator's scheduler runs the code under test. Goroutines, select and package time
// are then deterministic by themselves.
func SetScheduled(on bool) { scheduled.Store(on) }

// Scheduled reports what [SetScheduled] has said.
func Scheduled() bool { return scheduled.Load() }

// KeepsTime reports whether the code under test is to read the clock of this package.
func KeepsTime() bool { return On() && !Scheduled() }

// Selects is like [Cause.Ran] for a choice that the scheduler would make.
func (c *Cause) Selects() {
	if !Scheduled() {
		c.Ran()
	}
}

// Starts is like [Cause.Ran] for a place that starts a goroutine or a timer.
func (c *Cause) Starts() {
	if !Scheduled() {
		c.Ran()
		started.CompareAndSwap(nil, c)
	}
}

var started atomic.Pointer[Cause]

// TakeStarted returns the first place that has started a real goroutine or timer since the previous call, or nil.
func TakeStarted() *Cause {
	if started.Load() == nil { // much cheaper than a swap
		return nil
	}
	return started.Swap(nil)
}
