//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Process is the life of a node from a start to a crash. Its methods are what the node can ask of the world.
// They do nothing once it has ended.
type Process struct {
	Statements Statements
	Storage    Storage
	Test       Test

	machine    *machine
	ended      bool
	isStopped  bool // the recovery has asked the node to stop, so only its sockets and responses still reach it
	hasStopped bool // its function for c.Stops and its cleanups have returned
	lastTimer  uint64
	coroutine  *coroutine             // that is in the middle of its task, or nil
	receiving  [course.MaxNodes]int32 // the calls of Receive that have not returned, by sender
	samples    [8]sample              // the latest of each covergroup; groups beyond these share the places
	settled    [16]probe.Visit        // likewise, the latest visit of each lasting topic, whose repetition is no news

	hasSockets bool                                     // it uses connections or calls, which work before Start returns
	host       *sockets.Host                            // or nil
	handle     func(from int, request any) (any, error) // answers calls, or is nil
	early      []task                                   // the other messages that have come before Start has returned
}

func newProcess(m *machine) *Process {
	p := &Process{machine: m}
	p.Statements.p, p.Storage.p, p.Test.p = p, p, p
	return p
}

// ID returns the number of the node.
func (p *Process) ID() int { return p.machine.id }

// HasEnded reports whether the process has crashed.
func (p *Process) HasEnded() bool { return p.ended }

// Refuse ends the run with a mistake of the harness.
func (p *Process) Refuse(format string, args ...any) {
	if !p.ended {
		p.machine.w.Verdict.Refuse(Mistakef(format, args...))
	}
}

// mayAct reports whether a call of the process takes effect. It is a mistake if another process makes the call.
func (p *Process) mayAct() bool {
	const advice = "(let c.Start create every part of a node, including its goroutines: one that a package starts once works for all nodes)"
	w := p.machine.w
	running := w.turn.running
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
	m.w.current.deeds++
	if m.w.Trail.on {
		p.passPoint(call, object)
	}
	name := m.w.Ledger.noteCall(object)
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
	if m.w.turn.running == nil {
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
	m.w.checks.Observe(check.Event{Kind: check.Exited, Node: m.id})
	if restarts {
		m.w.stepper.endings.Add(clock.Ending{At: m.w.clocks.Now() + m.w.current.spec.Timeout, Step: course.Step{Verb: nemesis.Start, Nodes: course.Only(m.id)}})
	}
	m.crash(course.Crash{Loses: course.LosesNothing})
}

// tell passes a call of the process on to the checks.
func (p *Process) tell(e check.Event) {
	e.Node, e.By = p.ID(), p
	p.machine.w.checks.Observe(e)
}
