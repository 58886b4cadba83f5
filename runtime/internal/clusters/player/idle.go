//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A step acts, or says that it did not. The harness records only the reason, which takes no
// simulated time, and the executor puts it into words.

// idleness returns why a step that is about to act on some machines will change nothing. Of a
// window, a corruption and a disk fault that shows only later.
func (st *stepper) idleness(s *compiled.Step, at time.Duration, from, to spec.Set) control.Idleness {
	action := s.Action()
	switch {
	case s.Amount == 0 && action.By != "":
		return control.NoAmount
	case s.Cue >= compiled.RareWindow || s.Verb == scenario.Wait || s.Verb == scenario.View:
		return control.Acts
	case s.Verb == scenario.Heal:
		return st.idleHeal(at)
	case s.Other.Kind != scenario.None && !linked(from, to):
		return control.NoLink
	case from != failing(s, from):
		return control.OnClients
	case from == spec.Clients && action.Has(fault.OnGoroutine) && st.triggers.waiter == nil:
		return control.OwnCode
	case from != spec.Clients && action.Has(fault.OnGoroutine) && s.Cue == compiled.Triggered && s.Delay == 0 && st.triggers.stopped == 0:
		return control.GoneOn
	case from == 0:
		return control.NoMachine
	case s.Lasts == 0 && action.Kind != 0 && action.Lasts != "" && !action.Has(fault.Crashes):
		return control.NoDuration
	}
	why := control.Acts
	for _, m := range from.Numbers() {
		if why = st.idleOn(m, s, at); why == control.Acts {
			break
		}
	}
	return why
}

// linked reports whether a packet can go from one of some machines to another one.
func linked(from, to spec.Set) bool {
	return from != 0 && to != 0 && (from != to || from&(from-1) != 0)
}

func (st *stepper) idleHeal(at time.Duration) control.Idleness {
	for i := range st.plan.faults {
		if f := &st.plan.faults[i]; f.Until > at && healable(f) {
			return control.Acts
		}
	}
	return control.NoFault
}

// idleOn is idleness for one machine. Pauses, skews and connections end with the process, and a
// crash of a machine that is down can only keep it down longer.
func (st *stepper) idleOn(m int, s *compiled.Step, at time.Duration) control.Idleness {
	l := &st.machines.lives[m]
	back := max(l.back, st.plan.downUntil(m, at))
	switch action := s.Action(); {
	case s.Verb == scenario.Start || s.Verb == scenario.Join:
		if back <= at {
			return control.NotDown
		}
	case l.up || !action.Has(fault.OnProcess):
	case action.Has(fault.Crashes):
		if back >= s.End(at) {
			return control.NoProcess
		}
	case back > at:
		return control.NoProcess
	}
	return control.Acts
}

// noteIdleDisk records the faults of a machine's disk that came and went while it was down. It is
// called when the machine starts again.
func (st *stepper) noteIdleDisk(m int) {
	at := Now()
	st.noteIdle(control.NoProcess, func(f *compiled.Injection) bool {
		return f.Has(fault.OnDisk) && f.From == spec.Only(m) && st.machines.lives[m].ended <= f.At && f.Until <= at
	})
}

// noteHealedAtOnce records the faults that a heal ends before a packet could have met them.
func (st *stepper) noteHealedAtOnce(at time.Duration) {
	st.noteIdle(control.NoDuration, func(f *compiled.Injection) bool {
		return healable(f) && !f.Window && f.Until > at && at-f.At < abi.MinLatency
	})
}

// noteIdle records the steps of some faults, each once.
func (st *stepper) noteIdle(why control.Idleness, which func(*compiled.Injection) bool) {
	last := int64(-1) // the harness's own faults have no step
	for i := range st.plan.faults {
		if f, number := &st.plan.faults[i], st.shared.Faults[i].Step; number > last && which(f) {
			last = number
			st.block.Status.Idle++
			recordIdle(&st.script.Steps[number], why, st.names.List(f.From), "")
		}
	}
}

// recordIdle says that a step has had no effect on some machines. The text depends on the reason.
func recordIdle(s *compiled.Step, why control.Idleness, machines, text string) {
	record(abi.Record{Kind: abi.RecordIdle, Step: int32(s.Number), Count: uint32(why)}, machines, text)
}
