//go:build go1.27

package executor

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A meter divides the CPU time of a request among the phases of its runs. The time between runs is in none.
type meter struct {
	phases    [control.NumPhases]time.Duration
	compared  time.Duration // of a replay that the run is compared with
	comparing bool

	into *time.Duration // where the time since the last reading belongs, or nil
	last time.Duration  // that reading

	ran  bool // a run has ended
	from int  // its first step, if it has gone on from a snapshot
}

var phaseNames = [control.NumPhases]string{wire.PhaseStart, wire.PhaseFaults, wire.PhaseRecovery, wire.PhaseViews}

// read takes a reading of the CPU time. It is too low for a moment if a process is not reaped yet.
func (m *meter) read(cpu time.Duration) {
	if cpu <= m.last {
		return
	}
	if m.into != nil {
		*m.into += cpu - m.last
	}
	m.last = cpu
}

// enter takes a reading, from which on the time is that of a phase.
func (m *meter) enter(p control.Phase, cpu time.Duration) {
	m.read(cpu)
	m.into = &m.phases[p]
	if m.comparing {
		m.into = &m.compared
	}
}

// meterStart is called before a run begins, or a snapshot is restored.
func (e *Executor) meterStart() {
	if e.inSearch {
		e.meter.enter(control.Starting, posix.CPU()+e.CPU())
	}
}

// meterPause is called when a run is paused. Its processes have not been reaped, and those that have
// ended are reaped by the harness, so getrusage knows none of them.
func (x *execution) meterPause() {
	e := x.executor
	if !e.inSearch {
		return
	}
	for m := range x.head.State[:1+len(e.Machines)] {
		if pid := x.head.State[m].PID; pid != 0 {
			x.used[pid] = max(x.used[pid], cpuOf(int(pid)))
		}
	}
	cpu := posix.CPU() + e.cache.cpu()
	for _, used := range x.used {
		cpu += used
	}
	e.meter.enter(x.block.Status.Phase, cpu)
}

// meterEnd is called when a run has ended.
func (e *Executor) meterEnd() {
	if e.inSearch {
		e.meter.read(posix.CPU() + e.CPU())
		e.meter.into, e.meter.ran = nil, true
	}
}

// addTo adds the CPU time of the request to its account.
func (m *meter) addTo(a *wire.Account) {
	for p, cpu := range m.phases {
		if cpu > 0 || control.Phase(p) != control.Viewing {
			wire.PartOf(&a.Phases, phaseNames[p]).CPU += cpu
		}
	}
	wire.PartOf(&a.Tasks, wire.TaskCompare).CPU += m.compared
}
