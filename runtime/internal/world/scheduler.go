//go:build go1.26

package world

import "time"

// A Scheduler runs nodes that have goroutines, one goroutine at a time.
type Scheduler interface {
	// Run hosts a whole run.
	Run(seed uint64, play func())
	// Go runs f as a goroutine of the node, and returns when all goroutines are blocked.
	Go(node int, f func())
	// SetClock moves the node's clock, fires the timers that are due, and returns when all goroutines are blocked.
	SetClock(node int, now time.Duration)
	// NextTimer returns the time on the node's clock at which its next timer fires.
	NextTimer(node int) (due time.Duration, ok bool)
	// Kill ends the node's goroutines and timers. If one of them calls it, it does not return.
	Kill(node int)
}
