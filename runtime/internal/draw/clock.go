package draw

import (
	"runtime"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/hashing"
)

// firstYear is the year in which runs begin. It lies ahead of the real time, so that a deadline which is computed
// from this clock and given to the standard library has not passed already.
var firstYear = time.Date(2100, time.January, 1, 0, 0, 0, 0, time.UTC)

// clock is the time of the run. The nodes share it, as they share the real clock of their process.
var clock runClock

type runClock struct {
	mu      sync.Mutex
	start   time.Time
	elapsed time.Duration

	realStart  time.Time
	timerDue   time.Time // the real time at which the run's first timer fires; zero without a timer
	goroutines int       // at the start
}

func (c *runClock) reset(seed uint64) {
	const year = 365 * 24 * time.Hour
	c.mu.Lock()
	defer c.mu.Unlock()
	c.start = firstYear.Add(time.Duration(hashing.Mix(seed) % uint64(year)))
	c.elapsed = 0
	c.realStart = time.Now()
	c.timerDue = time.Time{}
	c.goroutines = runtime.NumGoroutine()
}

// advance lets time pass, and returns the time since the start of the run. The caller has the lock.
func (c *runClock) advance(d time.Duration) time.Duration {
	if d > 0 && !isAside() {
		c.elapsed += d
	}
	timerHasFired := !c.timerDue.IsZero() && time.Until(c.timerDue) <= 0
	if timerHasFired {
		// Code that has waited for a real timer must see that the time has passed.
		return c.elapsed + time.Since(c.realStart)
	}
	return c.elapsed
}

// readingTime returns how long it takes to read the clock. It is not zero, so that a loop which waits for a time ends.
func (s *Stream) readingTime() time.Duration {
	return time.Microsecond + time.Duration(s.Next()%uint64(time.Microsecond))
}

// Now returns the time of the run, in UTC and without a monotonic reading.
func (s *Stream) Now() time.Time {
	d := s.readingTime()
	clock.mu.Lock()
	defer clock.mu.Unlock()
	return clock.start.Add(clock.advance(d))
}

// Since returns the time that has passed since t, and reports whether that follows from the input. It does not
// if other code has taken t from the real clock during the run. An earlier real time counts as the run's start.
func (s *Stream) Since(t time.Time) (d time.Duration, deterministic bool) {
	now := s.Now()
	isReal := t != t.Round(0) // Round strips the monotonic reading
	if !isReal {
		return now.Sub(t), true
	}
	clock.mu.Lock()
	defer clock.mu.Unlock()
	if t.Before(clock.realStart) {
		return now.Sub(clock.start), true
	}
	return time.Since(t), false
}

// Sleep advances the time of the run. It takes real time only if there are goroutines or timers, for which
// the caller may be waiting.
func Sleep(d time.Duration) {
	clock.mu.Lock()
	clock.advance(d)
	mayBeWaiting := !clock.timerDue.IsZero() || runtime.NumGoroutine() > clock.goroutines || hasGoroutines()
	clock.mu.Unlock()
	if mayBeWaiting {
		time.Sleep(d)
	}
}

// Timer notes that a real timer fires after d.
func Timer(d time.Duration) {
	if !On() {
		return
	}
	due := time.Now().Add(d)
	clock.mu.Lock()
	defer clock.mu.Unlock()
	if clock.timerDue.IsZero() || due.Before(clock.timerDue) {
		clock.timerDue = due
	}
}
