package worktime

import (
	"os"
	"time"
)

// A Clock adds up the work of some processes. Its owner calls [Clock.Tick] after each [Clock.Period]. It counts
// ticks and never reads the time, so a suspended command does not find its limit used up.
type Clock struct {
	Limit time.Duration

	// Own counts the work of this process too, and of the children that it has waited for. It is for
	// a job in which this process takes turns with the others.
	Own bool

	// Held reports whether the owner holds the processes back. Only their CPU time counts then. It may be nil.
	Held func() bool

	worked time.Duration
	used   map[int]time.Duration // the CPU time of each process at the last tick
}

// Period returns the time between two ticks. Linux counts CPU time in steps of 10 ms.
func (c *Clock) Period() time.Duration { return min(max(c.Limit/20, tick), 250*time.Millisecond) }

// Reset starts the clock again.
func (c *Clock) Reset() { c.worked = 0 }

// Worked returns the time that has counted since the start.
func (c *Clock) Worked() time.Duration { return c.worked }

// Tick counts a period, and reports whether the limit is reached. Each process stands for its descendants too.
// Processes that work side by side count as the busiest of them, so the clock is never ahead of real time.
func (c *Clock) Tick(pids ...int) (over bool) {
	used, cpu := make(map[int]time.Duration, len(pids)+1), time.Duration(0)
	for _, pid := range pids {
		used[pid] = TreeCPU(pid)
		cpu = max(cpu, used[pid]-c.used[pid])
	}
	if self := os.Getpid(); c.Own {
		own, reaped := CPU(self)
		used[self] = own + reaped
		cpu += used[self] - c.used[self]
	}
	c.used = used
	c.worked += charge(c.Period(), cpu, func() state { return c.state(pids) })
	return c.worked >= c.Limit
}

func (c *Clock) state(pids []int) state {
	if c.Held != nil && c.Held() {
		return ready
	}
	return liveliest(pids)
}

// A state says what threads do. The higher it is, the nearer they are to running.
type state int

const (
	asleep state = iota
	onDisk
	ready
)

// charge returns how much of a period counts, in which processes have used some CPU time.
func charge(period, cpu time.Duration, now func() state) time.Duration {
	idle := period / 10 // polling takes less than that
	if cpu > idle {
		return min(cpu, period)
	}
	switch now() {
	case ready:
		return cpu
	case onDisk: // the disk may be busy with others, or may never answer
		return idle
	}
	return period
}
