//go:build go1.27

package environment

import (
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// never is later than any run lasts. Adding a clock's time to it does not overflow.
const never = time.Duration(math.MaxInt64 / 2)

// Now returns the time on the node's clock.
func (p *Process) Now() time.Time {
	m := p.machine
	if s := m.w.Scheduler; s != nil {
		return s.TimeOf(m.id, m.clock)
	}
	return draw.TimeOf(m.w.seed, m.clock-m.w.work.read)
}

// after returns what the machine's clock shows when d has passed.
func (m *machine) after(d time.Duration) time.Duration { return m.clock + min(max(d, 0), never) }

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
		m.w.noteTimer(d)
		p.catchUp()
		f = goroutines.Later(f)
		if period > 0 && m.w.Scheduler != nil {
			f = m.unlessHeld(f)
		}
		m.timers.add(timer{id: id, due: m.after(d), period: min(period, never), f: f})
	}
}

// unlessHeld returns a function that calls f, unless an earlier call may be held up. A loop over a ticker would not
// overlap with itself either.
func (m *machine) unlessHeld(f func()) func() {
	calls := 0
	return func() {
		if calls == 0 || len(m.holds) == 0 {
			calls++
			f()
			calls--
		}
	}
}

// noteTimer notes how long a node is ready to wait.
func (w *World) noteTimer(d time.Duration) {
	if d > 0 && d <= scenario.MaxDuration { // a longer timer stands for "never"
		longest := &w.Timers[bits.Len64(uint64(d))]
		*longest = max(*longest, d)
		w.Tally.LongestTimer = max(w.Tally.LongestTimer, d)
	}
}

func (w *World) noteScheduledTimers() {
	if w.Scheduler != nil {
		for d := range w.Scheduler.Timers {
			w.noteTimer(d)
		}
	}
}

// Stop removes a timer, if it has yet to fire.
func (p *Process) Stop(id uint64) {
	m := p.machine
	if p.mayAct() {
		m.timers = slices.DeleteFunc(m.timers, func(t timer) bool { return t.id == id })
	}
}

type timer struct {
	id     uint64 // 0 for a timer of the sockets
	due    time.Duration
	period time.Duration
	f      func()
}

// timers are sorted so that the next timer is last. Timers that are due together fire in the order in which they were
// set.
type timers []timer

func (ts *timers) add(t timer) {
	i := len(*ts)
	*ts = append(*ts, t)
	for ; i > 0 && (*ts)[i-1].due <= t.due; i-- {
		(*ts)[i] = (*ts)[i-1]
	}
	(*ts)[i] = t
}

func (ts *timers) next() time.Duration {
	if len(*ts) == 0 {
		return never
	}
	return (*ts)[len(*ts)-1].due
}

func (ts *timers) pop() timer {
	last := len(*ts) - 1
	t := (*ts)[last]
	(*ts)[last] = timer{}
	*ts = (*ts)[:last]
	return t
}

func (ts *timers) clear() { *ts = slices.Delete(*ts, 0, len(*ts)) }

// untilTimer returns how long it is until the machine has something to do: a timer fires, a hold ends, or its backlog
// is due. For nodes with goroutines, that includes the timers of package time, which the scheduler keeps.
func (m *machine) untilTimer() time.Duration {
	if !m.runs() {
		return never
	}
	due := m.nextHoldEnd()
	if !m.isBusy() {
		due = min(due, m.timers.next(), m.nextBacklogged())
	}
	if s := m.w.Scheduler; s != nil {
		if scheduled, ok := s.NextTimer(m.id); ok {
			due = min(due, scheduled)
		}
	}
	return max(due-m.clock, 0)
}

