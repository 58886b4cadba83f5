//go:build go1.27

package environment

import (
	"cmp"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Mild bounds the faults that must not matter. Whether a run is mild follows from its steps, so it stays true when a
// scenario is shrunk or edited.
type Mild struct {
	Count    int
	Longest  time.Duration
	Faults   nemesis.Faults
	IsStated bool // by the harness
}

// A mildness measures the faults of a run so far.
type mildness struct {
	faults int
	lasted time.Duration // for how long faults have been in force without a break
	isOver bool
}

// weighFault is called before a step acts.
func (fs *faults) weighFault(s *course.Step) {
	if !s.Verb.Disturbs() {
		return
	}
	if !(trouble{Step: *s}).slowsReader() {
		fs.health.faultAt = fs.clocks.Now()
	}
	m := &fs.mildness
	if m.isOver {
		return
	}
	fault := s.Needs(fs.current.spec.Nodes)
	switch s.Verb {
	case nemesis.Stall:
		fault = nemesis.Pauses
	case nemesis.Advance:
		m.lasted += s.Time
	}
	m.faults++
	bounds := &fs.current.spec.Mild
	m.isOver = m.faults > bounds.Count || m.lasted > bounds.Longest || fault&^bounds.Faults != 0
}

// passMildness is called when time has passed.
func (fs *faults) passMildness(d time.Duration) {
	switch m := &fs.mildness; {
	case m.isOver || m.faults == 0:
	case fs.isDisturbed():
		m.lasted += d
		m.isOver = m.lasted > fs.current.spec.Mild.Longest
	case d > 0:
		m.lasted = 0
	}
}

// IsMild reports whether the faults so far lie within the harness's bounds.
func (p *Process) IsMild() bool {
	w := p.machine.w
	w.Learned.AsksMild = true
	return !w.faults.mildness.isOver
}

// WasMild reports whether the latest run has had faults, and has stayed within the bounds.
func (w *World) WasMild() bool { return w.faults.mildness.faults > 0 && !w.faults.mildness.isOver }

// GaveUp fails a mild run, and otherwise waives the checks of liveness.
func (p *Process) GaveUp(err error) {
	if p.isJudged() {
		p.machine.w.Learned.AsksMild = true
		p.tell(check.Event{Kind: check.GaveUp, Name: "gives up", Err: err})
		t := &p.machine.w.Tally
		t.Waived = cmp.Or(t.Waived, wire.GaveUp)
	}
}

// Excuse waives the checks that need nodes which still work together.
func (p *Process) Excuse(why string) {
	w := p.machine.w
	if !p.isJudged() || w.Tally.Waived != "" {
		return
	}
	w.Tally.Waived = cmp.Or(why, "the harness had called env.Excuse")
	for _, r := range w.checks.History.Requests {
		if r.Callee == p && !r.HasReturned { // the latest call that has not returned
			w.Tally.IsWaivedByOp, w.Tally.WaivingOp = true, r.Op
		}
	}
}

// IsExcused reports whether any node has called Excuse or GaveUp.
func (p *Process) IsExcused() bool { return p.machine.w.Tally.Waived != "" }
