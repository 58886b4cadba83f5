//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// Now returns the time on the node's clock.
func (p *Process) Now() time.Time {
	m := p.machine
	if s := m.w.Scheduler; s != nil {
		return s.TimeOf(m.id, m.now())
	}
	return draw.TimeOf(m.w.current.seed, m.w.clocks.WithoutRead(m.id))
}

// after returns what the machine's clock shows when d has passed.
func (m *machine) after(d time.Duration) time.Duration { return m.w.clocks.After(m.id, d) }

// now returns the time on the machine's clock.
func (m *machine) now() time.Duration { return m.w.clocks.Of(m.id) }

// After calls f once d has passed on the node's clock. If period is not 0, it repeats the call at that interval. It
// returns the ID of the timer.
func (p *Process) After(d, period time.Duration, f func()) uint64 {
	p.lastTimer++
	p.SetTimer(p.lastTimer, d, period, f)
	return p.lastTimer
}

// SetTimer is like After for a timer that has an ID, and is not set.
func (p *Process) SetTimer(id uint64, d, period time.Duration, f func()) {
	m := p.machine
	if p.mayAct() {
		m.w.Ledger.acts++
		m.w.Processes.noteTimer(d)
		p.catchUp()
		f = goroutines.Later(f)
		if period > 0 && m.w.Scheduler != nil {
			f = m.unlessDelayed(f)
		}
		m.timers.Add(clock.Timer{ID: id, Due: m.after(d), Period: min(period, clock.Never), Call: f})
	}
}

// unlessDelayed returns a function that calls f, unless an earlier call may be delayed. A loop over a ticker would not
// overlap with itself either.
func (m *machine) unlessDelayed(f func()) func() {
	calls := 0
	return func() {
		if calls == 0 || len(m.delays) == 0 {
			calls++
			f()
			calls--
		}
	}
}

// Stop removes a timer, if it has yet to fire.
func (p *Process) Stop(id uint64) {
	m := p.machine
	if p.mayAct() {
		m.timers.Stop(id)
	}
}

// untilTimer returns how long it is until the machine has something to do: a timer fires, a hold ends, or its backlog
// is due. For nodes with goroutines, that includes the timers of package time, which the scheduler keeps.
func (m *machine) untilTimer() time.Duration {
	if !m.runs() {
		return clock.Never
	}
	due := m.nextDelayEnd()
	if !m.isBusy() {
		due = min(due, m.timers.Next(), m.nextBacklogged())
	}
	if s := m.w.Scheduler; s != nil {
		if scheduled, ok := s.NextTimer(m.id); ok {
			due = min(due, scheduled)
		}
	}
	return max(due-m.now(), 0)
}

// fire does what is due on the machine. It stops when that work has taken a latency, because a node that works for
// longer than its period would otherwise keep the network from running.
func (m *machine) fire() {
	w := m.w
	limit := w.clocks.Ahead() + w.current.latency()
	for fired := 0; !w.Triggers.mustStop() && m.untilTimer() == 0 && w.clocks.Ahead() < limit; fired++ {
		switch {
		case m.isFaulty && fired == mostOfFaulty:
			m.breakDown("fires timers without end")
		case m.nextDelayEnd() <= m.now():
			m.run(task{kind: resuming})
		case m.nextBacklogged() < m.timers.Next():
			m.serveBacklog()
		case m.timers.Next() <= m.now():
			m.run(task{kind: firing, timer: m.timers.Take(m.now())})
		default: // the timer that is due belongs to the scheduler
			m.run(task{kind: waking})
		}
	}
}
