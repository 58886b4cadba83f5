//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file keeps the work of faulty nodes out of the verdict. What they send is in lies.go.

// IsFaulty reports whether the node may lie in this run.
func (p *Process) IsFaulty() bool { return p.machine.isFaulty }

// Identity returns the ID that the node has in the protocol. Only that of a twin differs from [Process.ID].
func (p *Process) Identity() int { return p.machine.w.current.spec.Identity(p.ID()) }

// isJudged is like mayAct for a call that states something to a check.
func (p *Process) isJudged() bool { return p.mayAct() && !p.IsFaulty() }

// workUnjudged is [Process.work] for a faulty node, which exits if it panics.
func (p *Process) workUnjudged(t task) {
	m := p.machine
	probe.Run{}.Judge(false)
	defer func() {
		probe.Run{}.Judge(true)
		value := recover()
		if value == nil {
			return
		}
		panicked := run.PanicOf(value)
		blocksOthers := m.w.Scheduler != nil && m.w.Scheduler.LeftLocked // which would then be blamed
		if m.w.Verdict.over || isMistake(panicked) || blocksOthers {
			panic(panicked)
		}
		m.w.turn.running = nil
		if !p.ended {
			m.breakDown("panics")
		}
	}()
	p.work(t)
}

// breakDown ends the process of a faulty node that has panicked or hangs. If the node calls it, it does not return.
func (m *machine) breakDown(how string) {
	const mostRestarts = 3 // a hang costs much time
	m.w.Tally.Liars.Breakdowns++
	m.trace(how + ", which is not judged")
	m.exit(m.w.Tally.Liars.Breakdowns <= mostRestarts)
}

// mostOfFaulty bounds the timers that a faulty node fires at once, and its messages on a link that is not cut. A node that
// floods would end the run, or make it too slow for a verdict.
const mostOfFaulty = maxWaiting / 4

// floods reports whether a faulty node has too many messages on a link, together with its twin, and then lets it break
// down after its task.
func (m *machine) floods(to int) bool {
	w := m.w
	waiting := len(w.Liars.outbox)
	for from := range w.current.spec.WithTwins(course.Only(w.current.spec.Identity(m.id))).Each {
		if !w.Network.Stalled(from).Has(to) {
			waiting += w.Network.Waiting(from, to)
		}
	}
	if !w.Network.Stalled(m.id).Has(to) && waiting >= mostOfFaulty {
		m.hasFlooded = true
	}
	return m.hasFlooded
}
