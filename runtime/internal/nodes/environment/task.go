//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file lets a node do one thing, such as to receive a message.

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
	w.turn.running = p
	w.turn.event++
	w.watchdog.watcher.events.Add(1)
	w.timeline.history.beginTask(t.kind)
	if w.current.pace.TakesTime() {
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
	p.Test.flushOutput()
	w.turn.event++
	w.turn.running = nil
	w.Trail.noteEdges(m.id)
	if w.Verdict.halted {
		return
	}
	if len(w.Liars.outbox) > 0 {
		w.Liars.emptyOutbox()
	}
	if m.hasFlooded && m.process != nil {
		m.breakDown("floods a link")
	}
	m.hasFlooded = false
	w.messages.weigh()
	if m.crashIsDue {
		m.crashAsPlanned()
	}
	if w.Trail.crashIsDue && m.process != nil {
		m.crashAtPoint()
	}
	if probe.Tracing() && len(m.delays) == 0 {
		m.traceState()
	}
	if w.checks.Hears(check.Worked) {
		w.checks.Observe(check.Event{Kind: check.Worked, Node: m.id})
	}
	if m.restarts && !w.Verdict.over {
		m.start()
	}
	w.Verdict.abandonIfDue()
}

// work returns when the node has done a task, or is blocked or delayed.
func (p *Process) work(t task) {
	w := p.machine.w
	if w.Scheduler != nil {
		p.schedule(t)
		return
	}
	p.call(t)
	p.catchUp()
	w.Verdict.refuseStarted()
}

func (p *Process) do(t *task) {
	m := p.machine
	spec := m.w.current.spec
	goroutines.Acquire(p) // a task happens after c.Start has returned
	switch t.kind {
	case starting:
		p.awaitRestart()
		node := spec.Start(p)
		goroutines.Release(p)
		if !p.ended {
			m.node = node
			p.tell(check.Event{Kind: check.Serving})
			m.noteTrust()
		}
		for _, t := range p.early {
			p.receive(t.from, t.message)
		}
	case receiving:
		p.receive(t.from, t.message)
	case serving:
		spec.Do[t.request.op](m.node, t.request)
		p.tell(check.Event{Kind: check.Returned, Request: t.request.ID})
	case firing:
		t.timer()
	case resuming:
		m.wakeDue()
	case gathering:
		p.gather()
	}
}
