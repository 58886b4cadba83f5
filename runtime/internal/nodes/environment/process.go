//go:build go1.26

package environment

import (
	"errors"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// A Process is the life of a node from a start to a crash. Its methods are what the node can ask of the world.
// They do nothing once it has ended.
type Process struct {
	machine   *machine
	ended     bool
	lastTimer uint64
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
	const advice = "(let c.Start create every part of a node, and share nothing between nodes)"
	running := p.machine.w.running
	switch {
	case running == p || running == nil: // no process runs during a check
		return !p.ended
	case p.ended:
		running.Refuse("node %s uses an Env or a File from before a crash, or from an earlier run %s", course.Name(running.ID()), advice)
	default:
		running.Refuse("node %s uses the Env or a File of node %s %s", course.Name(running.ID()), course.Name(p.ID()), advice)
	}
	return false
}

// errCrash unwinds the stack of a node without goroutines that crashes in the middle of its work.
var errCrash = errors.New("the node has crashed")

// survives is called before a send, write or sync, and reports whether the call takes effect. If a crash is planned for
// this call, survives crashes the node and does not return. The object of the call is a message or a *File.
func (p *Process) survives(call course.Call, object any) bool {
	if !p.mayAct() {
		return false
	}
	m := p.machine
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
		a.Met = appendNew(a.Met, name)
	}
	m.crashAsPlanned()
	ijon.Run{}.Suspend() // the panic runs the node's deferred calls, whose annotations must not count
	panic(errCrash)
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
)

// run lets the node do a task, and checks the result.
func (m *machine) run(t task) {
	w := m.w
	ijon.Node(m.id)
	w.Tally.noteTask(m, t.kind, t.from)
	w.running = m.process
	draw.SetInNode(true)
	if w.Scheduler == nil {
		m.process.call(&t)
		w.refuseStarted()
	} else {
		m.process.schedule(t)
	}
	draw.SetInNode(false)
	w.running = nil
	if m.crashIsDue {
		m.crashAsPlanned()
	}
	if ijon.Tracing() {
		m.traceState()
	}
	w.checkAlways()
	if m.restarts && !w.over {
		m.start()
	}
}

// call does a task on the world's goroutine.
func (p *Process) call(t *task) {
	defer func() {
		// After a crash, the panic is errCrash or comes from a deferred call that a real crash would not have run.
		if p.ended {
			_ = recover()
			ijon.Run{}.Continue()
		}
	}()
	draw.SetClock(p.machine.clock)
	p.do(t)
}

func (p *Process) do(t *task) {
	m := p.machine
	spec := m.w.spec
	goroutines.Acquire(p) // a task happens after c.Start has returned
	switch t.kind {
	case starting:
		node := spec.Start(p)
		goroutines.Release(p)
		if !p.ended {
			m.node = node
		}
	case receiving:
		goroutines.Acquire(m) // see orderDelivery
		spec.Receive(m.node, t.from, t.message)
	case serving:
		spec.Do[t.request.op](m.node, t.request)
	case firing:
		t.timer()
	}
}
