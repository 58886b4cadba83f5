//go:build go1.27

package environment

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/disk"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A machine hosts one node. Its clock and its disk outlast a crash.
type machine struct {
	w    *World
	id   int
	disk disk.Disk

	isFaulty   bool
	hasFlooded bool // see floods

	process *Process // nil while the machine is down
	node    any      // the user's value; nil until Start has returned
	timers  clock.Timers
	paused  bool
	delays  []delay
	backlog []backlogged

	lastSent any    // the copy of the process's latest message that has entered a link, until LastKind has named it
	lastKind string // that name

	exits int

	crashes   uint64
	stoppedAt time.Duration // when it has crashed or was paused, on the network's clock

	// A step can plan a crash that interrupts the node later, for example before its second sync.
	planned    course.Crash // pending if its Before names a call, or if crashIsDue is set
	plannedBy  int          // the index of that step
	crashIsDue bool         // the crash comes before the next send, write or sync, or else when the node returns

	hasExited bool   // the node is down because it has called Exit
	staysUp   bool   // the latest crash was a kill, so the machine refuses packets while the node is down
	restarts  bool   // the node has crashed, and starts again as soon as the world is back in control
	shown     string // the state of the node that the timeline has shown last
}

func (m *machine) reset(w *World, id int) {
	if m.process != nil {
		m.process.ended = true
	}
	m.disk.Erase()
	m.timers.Clear()
	*m = machine{w: w, id: id, isFaulty: w.current.spec.Faulty.Has(id), disk: m.disk, timers: m.timers, delays: m.delays[:0], backlog: m.backlog[:0]}
}

// runs reports whether the machine's timers fire.
func (m *machine) runs() bool { return m.process != nil && !m.paused }

// serves reports whether the machine takes requests.
func (m *machine) serves() bool { return m.node != nil && !m.paused }

// receives reports whether the machine takes messages. Start may wait for them, as in a handshake.
func (m *machine) receives() bool {
	return m.runs() && (m.node != nil || m.process.hasSockets || m.process.isStopped)
}

// crashAwaitsCall reports whether a planned crash waits for a particular send, write or sync.
func (m *machine) crashAwaitsCall() bool { return m.planned.Before != course.NoCall }

// hearFrom tells the checks that the node gets something from another.
func (m *machine) hearFrom(from int) {
	if m.w.checks.Hears(check.Heard) {
		m.w.checks.Observe(check.Event{Kind: check.Heard, Node: m.id, Peers: course.Only(from)})
	}
}

// explainAbsence says why the machine has no node in the recovery.
func (m *machine) explainAbsence() string {
	if m.hasExited {
		return fmt.Sprintf("%s does not stay up: it has called env.Exit %d times", course.Name(m.id), m.exits)
	}
	text := "c.Start has not returned on " + course.Name(m.id)
	if len(m.w.current.course.Steps) == 0 {
		text += " (it may wait for a goroutine or a socket that is not simulated; ijongo fuzz names those)"
	}
	return text
}

// The following methods are steps. Each reports whether it has had an effect.

func (m *machine) start() bool {
	if m.process != nil {
		return false
	}
	m.process = newProcess(m)
	m.w.checks.Observe(check.Event{Kind: check.Started, Node: m.id})
	m.w.Processes.noteLasted(m.stoppedAt)
	m.restarts = false
	m.hasExited = false
	m.w.Triggers.last[m.id].clear() // the new process has visited no state
	m.trace("starts")
	m.w.passages.happen(course.Only(m.id), probe.PlaceStart)
	sharing.Restart(m.id)
	m.run(task{kind: starting})
	return true
}

func (m *machine) pause() bool {
	if !m.runs() {
		return false
	}
	m.paused = true
	m.stoppedAt = m.w.clocks.Now()
	m.trace("is paused")
	m.noteActed(m.w.Tally.currentStep())
	return true
}

