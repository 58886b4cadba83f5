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
)

// lead is how long before its time a fault is injected. The clock of a machine may be ahead
// of that of the harness by the minimum latency, and nothing may happen in its past.
const lead = abi.MinLatency*time.Nanosecond + 20*time.Microsecond

// soonest is the first instant at which the harness can still make something happen.
func soonest() time.Duration { return Now() + lead }

// play takes the steps in order, until one waits in vain. It returns when the faults are over.
func (h *Harness) play() (end time.Duration) {
	last := time.Duration(0)               // when the step before acted
	for i := 0; i < h.script.Length; i++ { // a pause may change the script
		s := &h.script.Steps[i]
		h.block.Await(i)
		at, came := h.cue(s, last)
		var from, to spec.Set
		if came {
			from, to, came = h.aim(s)
		}
		if !came {
			break
		}
		at = h.catchUp(s, from, at)
		h.noteEffects(s, from, at)
		if s.Cue >= compiled.RareWindow {
			s.Closes = h.timeInRun(s.Closes)
		}
		if h.checkCostAtStep(i); s.Verb != scenario.Wait {
			h.enter(control.Acting)
		}
		last = max(at, soonest())
		h.block.Status.Acted[i] = last
		h.noteStep(s, last)
		h.reseed(s, last)
		h.markActed(s, last, from)
		why := h.idleness(s, last, from, to)
		if h.act(s, last, failing(s, from), to); why != control.Acts {
			h.block.Status.Idle++
			recordIdle(s, why, h.names.List(from), "")
		}
		if h.script.Watch.Census {
			h.countStep(s, last, from|to)
		}
		if s.Action().Has(fault.OnGoroutine) {
			h.resume(last, time.Duration(s.Amount))
		}
		h.resume(last, 0)
		if s.Verb == scenario.View {
			h.viewAtStep()
			last = soonest()
		}
		if over := s.End(last); s.Cue < compiled.RareWindow && over < compiled.Open {
			end = max(end, over)
		}
		end = max(end, last, s.Closes)
	}
	h.block.Await(h.script.Length)
	return max(end, h.script.Until, h.openUntil())
}

// openUntil returns until when the steps' faults without a duration last at least, if no step has
// ended them. The last one would otherwise be healed as it begins.
func (h *Harness) openUntil() (end time.Duration) {
	for i, f := range h.faults {
		if f.Until == compiled.Open && h.shared.Faults[i].Step >= 0 {
			end = max(end, f.At+scope.LeastTime)
		}
	}
	return end
}

// cue waits until it is time to inject a step's fault, and returns the time of the fault.
//
// It makes the same calls for a trigger and for an instant, so that an open step is the same as
// the one that it turns out to be.
func (h *Harness) cue(s *compiled.Step, last time.Duration) (at time.Duration, came bool) {
	if h.block.Experiment.Moves(s.Number) {
		return h.cueAtPoint(s)
	}
	at, _ = h.dueTime(s, last)
	deadline := at - lead
	if s.Cue == compiled.Triggered && !s.Open {
		deadline = h.stepDeadline()
	}
	came = h.awaitTrigger(s, deadline)
	if !came && s.Cue == compiled.Triggered && !s.Open {
		record(abi.Record{Kind: abi.RecordMissed, Step: int32(s.Number), Count: uint32(h.visits)}, "", "")
		return 0, false
	}
	if s.Cue != compiled.Triggered && !s.Open {
		at = h.awaitTime(s, last, at)
	}
	h.pause(s, at, came)
	if !came {
		return at, true
	}
	record(abi.Record{Kind: abi.RecordTriggered, Step: int32(s.Number), Count: uint32(h.site)}, "", h.names[h.it])
	if at = soonest(); s.Delay == 0 {
		return at, true // with the machine still at the trigger
	}
	h.resume(at, 0)
	at += s.Delay
	sleepUntil(at - lead)
	return at, true
}

// pause lets the executor change the rest of the script, if the step asks for that. The cluster
// pauses between two turns, so the harness yields at every step.
func (h *Harness) pause(s *compiled.Step, due time.Duration, triggered bool) {
	status := &h.block.Status
	at := Now()
	status.State, status.Triggered, status.It = scope.State{Now: due}, triggered, h.it
	status.Waits = h.stopped != 0 || h.waiter != nil
	if triggered {
		status.Now, status.Clients = at+lead, h.it == 0
	}
	for m := 1; m < len(h.names); m++ {
		if !h.lives[m].up || len(h.on(m, at, at+lead)) > 0 {
			status.Down |= 1 << uint(m-1)
		}
		if !h.lives[m].up || h.crashes(m, h.lives[m].began, at+lead) {
			status.Off |= 1 << uint(m-1)
		}
		status.Lost = status.Lost || h.held(m, at+lead) >= compiled.Open
		status.Versions[m-1] = h.lives[m].version
	}
	if s.Pause {
		status.AtStep, h.head.Pause = true, abi.PauseAsked
	}
	runtime.Gosched()
	if h.script.EndsAtPause {
		os.Exit(0)
	}
}

