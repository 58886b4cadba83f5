//go:build go1.27

package clock

import (
	"slices"
	"time"
)

// A Timer calls a function at a time on the clock of its node.
type Timer struct {
	ID     uint64 // 0 for a timer of the sockets
	Due    time.Duration
	Period time.Duration // 0 unless it repeats
	Call   func()
}

// Timers are those of one node. The next is last. Timers that are due together fire in the order in which they were set.
type Timers []Timer

// Add sets a timer.
func (ts *Timers) Add(t Timer) {
	i := len(*ts)
	*ts = append(*ts, t)
	for ; i > 0 && (*ts)[i-1].Due <= t.Due; i-- {
		(*ts)[i] = (*ts)[i-1]
	}
	(*ts)[i] = t
}

// Next returns when the next timer is due, or Never.
func (ts *Timers) Next() time.Duration {
	if len(*ts) == 0 {
		return Never
	}
	return (*ts)[len(*ts)-1].Due
}

// Take removes the next timer, and returns its function. A periodic timer is set again. Like a time.Ticker, it drops the
// ticks that it has missed.
func (ts *Timers) Take(now time.Duration) func() {
	last := len(*ts) - 1
	t := (*ts)[last]
	(*ts)[last] = Timer{}
	*ts = (*ts)[:last]
	if t.Period > 0 {
		t.Due = now + t.Period
		ts.Add(t)
	}
	return t.Call
}

// Stop removes a timer, if it has yet to fire.
func (ts *Timers) Stop(id uint64) {
	*ts = slices.DeleteFunc(*ts, func(t Timer) bool { return t.ID == id })
}

// StopOwn removes all timers but those of the sockets.
func (ts *Timers) StopOwn() { *ts = slices.DeleteFunc(*ts, func(t Timer) bool { return t.ID != 0 }) }

// Clear removes all timers.
func (ts *Timers) Clear() { *ts = slices.Delete(*ts, 0, len(*ts)) }
