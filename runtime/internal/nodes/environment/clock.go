//go:build go1.26

package environment

import (
	"math"
	"slices"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// never is later than any run lasts. Adding a clock's time to it does not overflow.
const never = time.Duration(math.MaxInt64 / 2)

// Now returns the time on the node's clock.
func (p *Process) Now() time.Time {
	m := p.machine
	if m.w.Scheduler != nil {
		return time.Now()
	}
	return draw.TimeOf(m.w.seed, m.clock)
}

// After calls f once d has passed on the node's clock. If period is not 0, it repeats the call at that interval. It
// returns the ID of the timer.
func (p *Process) After(d, period time.Duration, f func()) uint64 {
	p.lastTimer++
	m := p.machine
	if p.mayAct() {
		m.w.Ledger.acts++
		due := m.clock + min(max(d, 0), never)
		m.timers.add(timer{id: p.lastTimer, due: due, period: min(period, never), f: goroutines.Later(f)})
	}
	return p.lastTimer
}

// Stop removes a timer, if it has yet to fire.
func (p *Process) Stop(id uint64) {
	m := p.machine
	if p.mayAct() {
		m.timers = slices.DeleteFunc(m.timers, func(t timer) bool { return t.id == id })
	}
}

type timer struct {
	id     uint64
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

// untilTimer returns how long it is until a timer of the machine fires. For nodes with goroutines, that includes the
// timers of package time, which the scheduler keeps.
func (m *machine) untilTimer() time.Duration {
	if !m.runs() {
		return never
	}
	due := m.timers.next()
	if s := m.w.Scheduler; s != nil {
		if scheduled, ok := s.NextTimer(m.id); ok {
			due = min(due, scheduled)
		}
	}
	return max(due-m.clock, 0)
}

// fire fires the timers that are due. Like a time.Ticker, a periodic timer drops the ticks that it has missed.
func (m *machine) fire() {
	for !m.w.mustStop() && m.untilTimer() == 0 {
		if m.timers.next() > m.clock { // the timer that is due belongs to the scheduler
			m.run(task{kind: waking})
			continue
		}
		t := m.timers.pop()
		if t.period > 0 {
			t.due = m.clock + t.period
			m.timers.add(t)
		}
		m.run(task{kind: firing, timer: t.f})
	}
}

// tick advances the clocks of the nodes until a timer is due, but at most by limit. It returns the time that passed.
func (w *World) tick(nodes course.Set, limit time.Duration) time.Duration {
	for id := range nodes.Each {
		limit = min(limit, w.machines[id].untilTimer())
	}
	for id := range nodes.Each {
		w.machines[id].clock += limit
	}
	return limit
}

func (w *World) fire(nodes course.Set) {
	for id := range nodes.Each {
		m := &w.machines[id]
		mayBeDue := m.timers.next() <= m.clock || w.Scheduler != nil
		if mayBeDue { // this cheap test saves most calls
			m.fire()
		}
	}
}

// advance lets time pass for some nodes, while the network stands still.
func (w *World) advance(nodes course.Set, d time.Duration) {
	if ijon.Tracing() {
		w.traceAdvance(nodes, d)
	}
	for d > 0 && !w.over {
		d -= w.tick(nodes, d)
		w.fire(nodes)
	}
}

// wait lets time pass for all nodes and the network. Messages arrive at the multiples of the latency, so two waits
// are the same as one wait of their sum.
func (w *World) wait(d time.Duration) {
	n := &w.network
	latency := w.latency()
	for d > 0 && !w.mustStop() {
		limit := min(d, w.untilEnding())
		if n.links.InFlight() > 0 {
			untilDelivery := latency - n.clock%latency
			limit = min(limit, untilDelivery)
		}
		passed := w.tick(w.all(), limit)
		d -= passed
		n.clock += passed
		reachedDelivery := passed > 0 && n.clock%latency == 0
		if reachedDelivery {
			const allMessages = true
			w.deliver(w.punctualSenders(), w.all(), allMessages)
		}
		w.fire(w.all())
		w.endFaults()
	}
}
