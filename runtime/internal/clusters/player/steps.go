//go:build go1.27

package player

import (
	"os"
	"runtime"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The stepper takes the steps of the script, and injects their faults.
type stepper struct {
	*runContext
	following   *following
	machines    *machines
	meter       *meter
	obligations *obligations
	outages     *outages
	plan        *plan
	readiness   *readiness
	recovery    *recovery
	requests    *requests
	suspicions  *suspicions
	triggers    *triggers
	views       *views
}

// lead is how long before its time a fault is injected. The clock of a machine may be ahead
// of that of the harness by the minimum latency, and nothing may happen in its past.
const lead = abi.MinLatency*time.Nanosecond + 20*time.Microsecond

// soonest is the first instant at which the harness can still make something happen.
func soonest() time.Duration { return Now() + lead }

// play takes the steps in order, until one waits in vain. It returns when the faults are over.
func (st *stepper) play() (end time.Duration) {
	last := time.Duration(0)                // when the step before acted
	for i := 0; i < st.script.Length; i++ { // a pause may change the script
		s := &st.script.Steps[i]
		st.block.Await(i)
		at, came := st.cue(s, last)
		var from, to spec.Set
		if came {
			from, to, came = st.aim(s)
		}
		if !came {
			break
		}
		at = st.following.catchUp(s, from, at)
		st.readiness.noteEffects(s, from, at)
		if s.Cue >= compiled.RareWindow {
			s.Closes = st.following.timeInRun(s.Closes)
		}
		if st.meter.checkCostAtStep(i); s.Verb != scenario.Wait {
			st.meter.enter(control.Acting)
		}
		last = max(at, soonest())
		st.block.Status.Acted[i] = last
		st.outages.noteStep(s, last)
		st.reseed(s, last)
		st.markActed(s, last, from)
		why := st.idleness(s, last, from, to)
		if st.act(s, last, failing(s, from), to); why != control.Acts {
			st.block.Status.Idle++
			recordIdle(s, why, st.names.List(from), "")
		}
		if st.script.Watch.Census {
			st.countStep(s, last, from|to)
		}
		if s.Action().Has(fault.OnGoroutine) {
			st.triggers.resume(last, time.Duration(s.Amount))
		}
		st.triggers.resume(last, 0)
		if s.Verb == scenario.View {
			st.views.viewAtStep()
			last = soonest()
		}
		if over := s.End(last); s.Cue < compiled.RareWindow && over < compiled.Open {
			end = max(end, over)
		}
		end = max(end, last, s.Closes)
	}
	st.block.Await(st.script.Length)
	return max(end, st.script.Until, st.openUntil())
}

// openUntil returns until when the steps' faults without a duration last at least, if no step has
// ended them. The last one would otherwise be healed as it begins.
func (st *stepper) openUntil() (end time.Duration) {
	for i, f := range st.plan.faults {
		if f.Until == compiled.Open && st.shared.Faults[i].Step >= 0 {
			end = max(end, f.At+scope.LeastTime)
		}
	}
	return end
}

// cue waits until it is time to inject a step's fault, and returns the time of the fault.
//
// It makes the same calls for a trigger and for an instant, so that an open step is the same as
// the one that it turns out to be.
func (st *stepper) cue(s *compiled.Step, last time.Duration) (at time.Duration, came bool) {
	if st.block.Experiment.Moves(s.Number) {
		return st.cueAtPoint(s)
	}
	at, _ = st.following.dueTime(s, last)
	deadline := at - lead
	if s.Cue == compiled.Triggered && !s.Open {
		deadline = st.outages.stepDeadline()
	}
	came = st.triggers.awaitTrigger(s, deadline)
	if !came && s.Cue == compiled.Triggered && !s.Open {
		record(abi.Record{Kind: abi.RecordMissed, Step: int32(s.Number), Count: uint32(st.triggers.visits)}, "", "")
		return 0, false
	}
	if s.Cue != compiled.Triggered && !s.Open {
		at = st.following.awaitTime(s, last, at)
	}
	st.pause(s, at, came)
	if !came {
		return at, true
	}
	record(abi.Record{Kind: abi.RecordTriggered, Step: int32(s.Number), Count: uint32(st.triggers.site)}, "", st.names[st.triggers.it])
	if at = soonest(); s.Delay == 0 {
		return at, true // with the machine still at the trigger
	}
	st.triggers.resume(at, 0)
	at += s.Delay
	sleepUntil(at - lead)
	return at, true
}

// pause lets the executor change the rest of the script, if the step asks for that. The cluster
// pauses between two turns, so the harness yields at every step.
func (st *stepper) pause(s *compiled.Step, due time.Duration, triggered bool) {
	status := &st.block.Status
	at := Now()
	status.State, status.Triggered, status.It = scope.State{Now: due}, triggered, st.triggers.it
	status.Waits = st.triggers.stopped != 0 || st.triggers.waiter != nil
	if triggered {
		status.Now, status.Clients = at+lead, st.triggers.it == 0
	}
	for m := 1; m < len(st.names); m++ {
		if !st.machines.lives[m].up || len(st.plan.on(m, at, at+lead)) > 0 {
			status.Down |= 1 << uint(m-1)
		}
		if !st.machines.lives[m].up || st.plan.crashes(m, st.machines.lives[m].began, at+lead) {
			status.Off |= 1 << uint(m-1)
		}
		status.Lost = status.Lost || st.plan.downUntil(m, at+lead) >= compiled.Open
		status.Versions[m-1] = st.machines.lives[m].version
	}
	if s.Pause {
		status.AtStep, st.head.Pause = true, abi.PauseAsked
	}
	runtime.Gosched()
	if st.script.EndsAtPause {
		os.Exit(0)
	}
}

// aim chooses the machines of a step. If no machine holds a state that it names, it waits.
func (st *stepper) aim(s *compiled.Step) (from, to spec.Set, ok bool) {
	if s.Cue == compiled.RareWindow || s.Cue == compiled.AimedWindow {
		return s.On.Machines, 0, true
	}
	if st.block.Experiment.Moves(s.Number) {
		return st.movedTarget(s), 0, true
	}
	usual := st.outages.stepDeadline()
	for deadline := usual; ; st.awaitChange(deadline) {
		from = st.triggers.choose(s.Target, spec.Only(st.triggers.it), s.Seed)
		to = st.triggers.choose(s.Other, from, s.Seed)
		if (from != 0 || s.Target.Kind != scenario.Holder) && (to != 0 || s.Other.Kind != scenario.Holder) {
			return from, to, true
		}
		st.triggers.resume(soonest(), 0)
		now := Now()
		if now >= deadline {
			deadline = st.following.extendDeadline(s, usual)
		}
		if now >= deadline {
			record(abi.Record{Kind: abi.RecordVacant, Step: int32(s.Number)}, "", "")
			return 0, 0, false
		}
	}
}

// failing returns the machines that a step's action applies to. Of the clients' machine, which may
// be "it", only the links fail, and the goroutines of libraries are delayed.
func failing(s *compiled.Step, from spec.Set) spec.Set {
	if s.Other.Kind != scenario.None || s.Action().Has(fault.OnGoroutine) {
		return from
	}
	return from &^ spec.Clients
}

// act takes the action of a step. It records the machines, and the executor puts that into words.
func (st *stepper) act(s *compiled.Step, at time.Duration, from, to spec.Set) {
	for _, f := range s.Faults(at, from, to) {
		st.inject(s, f)
	}
	if effect := effects[s.Verb]; effect != nil {
		effect(st, s, at, from)
	}
	must(publish(at))
	st.obligations.watchFaults()
	st.suspicions.awaitFaults()
	st.views.noteAfterView(s, from)
	if s.Verb == scenario.Wait {
		return
	}
	if s.Number >= 0 {
		record(abi.Record{Kind: abi.RecordInjected, Step: int32(s.Number), At: int64(at)}, "", st.names.List(from)+control.LinkMark+st.names.List(to))
	}
	time.AfterFunc(at-Now(), func() { st.recovery.check(st.Always) })
}

// An effect is what the harness does for an action, beside injecting its faults.
type effect func(st *stepper, s *compiled.Step, at time.Duration, on spec.Set)

var effects = map[scenario.Verb]effect{
	scenario.Wipe:    beforeStart((*machines).wipe),
	scenario.Corrupt: beforeStart((*machines).corrupt),
	scenario.Upgrade: func(st *stepper, s *compiled.Step, _ time.Duration, on spec.Set) {
		for _, m := range on.Numbers() {
			st.machines.lives[m].version = st.Machines[m-1].Version(s.Text())
		}
	},
	scenario.Start: func(st *stepper, _ *compiled.Step, at time.Duration, on spec.Set) { st.machines.release(on, at) },
	scenario.Join: func(st *stepper, s *compiled.Step, at time.Duration, on spec.Set) {
		st.machines.admit(on, at+max(s.Lasts, 0))
	},
	scenario.Heal: func(st *stepper, _ *compiled.Step, at time.Duration, _ spec.Set) {
		st.noteHealedAtOnce(at)
		st.shorten(at, healable)
	},
	scenario.Do: func(st *stepper, s *compiled.Step, at time.Duration, on spec.Set) { st.requests.do(s, at, on) },
}

// healable reports whether heal ends a fault. Machines that are down stay so.
func healable(f *compiled.Injection) bool { return !f.HoldsDown() }

// beforeStart is the effect of doing something to a disk while its machine is down.
func beforeStart(do func(*machines, int, *compiled.Step) error) effect {
	return func(st *stepper, s *compiled.Step, _ time.Duration, on spec.Set) {
		for _, m := range on.Numbers() {
			st.machines.lives[m].pending = append(st.machines.lives[m].pending, func() error { return do(st.machines, m, s) })
		}
	}
}

// inject adds a fault. The machines learn of it from publish.
func (st *stepper) inject(s *compiled.Step, f compiled.Injection) {
	if len(st.plan.faults) == abi.MaxFaults {
		giveUp("more than %d faults in one run (inject fewer from the harness)", abi.MaxFaults)
	}
	st.shared.Faults[len(st.plan.faults)] = abi.Fault{
		Kind: f.Kind, From: uint64(f.From), To: uint64(f.To), At: int64(f.At), Until: int64(f.Until), Arg: f.Arg, Step: int64(s.Number),
	}
	if st.block.Experiment.Narrows(s.Number) && f.Kind != abi.Reseed {
		st.shared.Faults[len(st.plan.faults)].To |= abi.Selective
	}
	st.plan.faults = append(st.plan.faults, f)
	st.shared.Planned = uint64(len(st.plan.faults))
}

// shorten ends some of the faults that would last beyond an instant. The machines learn of
// it from publish.
func (st *stepper) shorten(at time.Duration, which func(*compiled.Injection) bool) {
	for i := range st.plan.faults {
		if f := &st.plan.faults[i]; f.Until > at && which(f) {
			f.Until = at
			st.shared.Faults[i].Until = min(st.shared.Faults[i].Until, int64(at)) // a window closes at its injection
		}
	}
}

// healAll ends the faults that have no duration, and lets machines start that wait for that.
func (st *stepper) healAll() {
	at := soonest()
	st.shorten(at, func(f *compiled.Injection) bool { return f.Until == compiled.Open })
	st.machines.admit(st.names.Servers(), at)
	must(publish(at))
	st.suspicions.awaitFaults()
}

// countStep records that a step acts at some time, and what its machines have done last.
func (st *stepper) countStep(s *compiled.Step, at time.Duration, on spec.Set) {
	record(abi.Record{Kind: abi.RecordActed, Step: int32(s.Number), At: int64(at)}, "", "")
	for m := range st.names {
		if on.Has(m) && s.Cue < compiled.RareWindow {
			st.recordLatest(m, s.Number)
		}
	}
	if c := &st.block.Census; st.script.Length <= wire.CensusSteps || c.Epoch == 0 && s.Verb != scenario.Wait {
		c.Epoch = s.Number + 1
		record(abi.Record{Kind: control.RecordEpoch, Step: int32(c.Epoch)}, "", "")
	}
}
