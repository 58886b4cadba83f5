//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// This file lets the work of nodes take time, if the pace of the run says so. Short work, such as a send, moves all
// clocks at once; see [clock.Clocks]. Long work, such as a slow sync, is a delay; see delay.go.

// shortWork bounds the time of a send, a write, and the beginning of a task.
const shortWork = 2 * time.Microsecond

// isWorking reports whether the caller is code of the node that belongs to the run. Checks and logging do not.
func (p *Process) isWorking() bool {
	running := p.machine.w.turn.running
	return running != nil && !p.ended && !draw.IsAside()
}

// workShortly lets the time of a send or a write pass.
func (p *Process) workShortly() {
	if w := p.machine.w; w.current.pace.TakesTime() && p.isWorking() {
		w.Processes.spend(w.clocks.Draw(min(w.current.pace.Work, shortWork)))
	}
}

// catchUp adds the time that the node has spent reading the clock to all clocks, so that timers agree with time.Now.
func (p *Process) catchUp() {
	if w := p.machine.w; w.current.pace.TakesTime() && w.Scheduler == nil && draw.Wanted() && p.isWorking() {
		w.Processes.spend(w.clocks.TakeRead(draw.Elapsed()))
	}
}

// lendClock makes time.Now return the time of a machine.
func (m *machine) lendClock() {
	if s := m.w.Scheduler; s != nil {
		s.SetClock(m.id, m.now())
	} else {
		draw.SetClock(m.w.clocks.WithoutRead(m.id))
	}
}

// awaitSync lets the time of a sync pass.
func (p *Process) awaitSync(file string) {
	var d time.Duration
	if p.mayDelay() {
		d = p.machine.w.Processes.slowWork() + p.machine.diskDelay()
	}
	if d == 0 {
		p.workShortly()
		return
	}
	p.machine.traceWait(d, "for the sync of ", file)
	p.waitFor(d)
}

// awaitRestart lets the time pass that a process needs before its code runs.
func (p *Process) awaitRestart() {
	if d := p.machine.w.Processes.slowWork(); d > 0 {
		p.waitFor(d)
	}
}
