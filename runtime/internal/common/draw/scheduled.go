//go:build go1.26

package draw

import (
	"sync/atomic"
	"unsafe"
)

// scheduled is set while package goroutines runs a node.
var scheduled flag

// SetScheduled says whether the simulator's scheduler runs the code under test. Goroutines, select and package time
// are then deterministic by themselves.
func SetScheduled(on bool) { scheduled.set(on) }

// Scheduled reports what [SetScheduled] has said.
func Scheduled() bool { return scheduled.isSet() }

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
		atomic.CompareAndSwapPointer(&started, nil, unsafe.Pointer(c))
	}
}

var started unsafe.Pointer

// TakeStarted returns the first place that has started a real goroutine or timer since the previous call, or nil.
func TakeStarted() *Cause {
	if atomic.LoadPointer(&started) == nil { // much cheaper than a swap
		return nil
	}
	return (*Cause)(atomic.SwapPointer(&started, nil))
}