// aim chooses the machines of a step. If no machine holds a state that it names, it waits.
func (h *Harness) aim(s *compiled.Step) (from, to spec.Set, ok bool) {
	if s.Cue == compiled.RareWindow || s.Cue == compiled.AimedWindow {
		return s.On.Machines, 0, true
	}
	if h.block.Experiment.Moves(s.Number) {
		return h.movedTarget(s), 0, true
	}
	usual := h.stepDeadline()
	for deadline := usual; ; h.awaitChange(deadline) {
		from = h.choose(s.Target, spec.Only(h.it), s.Seed)
		to = h.choose(s.Other, from, s.Seed)
		if (from != 0 || s.Target.Kind != scenario.Holder) && (to != 0 || s.Other.Kind != scenario.Holder) {
			return from, to, true
		}
		h.resume(soonest(), 0)
		now := Now()
		if now >= deadline {
			deadline = h.extendDeadline(s, usual)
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

// choose returns the machines of a target. Peers are those of the given machines.
func (h *Harness) choose(t compiled.Target, of spec.Set, seed uint64) spec.Set {
	peers := h.names.Servers() &^ of
	switch t.Kind {
	case scenario.It:
		return spec.Only(h.it)
	case scenario.Peers:
		return peers
	case scenario.Peer:
		if all := peers.Numbers(); len(all) > 0 {
			return spec.Only(all[seed%uint64(len(all))])
		}
	case scenario.All:
		return h.names.Servers()
	case scenario.Holder:
		_, latest := h.holders(t.Name, t.Value)
		return latest
	}
	return t.Machines
}

// act takes the action of a step. It records the machines, and the executor puts that into words.
func (h *Harness) act(s *compiled.Step, at time.Duration, from, to spec.Set) {
	for _, f := range s.Faults(at, from, to) {
		h.inject(s, f)
	}
	if effect := effects[s.Verb]; effect != nil {
		effect(h, s, at, from)
	}
	must(publish(at))
	h.watchFaults()
	h.awaitFaults()
	h.noteAfterView(s, from)
	if s.Verb == scenario.Wait {
		return
	}
	if s.Number >= 0 {
		record(abi.Record{Kind: abi.RecordInjected, Step: int32(s.Number), At: int64(at)}, "", h.names.List(from)+control.LinkMark+h.names.List(to))
	}
	time.AfterFunc(at-Now(), func() { h.check(h.Always) })
}

// An effect is what the harness does for an action, beside injecting its faults.
type effect func(h *Harness, s *compiled.Step, at time.Duration, on spec.Set)

var effects = map[scenario.Verb]effect{
	scenario.Wipe:    beforeStart((*Harness).wipe),
	scenario.Corrupt: beforeStart((*Harness).corrupt),
	scenario.Upgrade: func(h *Harness, s *compiled.Step, _ time.Duration, on spec.Set) {
		for _, m := range on.Numbers() {
			h.lives[m].version = h.Machines[m-1].Version(s.Text())
		}
	},
	scenario.Start: func(h *Harness, _ *compiled.Step, at time.Duration, on spec.Set) { h.release(on, at) },
	scenario.Join:  func(h *Harness, s *compiled.Step, at time.Duration, on spec.Set) { h.admit(on, at+max(s.Lasts, 0)) },
	scenario.Heal: func(h *Harness, _ *compiled.Step, at time.Duration, _ spec.Set) {
		h.noteHealedAtOnce(at)
		h.shorten(at, healable)
	},
	scenario.Do: (*Harness).do,
}

// healable reports whether heal ends a fault. Machines that are down stay so.
func healable(f *compiled.Injection) bool { return !f.HoldsDown() }

// beforeStart is the effect of doing something to a disk while its machine is down.
func beforeStart(do func(*Harness, int, *compiled.Step) error) effect {
	return func(h *Harness, s *compiled.Step, _ time.Duration, on spec.Set) {
		for _, m := range on.Numbers() {
			h.lives[m].pending = append(h.lives[m].pending, func() error { return do(h, m, s) })
		}
	}
}

// inject adds a fault. The machines learn of it from publish.
func (h *Harness) inject(s *compiled.Step, f compiled.Injection) {
	if len(h.faults) == abi.MaxFaults {
		giveUp("more than %d faults in one run (inject fewer from the harness)", abi.MaxFaults)
	}
	h.shared.Faults[len(h.faults)] = abi.Fault{
		Kind: f.Kind, From: uint64(f.From), To: uint64(f.To), At: int64(f.At), Until: int64(f.Until), Arg: f.Arg, Step: int64(s.Number),
	}
	if h.block.Experiment.Narrows(s.Number) && f.Kind != abi.Reseed {
		h.shared.Faults[len(h.faults)].To |= abi.Selective
	}
	h.faults = append(h.faults, f)
	h.shared.Planned = uint64(len(h.faults))
}

// shorten ends some of the faults that would last beyond an instant. The machines learn of
// it from publish.
func (h *Harness) shorten(at time.Duration, which func(*compiled.Injection) bool) {
	for i := range h.faults {
		if f := &h.faults[i]; f.Until > at && which(f) {
			f.Until = at
			h.shared.Faults[i].Until = min(h.shared.Faults[i].Until, int64(at)) // a window closes at its injection
		}
	}
}

// healAll ends the faults that have no duration, and lets machines start that wait for that.
func (h *Harness) healAll() {
	at := soonest()
	h.shorten(at, func(f *compiled.Injection) bool { return f.Until == compiled.Open })
	h.admit(h.names.Servers(), at)
	must(publish(at))
	h.awaitFaults()
}
