//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A hold is a goroutine of a node that the world has stopped in the middle of its work, while other events go on. A node
// without goroutines has at most one hold, and takes no event until that has ended.
type hold struct {
	due      time.Duration // when it ends, by the machine's clock
	callback string        // whose stall it waits for, or ""
	isSleep  bool          // the node has asked for it, so it is no fault
	isSpin   bool          // the goroutine has been busy waiting for another hold
	wake     chan struct{} // nil without goroutines
}

// mayHold reports whether the world can stop the calling goroutine.
func (p *Process) mayHold() bool {
	s := p.machine.w.Scheduler
	return p.isWorking() && (s == nil || s.MayStop())
}

func (p *Process) holdFor(d time.Duration) { p.hold(hold{due: p.machine.after(d)}) }

// hold stops the calling goroutine until h ends. It does not return if the node crashes meanwhile.
func (p *Process) hold(h hold) {
	m := p.machine
	m.w.wereHeld |= course.Only(m.id)
	if m.w.Scheduler == nil {
		m.holds = append(m.holds, h)
		p.coroutine.park()
		return
	}
	h.wake = make(chan struct{})
	m.holds = append(m.holds, h)
	<-h.wake
}

// awaitDelay holds the calling goroutine if it has just reached a trigger whose action is a delay.
func (p *Process) awaitDelay(pos string) {
	w := p.machine.w
	d := w.watch.delay
	w.watch.delay = 0
	if d == 0 || !p.mayHold() {
		return
	}
	w.watch.hasDelayed = true
	p.machine.noteActed(w.Tally.Came[len(w.Tally.Came)-1].Event + 1)
	p.machine.traceWait(d, "at ", pos)
	p.holdFor(d)
	p.machine.traceName("goes on at ", pos)
}

// isBusy reports whether the machine's node has no goroutines, and is in the middle of a task.
func (m *machine) isBusy() bool { return len(m.holds) > 0 && m.w.Scheduler == nil }

// nextHoldEnd returns when the first hold ends, by the machine's clock.
func (m *machine) nextHoldEnd() time.Duration {
	due := never
	for i := range m.holds {
		due = min(due, m.holds[i].due)
	}
	return due
}

// wakeDue lets the goroutines go on whose holds are over.
func (m *machine) wakeDue() {
	m.holds = slices.DeleteFunc(m.holds, func(h hold) bool {
		isOver := h.due <= m.clock
		if isOver && h.wake != nil {
			close(h.wake)
		}
		return isOver
	})
}

// endHolds ends some holds early, and reports whether there were any. A paused node goes on only when it resumes.
func (m *machine) endHolds(ends func(*hold) bool) (ended bool) {
	for i := range m.holds {
		if h := &m.holds[i]; ends(h) {
			h.due = m.clock
			ended = true
		}
	}
	if ended && m.runs() {
		m.run(task{kind: resuming})
	}
	return ended
}

// endDelays ends all holds that the node has not asked for.
func (m *machine) endDelays() bool { return m.endHolds(func(h *hold) bool { return !h.isSleep }) }

// isMidWork reports whether some node may be inconsistent: it is held, or has yet to fire the timers that became due
// meanwhile.
func (w *World) isMidWork() bool {
	for id := range w.wereHeld.Each {
		m := &w.machines[id]
		hasLateTimer := m.runs() && m.timers.next() <= m.clock
		if len(m.holds) > 0 || hasLateTimer {
			return true
		}
		w.wereHeld &^= course.Only(id)
	}
	return false
}

// awaitSleepers lets up to a timeout pass, until no node without goroutines sleeps in the middle of a task.
func (w *World) awaitSleepers() {
	for left := w.spec.Timeout; left > 0 && !w.over; {
		d := time.Duration(0)
		for id := range w.recovery.present.Each {
			if m := &w.machines[id]; m.isBusy() {
				d = max(d, m.nextHoldEnd()-m.clock, time.Microsecond)
			}
		}
		if d == 0 {
			return
		}
		w.wait(min(d, left))
		left -= d
	}
}
