//go:build go1.26

package world

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A machine is the place of a node. Its clock and its disk outlast a crash.
type machine struct {
	w     *World
	id    int
	clock time.Duration // since the start of the run
	disk  disk

	process *Process // nil while the machine is down
	node    any      // the user's value; nil until Start has returned
	timers  timers
	paused  bool

	coming   step.Crash // waits for a call, unless Before is NoCall
	comingOf int        // the event of that crash
	doomed   bool       // that crash comes before the next call of any kind, or else at the end of the task
	restarts bool       // it has crashed, and starts again as soon as the world is back in control
	shown    string     // the state of the node in the timeline
}

func (m *machine) reset(w *World, id int) {
	if m.process != nil {
		m.process.ended = true
	}
	m.disk.erase()
	m.timers.clear()
	*m = machine{w: w, id: id, disk: m.disk, timers: m.timers}
}

// runs reports whether the machine's timers fire.
func (m *machine) runs() bool { return m.process != nil && !m.paused }

// serves reports whether the machine takes messages and requests.
func (m *machine) serves() bool { return m.node != nil && !m.paused }

// The following methods are steps. Each reports whether it has had an effect.

func (m *machine) start() bool {
	if m.process != nil {
		return false
	}
	m.process = &Process{machine: m}
	m.restarts = false
	clear(m.w.watch.latest[m.id])
	m.trace("starts")
	m.run(task{kind: starting})
	return true
}

func (m *machine) pause() bool {
	if !m.runs() {
		return false
	}
	m.paused = true
	m.trace("is paused")
	return true
}

// resume leaves the timers that are overdue to the next step that lets time pass, so that a request can come first.
func (m *machine) resume() bool {
	if !m.paused {
		return false
	}
	m.paused = false
	m.trace("resumes")
	return true
}

func (m *machine) kill(c step.Crash) bool {
	switch {
	case c.Before != step.NoCall: // on a machine that is down, it can interrupt the next start
		m.coming = c
		m.comingOf = m.w.Tally.Events - 1
		return false // until the call comes
	case m.process == nil:
		return false
	}
	m.crash(c)
	if m.restarts {
		m.start()
	}
	return true
}

// spare calls off a crash that waits for a call.
func (m *machine) spare() bool {
	wasComing := m.coming.Before != step.NoCall
	m.coming = step.Crash{}
	return wasComing
}

// crashAsPlanned makes the crash that has been waiting.
func (m *machine) crashAsPlanned() {
	crash := m.coming
	m.w.Tally.struck(m.comingOf, step.Kill)
	m.spare()
	m.doomed = false
	m.crash(crash)
}

// crash ends the process. If a goroutine of the process calls it, it does not return.
func (m *machine) crash(c step.Crash) {
	lost := m.disk.crash(c.Loses)
	if ijon.Tracing() {
		m.traceCrash(c, lost)
	}
	m.process.ended = true
	m.process = nil
	m.node = nil
	m.paused = false
	m.restarts = c.Restart
	m.timers.clear()
	m.w.log.forget(m.id)
	if s := m.w.Scheduler; s != nil {
		s.Kill(m.id)
	}
}