// resume ends a pause. Overdue timers fire only in the next step that lets time pass, so a request can come first.
func (m *machine) resume() bool {
	if !m.paused {
		return false
	}
	m.paused = false
	m.w.Processes.noteLasted(m.stoppedAt)
	m.trace("resumes")
	return true
}

// kill crashes the node now, or plans a crash before one of its calls.
func (m *machine) kill(c course.Crash) bool {
	switch {
	case !m.admitCrash():
		return false
	case c.Before != course.NoCall: // if the machine is down, the crash can interrupt its next start
		m.planned = c
		m.plannedBy = m.w.Tally.currentStep()
		return false // crashAsPlanned counts the effect
	case m.process == nil:
		return false
	}
	m.noteActed(m.w.Tally.currentStep())
	m.crash(c)
	if m.restarts {
		m.start()
	}
	return true
}

// admitCrash reports whether the node may crash in this run. Nodes without files lose all that they know in a crash, so
// no more of them crash than the protocol tolerates.
func (m *machine) admitCrash() bool {
	w := m.w
	crashed := w.Processes.crashed | course.Only(m.id)
	isBounded := w.current.rules.SparesStateless && w.current.spec.Tolerated > 0 && !w.current.hasFiles
	if isBounded && !w.current.spec.Tolerates(crashed) {
		w.Tally.Spared = true
		return false
	}
	w.Processes.crashed = crashed
	return true
}

// cancelCrash calls off a crash that waits for a call.
func (m *machine) cancelCrash() bool {
	wasPlanned := m.crashAwaitsCall()
	m.planned = course.Crash{}
	return wasPlanned
}

// crashAsPlanned carries out the planned crash.
func (m *machine) crashAsPlanned() {
	crash := m.planned
	m.w.Tally.noteLateEffect(m.plannedBy, nemesis.Kill, crash)
	m.cancelCrash()
	m.crashIsDue = false
	m.noteActed(m.plannedBy)
	m.crash(crash)
}

// crash ends the process. If a goroutine of the process calls it, it does not return.
func (m *machine) crash(c course.Crash) {
	p := m.process
	m.keepSigner()
	m.crashes++
	seed := hashing.Fold(m.w.current.seed, m.crashes<<8|uint64(m.id))
	onDisks := m.w.Trail.sync.spare(m.id, c)
	lost := m.disk.Crash(onDisks, seed)
	losses := m.crashDirectory(onDisks, seed)
	if probe.Tracing() {
		m.traceCrash(c, lost, losses)
	}
	m.noteCrash(c)
	if c.Loses == course.LosesNothing {
		m.w.Trail.addPoint(m.id, wire.Point{Kind: wire.PointKilled})
	}
	p.endSockets(c)
	p.ended = true
	m.process = nil
	m.stoppedAt = m.w.clocks.Now()
	m.delays = m.delays[:0]
	m.backlog = m.backlog[:0]
	m.node = nil
	m.lastSent = nil
	m.lastKind = ""
	m.paused = false
	m.restarts = c.Restart
	m.timers.Clear()
	m.w.checks.Observe(check.Event{Kind: check.Crashed, Node: m.id})
	switch s := m.w.Scheduler; {
	case s != nil:
		s.Kill(m.id)
	case m.w.turn.running == p:
		p.coroutine.park() // Process.call abandons the task
	default:
		p.abandonTask()
	}
}

// crashAtPoint carries out the crash that the experiment has moved. In a node it does not return.
func (m *machine) crashAtPoint() {
	w := m.w
	w.Trail.crashIsDue = false
	for event, s := range w.current.course.Steps {
		if s.Verb != nemesis.Kill || !w.Options.isMoved(event) {
			continue
		}
		if s.Ends {
			w.stepper.endings.Add(clock.Ending{At: w.clocks.Now() + s.For, Step: course.Step{Verb: nemesis.Start, Nodes: course.Only(m.id)}})
		}
		m.crash(s.Crash)
		return
	}
}
