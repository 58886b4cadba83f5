//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A delay is a goroutine of a node that the world has stopped in the middle of its work, while other events go on. A node
// without goroutines has at most one hold, and takes no event until that has ended.
type delay struct {
	due      time.Duration // when it ends, by the machine's clock
	callback string        // whose stall it waits for, or ""
	isSleep  bool          // the node has asked for it, so it is no fault
	isSpin   bool          // the goroutine has been busy waiting for another hold
	wake     chan struct{} // nil without goroutines
}

// mayDelay reports whether the world can stop the calling goroutine.
func (p *Process) mayDelay() bool {
	s := p.machine.w.Scheduler
	return p.isWorking() && (s == nil || s.MayStop())
}

func (p *Process) waitFor(d time.Duration) { p.wait(delay{due: p.machine.after(d)}) }

// wait stops the calling goroutine until h ends. It does not return if the node crashes meanwhile.
func (p *Process) wait(h delay) {
	m := p.machine
	m.w.Processes.wereDelayed |= course.Only(m.id)
	if m.w.Scheduler == nil {
		m.delays = append(m.delays, h)
		p.coroutine.park()
		return
	}
	h.wake = make(chan struct{})
	m.delays = append(m.delays, h)
	<-h.wake
}

// awaitDelay holds the calling goroutine if it has just reached a trigger whose action is a delay.
func (p *Process) awaitDelay(pos string) {
	w := p.machine.w
	d := w.Triggers.delay
	w.Triggers.delay = 0
	if d == 0 || !p.mayDelay() {
		return
	}
	w.Triggers.hasDelayed = true
	p.machine.noteActed(w.Tally.Came[len(w.Tally.Came)-1].Event + 1)
	p.machine.traceWait(d, "at ", pos)
	p.waitFor(d)
	p.machine.traceName("goes on at ", pos)
}

// isBusy reports whether the machine's node has no goroutines, and is in the middle of a task.
func (m *machine) isBusy() bool { return len(m.delays) > 0 && m.w.Scheduler == nil }

// nextDelayEnd returns when the first hold ends, by the machine's clock.
func (m *machine) nextDelayEnd() time.Duration {
	due := clock.Never
	for i := range m.delays {
		due = min(due, m.delays[i].due)
	}
	return due
}

// wakeDue lets the goroutines go on whose holds are over.
func (m *machine) wakeDue() {
	m.delays = slices.DeleteFunc(m.delays, func(h delay) bool {
		isOver := h.due <= m.now()
		if isOver && h.wake != nil {
			close(h.wake)
		}
		return isOver
	})
}

// endDelaysIf ends some holds early, and reports whether there were any. A paused node goes on only when it resumes.
func (m *machine) endDelaysIf(ends func(*delay) bool) (ended bool) {
	for i := range m.delays {
		if h := &m.delays[i]; ends(h) {
			h.due = m.now()
			ended = true
		}
	}
	if ended && m.runs() {
		m.run(task{kind: resuming})
	}
	return ended
}

// endDelays ends all holds that the node has not asked for.
func (m *machine) endDelays() bool { return m.endDelaysIf(func(h *delay) bool { return !h.isSleep }) }