// fire does what is due on the machine. It stops when that work has taken a latency, because a node that works for
// longer than its period would otherwise keep the network from running.
func (m *machine) fire() {
	w := m.w
	limit := w.work.ahead + w.Latency()
	for fired := 0; !w.mustStop() && m.untilTimer() == 0 && w.work.ahead < limit; fired++ {
		switch {
		case m.isFaulty && fired == mostOfFaulty:
			m.breakDown("fires timers without end")
		case m.nextHoldEnd() <= m.clock:
			m.run(task{kind: resuming})
		case m.nextBacklogged() < m.timers.next():
			m.serveBacklog()
		case m.timers.next() <= m.clock:
			m.fireTimer()
		default: // the timer that is due belongs to the scheduler
			m.run(task{kind: waking})
		}
	}
}

// fireTimer fires the next timer. Like a time.Ticker, a periodic timer drops the ticks that it has missed.
func (m *machine) fireTimer() {
	t := m.timers.pop()
	if t.period > 0 {
		t.due = m.clock + t.period
		m.timers.add(t)
	}
	m.run(task{kind: firing, timer: t.f})
}

// untilTimer returns how long it is until any of the nodes has something to do.
func (w *World) untilTimer(nodes course.Set) time.Duration {
	until := never
	for id := range nodes.Each {
		until = min(until, w.machines[id].untilTimer())
	}
	return until
}

// tick advances the clocks of the nodes.
func (w *World) tick(nodes course.Set, d time.Duration) {
	for id := range nodes.Each {
		w.machines[id].clock += d
	}
}

// pass lets time pass for all nodes until a timer is due, but at most limit, and returns that time. The clocks already
// have the time that the nodes have worked, so that passes first, and for the network alone.
func (w *World) pass(limit time.Duration) time.Duration {
	untilTimer := w.untilTimer(w.all())
	if untilTimer == 0 && w.work.ahead < w.Latency() {
		return 0
	}
	worked := min(w.work.ahead, limit)
	rest := min(untilTimer, limit-worked)
	w.work.ahead -= worked
	w.tick(w.all(), rest)
	return worked + rest
}

func (w *World) fire(nodes course.Set) {
	for id := range nodes.Each {
		m := &w.machines[id]
		mayBeDue := m.timers.next() <= m.clock || w.Scheduler != nil || len(m.holds)+len(m.backlog) > 0
		if mayBeDue { // this cheap test saves most calls
			m.fire()
		}
	}
}

// advance lets time pass for some nodes, while the network stands still.
func (w *World) advance(nodes course.Set, d time.Duration) {
	if probe.Tracing() {
		w.traceAdvance(nodes, d)
	}
	for id := range nodes.Each {
		w.machines[id].endSilences(w.all()) // nothing looks at their conditions meanwhile
	}
	for d > 0 && !w.over {
		passed := min(d, w.untilTimer(nodes))
		w.tick(nodes, passed)
		before := w.work.ahead
		w.fire(nodes)
		worked := w.work.ahead - before
		d -= passed + worked
	}
}

// wait lets time pass for all nodes and the network. Messages arrive at the multiples of the latency, so two waits
// are the same as one wait of their sum.
func (w *World) wait(d time.Duration) {
	n := &w.network
	latency := w.Latency()
	for d > 0 && !w.mustStop() {
		limit := min(d, w.untilEnding(), w.untilSeriesChanges())
		if n.links.InFlight() > 0 {
			untilDelivery := latency - n.clock%latency
			limit = min(limit, untilDelivery)
		}
		passed := w.pass(limit)
		d -= passed
		n.clock += passed
		w.Tally.chronicler.pass(passed)
		w.passSeries(passed)
		w.passMildness(passed)
		w.passHealth(passed)
		w.passSilences(passed)
		reachedDelivery := passed > 0 && n.clock%latency == 0
		if reachedDelivery {
			const allMessages = true
			before := n.links.InFlight()
			w.deliver(w.punctualSenders(), w.all(), allMessages)
			w.noteDelivery(before)
		}
		w.fire(w.all())
		w.endFaults()
		w.endSeries()
	}
}
