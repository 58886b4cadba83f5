//go:build go1.27

package environment

import (
	"math/bits"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// This file lets the work of nodes take time, if the pace of the run says so.
//
// Short work, such as a send, moves all clocks at once while the network stands still, so no other event can come in
// between. The next wait lets the network catch up. Long work, such as a slow sync, is a hold; see hold.go.

// shortWork bounds the time of a send, a write, and the beginning of a task.
const shortWork = 2 * time.Microsecond

// A timesheet has the time that the nodes have worked in a run.
type timesheet struct {
	ahead time.Duration // by how much short work has moved the clocks beyond the network's
	read  time.Duration // the part of draw.Elapsed that has been added to the clocks
	drawn uint64        // how many times have been drawn
}

// drawTime returns a time from a nanosecond to longest, which follows from the seed.
func (w *World) drawTime(longest time.Duration) time.Duration {
	w.work.drawn++
	d, _ := bits.Mul64(hashing.Fold(w.seed, w.work.drawn), uint64(longest))
	return 1 + time.Duration(d)
}

// isWorking reports whether the caller is code of the node that belongs to the run. Checks and logging do not.
func (p *Process) isWorking() bool {
	running := p.machine.w.running
	return running != nil && !p.ended && !draw.IsAside()
}

// workShortly lets the time of a send or a write pass.
func (p *Process) workShortly() {
	if w := p.machine.w; w.pace.TakesTime() && p.isWorking() {
		w.spend(w.drawTime(min(w.pace.Work, shortWork)))
	}
}

// catchUp adds the time that the node has spent reading the clock to all clocks, so that timers agree with time.Now.
func (p *Process) catchUp() {
	if w := p.machine.w; w.pace.TakesTime() && w.Scheduler == nil && draw.Wanted() && p.isWorking() {
		read := draw.Elapsed()
		d := read - w.work.read
		w.work.read = read
		w.spend(d)
	}
}

// spend moves all clocks while a node works.
func (w *World) spend(d time.Duration) {
	if d == 0 {
		return
	}
	for id := range w.machines {
		w.machines[id].clock += d
	}
	w.work.ahead += d
	w.running.machine.lendClock()
}

// lendClock makes time.Now return the time of a machine.
func (m *machine) lendClock() {
	if s := m.w.Scheduler; s != nil {
		s.SetClock(m.id, m.clock)
	} else {
		draw.SetClock(m.clock - m.w.work.read)
	}
}

// slowWork returns how long a sync or a restart holds up its goroutine, or 0. Work is quick while the nodes first start,
// so that they are there for the first step, and in the recovery, so that its checks find no node in the middle of work.
func (w *World) slowWork() time.Duration {
	if !w.pace.IsSlow() || !w.started || w.recovery.begun {
		return 0
	}
	return w.drawTime(w.pace.Work)
}

// awaitSync lets the time of a sync pass.
func (p *Process) awaitSync(file string) {
	var d time.Duration
	if p.mayHold() {
		d = p.machine.w.slowWork() + p.machine.diskDelay()
	}
	if d == 0 {
		p.workShortly()
		return
	}
	p.machine.traceWait(d, "for the sync of ", file)
	p.holdFor(d)
}

// awaitRestart lets the time pass that a process needs before its code runs.
func (p *Process) awaitRestart() {
	if d := p.machine.w.slowWork(); d > 0 {
		p.holdFor(d)
	}
}

// sleep is time.Sleep for a node without goroutines. It reports false if the node cannot be held.
func (w *World) sleep(d time.Duration) bool {
	p := w.running
	if p == nil || !p.mayHold() {
		return false
	}
	if d > 0 {
		p.catchUp()
		w.noteTimer(d)
		p.hold(hold{due: p.machine.after(d), isSleep: true})
	}
	return true
}
