//go:build go1.27

package environment

import (
	"cmp"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Mild bounds the faults that must not matter. Whether a run is mild follows from its steps, so it stays true when a
// scenario is shrunk or edited.
type Mild struct {
	Count    int
	Longest  time.Duration
	Faults   course.Faults
	IsStated bool // by the harness
}

// A mildness measures the faults of a run so far.
type mildness struct {
	faults int
	lasted time.Duration // for how long faults have been in force without a break
	isOver bool
}

// weighFault is called before a step acts.
func (w *World) weighFault(s *course.Step) {
	if !s.Verb.Disturbs() {
		return
	}
	if !(trouble{Step: *s}).slowsReader() {
		w.health.faultAt = w.network.clock
	}
	m := &w.mildness
	if m.isOver {
		return
	}
	fault := s.Needs(w.spec.Nodes)
	switch s.Verb {
	case course.Stall:
		fault = course.Pauses
	case course.Advance:
		m.lasted += s.Time
	}
	m.faults++
	bounds := &w.spec.Mild
	m.isOver = m.faults > bounds.Count || m.lasted > bounds.Longest || fault&^bounds.Faults != 0
}

// passMildness is called when time has passed.
func (w *World) passMildness(d time.Duration) {
	switch m := &w.mildness; {
	case m.isOver || m.faults == 0:
	case w.isDisturbed():
		m.lasted += d
		m.isOver = m.lasted > w.spec.Mild.Longest
	case d > 0:
		m.lasted = 0
	}
}

// IsMild reports whether the faults so far lie within the harness's bounds.
func (p *Process) IsMild() bool {
	w := p.machine.w
	w.AsksMild = true
	return !w.mildness.isOver
}

// WasMild reports whether the latest run has had faults, and has stayed within the bounds.
func (w *World) WasMild() bool { return w.mildness.faults > 0 && !w.mildness.isOver }

// GaveUp fails a mild run, and otherwise waives the checks of liveness.
func (p *Process) GaveUp(err error) {
	if p.isJudged() {
		p.forbidGivingUp("gives up", err)
		t := &p.machine.w.Tally
		t.Waived = cmp.Or(t.Waived, wire.GaveUp)
	}
}

// forbidGivingUp fails the run if it is mild, and the harness has not excused the nodes.
func (p *Process) forbidGivingUp(what string, err error) {
	w := p.machine.w
	if probe.Tracing() && w.Tally.Waived != stopping {
		p.machine.tracef("%s: %v", what, err)
	}
	w.Tally.noteCheck(checkMild, "")
	if !p.IsMild() || w.Tally.Waived != "" {
		return
	}
	after := "without any fault"
	if n := w.mildness.faults; n == 1 {
		after = "after only one brief fault"
	} else if n > 1 {
		after = fmt.Sprintf("after only %d brief faults", n)
	}
	w.fail(checkMild, "", "%s %s %s: %v", course.Name(p.ID()), what, after, err)
	p.haltIfOver()
}

// Excuse waives the checks that need nodes which still work together.
func (p *Process) Excuse(why string) {
	w := p.machine.w
	if !p.isJudged() || w.Tally.Waived != "" {
		return
	}
	w.Tally.Waived = cmp.Or(why, "the harness had called env.Excuse")
	for _, r := range w.clients.requests {
		if r.server == p { // the latest call that has not returned
			w.Tally.IsWaivedByOp, w.Tally.WaivingOp = true, r.op
		}
	}
}

// IsExcused reports whether any node has called Excuse or GaveUp.
func (p *Process) IsExcused() bool { return p.machine.w.Tally.Waived != "" }
