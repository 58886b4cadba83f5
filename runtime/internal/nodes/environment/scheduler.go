//go:build go1.27

package environment

import (
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has what differs for nodes with goroutines.

// CanRun returns an error if this build cannot run the harness.
func (h *Harness) CanRun() error {
	if !h.goroutines {
		return nil
	}
	switch {
	case !goroutines.Available():
		return errors.New("nodes with Goroutines need the simulator's scheduler (assign c.Goroutines in a _test.go file, and run ijongo fuzz or ijongo test on Linux)")
	case probe.Run{}.Race():
		return goroutines.PrepareDetector()
	}
	return nil
}

// schedule does a task on a new goroutine of the node. The node's timers of package time also fire if they are due.
func (p *Process) schedule(t task) {
	var do func()
	if t.kind != waking {
		do = func() { p.do(&t) }
	}
	draw.SetOwnDisk(p.Storage.dir != "")
	m := p.machine
	if !m.w.current.rules.EndsSpins {
		m.w.Scheduler.Go(m.id, m.now(), do)
	} else if !m.w.Scheduler.TryGo(m.id, m.now(), do) {
		m.endSpin()
	}
	if !p.ended {
		sharing.NoteHeldLocks()
	}
	m.w.Verdict.checkRaces()
	m.w.watchdog.checkCycles()
}

// endSpin goes on with an event in which goroutines stay busy. They may spin until a delayed one goes on, while no time
// passes. So the holds end early, before the node counts as busy for ever.
func (m *machine) endSpin() {
	const mostRounds = 100 // a goroutine may be delayed again
	for round := 0; round < mostRounds && len(m.delays) > 0; round++ {
		m.expireDelays()
		if m.w.Scheduler.TryGo(m.id, m.now(), m.wakeDue) {
			return
		}
	}
	m.w.Scheduler.Go(m.id, m.now(), m.wakeDue)
}

func (m *machine) expireDelays() {
	for i := range m.delays {
		m.delays[i].due = m.now()
	}
}

// yields is how often goroutines that spin let others run first in one event, before they try more.
const yields = 4

// spins counts the calls of onSpin in an event.
type spins struct {
	event uint64
	count int
}

// awaitDelayed lets a goroutine that spins wait for the delayed goroutines of its node, and reports whether there are any.
func (p *Process) awaitDelayed() bool {
	m := p.machine
	switch {
	case !slices.ContainsFunc(m.delays, func(h delay) bool { return !h.isSpin }):
		return false
	case p.mayDelay():
		p.wait(delay{due: min(m.nextDelayEnd(), m.after(m.w.current.spec.Timeout)), isSpin: true})
	default: // other nodes may need its locks
		m.expireDelays()
		m.wakeDue()
		m.w.Scheduler.Preempt()
	}
	return true
}

// scheduleChecks wraps the user's functions that inspect nodes, so that they run under the scheduler. Such a function
// can then talk to a goroutine of a node. If it blocks for ever, the run ends with an error and does not hang.
func (w *World) scheduleChecks() {
	s := &w.current.spec.Checks
	if f := s.State; f != nil {
		s.State = func(n any) string { return ask(w, "c.Converge", func() string { return f(n) }) }
	}
	if f := w.current.spec.Member; f != nil {
		w.current.spec.Member = func(n any, id int) bool { return ask(w, "c.Member", func() bool { return f(n, id) }) }
	}
	if f := w.current.spec.Quorum; f != nil {
		w.current.spec.Quorum = func(n any, ids []int) bool { return ask(w, "c.Quorum", func() bool { return f(n, ids) }) }
	}
	for i, c := range s.Silences {
		s.Silences[i].Holds = func(n any, peer int) bool { return ask(w, c.Name, func() bool { return c.Holds(n, peer) }) }
	}
	for i, c := range s.Accepts {
		if c.Should != nil {
			s.Accepts[i].Should = func(n any) bool { return ask(w, "c.Accepts", func() bool { return c.Should(n) }) }
		}
	}
	for _, checks := range [...][]check.Condition{s.Always, s.Finally} {
		for i, c := range checks {
			checks[i].Holds = func(up []any) error { return ask(w, c.Name, func() error { return c.Holds(up) }) }
		}
	}
}

const blockedAdvice = "(read fields without their lock, since no other goroutine runs meanwhile, or let the node keep a copy)"

// ask calls f under the scheduler. If f stays blocked, the run ends with a mistake of the harness.
func ask[T any](w *World, name string, f func() T) (result T) {
	if w.Verdict.over {
		return result
	}
	returned := w.Scheduler.Ask(func() { result = f() })
	w.Verdict.checkRaces()
	if !returned {
		w.Verdict.Refuse(fmt.Errorf("the function for %q waits for a node that is blocked %s", name, blockedAdvice))
	}
	return result
}

// describe returns the result of the node's String method. After the error, a command asks for the run without states.
func (m *machine) describe(node fmt.Stringer) (text string) {
	s := m.w.Scheduler
	if s == nil {
		return narrate.Describe(node)
	}
	returned := s.Peek(func() { text = narrate.Describe(node) })
	if !returned {
		m.w.Verdict.Refuse(fmt.Errorf("the String method of node %s blocks, so a timeline would change the run %s", course.Name(m.id), blockedAdvice))
	}
	return text
}
