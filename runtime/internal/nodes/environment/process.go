//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Process is the life of a node from a start to a crash. Its methods are what the node can ask of the world.
// They do nothing once it has ended.
type Process struct {
	machine   *machine
	ended     bool
	isStopped bool // the recovery has asked the node to stop, so only its sockets and responses still reach it
	lastTimer uint64
	dir       string                 // "" until it has asked for its directory
	coroutine *coroutine             // that is in the middle of its task, or nil
	receiving [course.MaxNodes]int32 // the calls of Receive that have not returned, by sender
	samples   [8]sample              // the latest of each covergroup; groups beyond these share the places
	settled   [16]probe.Visit        // likewise, the latest visit of each lasting topic, whose repetition is no news
	test      test
	silences  []silence

	hasSockets bool                                     // it uses connections or calls, which work before Start returns
	host       *sockets.Host                            // or nil
	handle     func(from int, request any) (any, error) // answers calls, or is nil
	early      []task                                   // the other messages that have come before Start has returned
}

// ID returns the number of the node.
func (p *Process) ID() int { return p.machine.id }

// Refuse ends the run with a mistake of the harness.
func (p *Process) Refuse(format string, args ...any) {
	if !p.ended {
		p.machine.w.Refuse(Mistakef(format, args...))
	}
}

// mayAct reports whether a call of the process takes effect. It is a mistake if another process makes the call.
func (p *Process) mayAct() bool {
	const advice = "(let c.Start create every part of a node, including its goroutines: one that a package starts once works for all nodes)"
	w := p.machine.w
	running := w.running
	switch {
	case running == p || running == nil: // no process runs during a check
		return !p.ended
	case !p.ended && w.Scheduler != nil && w.Scheduler.IsOn(p.ID()): // the other node has released a lock of the harness
		return true
	case p.ended:
		running.Refuse("node %s uses an Env or a File from before a crash, or from an earlier run %s", course.Name(running.ID()), advice)
	default:
		running.Refuse("node %s uses the Env or a File of node %s %s", course.Name(running.ID()), course.Name(p.ID()), advice)
	}
	return false
}

// survives is called before a send, write or sync, and reports whether the call takes effect. If a crash is planned for
// this call, survives crashes the node and does not return. The object of the call is a message or a *File.
func (p *Process) survives(call course.Call, object any) bool {
	if !p.mayAct() {
		return false
	}
	p.workShortly()
	m := p.machine
	m.w.deeds++
	if m.w.Trail.on {
		p.passPoint(call, object)
	}
	name := m.w.noteCall(object)
	crashWaitsForThisKind := m.planned.Before == call || m.crashIsDue
	if !crashWaitsForThisKind {
		return true
	}
	m.planned.Nth--
	if m.planned.Nth > 0 { // it waits for a later call of the kind
		return true
	}
	if name != "" { // the run keeps a ledger
		a := &m.w.Ledger.Steps[m.plannedBy]
		a.Met = ordered.Add(a.Met, name)
	}
	m.crashAsPlanned()
	return false // a check has made the call
}

// Exit ends the process, and lets the node start again after a timeout. It does not return.
func (p *Process) Exit() {
	if !p.mayAct() {
		return
	}
	m := p.machine
	if m.w.running == nil {
		p.Refuse("a check calls env.Exit (call it only in a node)")
		return
	}
	if m.crashIsDue { // a trigger has come, so its crash is first
		m.crashAsPlanned()
		return
	}
	m.trace("exits")
	m.exit(true)
}

// exit ends the process, and may let the node start again after a timeout.
func (m *machine) exit(restarts bool) {
	m.hasExited = true
	m.exits++
	if restarts {
		m.w.schedule(ending{at: m.w.network.clock + m.w.spec.Timeout, step: course.Step{Verb: course.Start, Nodes: course.Only(m.id)}})
	}
	m.crash(course.Crash{Loses: course.LosesNothing})
}

// A task is one call of the user's code. It is a struct because a closure would allocate.
type task struct {
	kind    taskKind
	from    int
	message any
	request Request
	timer   func()
}

type taskKind uint8

const (
	waking taskKind = iota // only the timers of package time fire
	starting
	receiving
	serving
	firing
	resuming  // the holds that are due end
	gathering // the messages of several links arrive together
)

// run lets the node do a task, and checks the result.
func (m *machine) run(t task) {
	w := m.w
	probe.Node(m.id)
	sharing.Enter(m.id)
	w.Tally.noteTask(m, t.kind, t.from)
	p := m.process
	w.running = p
	w.event++
	w.watcher.events.Add(1)
	w.history.beginTask(t.kind)
	if w.pace.TakesTime() {
		p.workShortly()
	} else {
		m.lendClock()
	}
	draw.SetInNode(true)
	if m.isFaulty {
		p.workUnjudged(t)
	} else {
		p.work(t)
	}
	draw.SetInNode(false)
	p.flushOutput()
	w.event++
	w.running = nil
	w.noteEdges(m.id)
	if w.halted {
		return
	}
	if len(w.liars.outbox) > 0 {
		w.emptyOutbox()
	}
	if m.hasFlooded && m.process != nil {
		m.breakDown("floods a link")
	}
	m.hasFlooded = false
	w.weigh()
	if m.crashIsDue {
		m.crashAsPlanned()
	}
	if w.Trail.crashIsDue && m.process != nil {
		m.crashAtPoint()
	}
	if probe.Tracing() && len(m.holds) == 0 {
		m.traceState()
	}
	w.checkAlways()
	m.reviewSilences()
	if m.restarts && !w.over {
		m.start()
	}
	w.abandonIfDue()
}

// work returns when the node has done a task, or is blocked or held.
func (p *Process) work(t task) {
	w := p.machine.w
	if w.Scheduler != nil {
		p.schedule(t)
		return
	}
	p.call(t)
	p.catchUp()
	w.refuseStarted()
}

func (p *Process) do(t *task) {
	m := p.machine
	spec := m.w.spec
	goroutines.Acquire(p) // a task happens after c.Start has returned
	switch t.kind {
	case starting:
		p.awaitRestart()
		node := spec.Start(p)
		goroutines.Release(p)
		if !p.ended {
			m.node = node
			m.hasStarted = true
			m.noteTrust()
		}
		for _, t := range p.early {
			p.receive(t.from, t.message)
		}
	case receiving:
		p.receive(t.from, t.message)
	case serving:
		spec.Do[t.request.op](m.node, t.request)
		m.w.clients.requests[t.request.ID-1].server = nil
	case firing:
		t.timer()
	case resuming:
		m.wakeDue()
	case gathering:
		p.gather()
	}
}
