package cluster

import (
	"fmt"
	"os"
	"runtime"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// lead is how long before its time a fault is injected. The clock of a machine may be ahead
// of that of the harness by the minimum latency, and nothing may happen in its past.
const lead = abi.MinLatency*time.Nanosecond + 20*time.Microsecond

// soonest is the first instant at which the harness can still make something happen.
func soonest() time.Duration { return now() + lead }

// play takes the steps in order, until one waits in vain. It returns when the faults are over.
func (h *harness) play() (end time.Duration) {
	last := time.Duration(0)               // when the step before acted
	for i := 0; i < h.script.length; i++ { // a pause may change the script
		s := &h.script.steps[i]
		h.desk.status.step = i
		at, came := h.cue(s, last)
		var from, to set
		if came {
			from, to, came = h.aim(s)
		}
		if !came {
			break
		}
		last = later(at, soonest())
		h.desk.status.acted[i] = last
		h.inject(s, injection{kind: abi.Reseed, from: clients | h.names.servers(), at: last, until: last, arg: s.seed})
		why := h.idleness(s, last, from, to)
		if h.act(s, last, from, to); why != acts {
			recordIdle(s, why, h.names.list(from), "")
		}
		if h.script.watch.Census {
			record(abi.Record{Kind: abi.RecordActed, Step: int32(i), At: int64(last)}, "", "")
		}
		if s.move().Has(fault.OnGoroutine) {
			h.resume(last, time.Duration(s.amount))
		}
		h.resume(last, 0)
		if over := s.end(last); s.cue < rareWindow && over < open {
			end = later(end, over)
		}
		end = later(end, later(last, s.closes))
	}
	h.desk.status.step = h.script.length
	return later(end, later(h.script.until, h.openUntil()))
}

// openUntil returns until when the steps' faults without a duration last at least, if no step has
// ended them. The last one would otherwise be healed as it begins.
func (h *harness) openUntil() (end time.Duration) {
	for i, f := range h.faults {
		if f.until == open && h.shared.Faults[i].Step >= 0 {
			end = later(end, f.at+schedule.LeastTime)
		}
	}
	return end
}

// cue waits until it is time to inject a step's fault, and returns the time of the fault.
//
// It makes the same calls for a trigger and for an instant, so that an open step is the same as
// the one that it turns out to be.
func (h *harness) cue(s *step, last time.Duration) (at time.Duration, came bool) {
	if at = s.at; s.relative {
		at += last
	}
	deadline := at - lead
	if s.cue == triggered && !s.open {
		deadline = now() + h.script.timeout
	}
	came = h.awaitTrigger(s, deadline)
	if !came && s.cue == triggered && !s.open {
		record(abi.Record{Kind: abi.RecordMissed, Step: int32(s.number), Count: uint32(h.visits)}, "", "")
		return 0, false
	}
	h.pause(s, at, came)
	if !came {
		return at, true
	}
	record(abi.Record{Kind: abi.RecordTriggered, Step: int32(s.number)}, "", h.names[h.it])
	if at = soonest(); s.delay == 0 {
		return at, true // with the machine still at the trigger
	}
	h.resume(at, 0)
	at += s.delay
	sleepUntil(at - lead)
	return at, true
}

// pause lets the runner change the rest of the script, if the step asks for that. The cluster
// pauses between two turns, so the harness yields at every step.
func (h *harness) pause(s *step, due time.Duration, triggered bool) {
	status := &h.desk.status
	status.State, status.triggered, status.it = schedule.State{Now: due}, triggered, h.it
	for m, at := 1, now(); m < len(h.names); m++ {
		if !h.lives[m].up || len(h.on(m, at, at+lead)) > 0 {
			status.Down |= 1 << uint(m-1)
		}
		status.Lost = status.Lost || h.held(m, at+lead) == forever
		status.Versions[m-1] = h.lives[m].version
	}
	if s.pause {
		h.head.Pause = abi.PauseAsked
	}
	runtime.Gosched()
	if h.script.cut {
		os.Exit(0)
	}
}

// aim chooses the machines of a step. If nobody holds a state that it names, it waits.
func (h *harness) aim(s *step) (from, to set, ok bool) {
	if s.cue == rareWindow || s.cue == aimedWindow {
		return s.on.machines, 0, true
	}
	for deadline := now() + h.script.timeout; ; h.awaitChange(deadline) {
		from = h.choose(s.target, only(h.it), s.seed)
		to = h.choose(s.other, from, s.seed)
		if (from != 0 || s.target.kind != scenario.Holder) && (to != 0 || s.other.kind != scenario.Holder) {
			return from, to, true
		}
		h.resume(soonest(), 0)
		if now() >= deadline {
			record(abi.Record{Kind: abi.RecordVacant, Step: int32(s.number)}, "", "")
			return 0, 0, false
		}
	}
}

// choose returns the machines of a target. Peers are those of the given machines.
func (h *harness) choose(t target, of set, seed uint64) set {
	peers := h.names.servers() &^ of
	switch t.kind {
	case scenario.It:
		return only(h.it)
	case scenario.Peers:
		return peers
	case scenario.Peer:
		if all := peers.numbers(); len(all) > 0 {
			return only(all[seed%uint64(len(all))])
		}
	case scenario.All:
		return h.names.servers()
	case scenario.Holder:
		_, latest := h.holders(t.name, t.value)
		return latest
	}
	return t.machines
}

// act takes the action of a step. It records the machines, and the runner puts that into words.
func (h *harness) act(s *step, at time.Duration, from, to set) {
	for _, f := range s.faults(at, from, to) {
		h.inject(s, f)
	}
	if effect := effects[s.verb]; effect != nil {
		effect(h, s, at, from)
	}
	must(publish(at))
	if s.verb == scenario.Wait {
		return
	}
	if s.number >= 0 {
		record(abi.Record{Kind: abi.RecordInjected, Step: int32(s.number), At: int64(at)}, "", h.names.list(from)+linkMark+h.names.list(to))
	}
	time.AfterFunc(at-now(), func() { h.check(h.always) })
}

// An effect is what the harness does for a move, beside injecting its faults.
type effect func(h *harness, s *step, at time.Duration, on set)

var effects = map[scenario.Verb]effect{
	scenario.Wipe:    beforeStart((*harness).wipe),
	scenario.Corrupt: beforeStart((*harness).corrupt),
	scenario.Upgrade: func(h *harness, s *step, _ time.Duration, on set) {
		for _, m := range on.numbers() {
			h.lives[m].version = h.machines[m-1].version(s.text())
		}
	},
	scenario.Start: func(h *harness, _ *step, at time.Duration, on set) { h.release(on, at) },
	scenario.Join:  func(h *harness, s *step, at time.Duration, on set) { h.admit(on, at+later(s.lasts, 0)) },
	scenario.Heal: func(h *harness, _ *step, at time.Duration, _ set) {
		h.noteHealedAtOnce(at)
		h.shorten(at, healable)
	},
	scenario.Do: func(h *harness, s *step, at time.Duration, on set) {
		for _, name := range h.names.of(on) {
			name := name
			time.AfterFunc(at-now(), func() { h.operations[s.amount](name) })
		}
	},
}

// healable reports whether heal ends a fault. Machines that are down stay so.
func healable(f *injection) bool { return !f.holdsDown() }

// beforeStart is the effect of doing something to a disk while its machine is down.
func beforeStart(do func(*harness, int, *step) error) effect {
	return func(h *harness, s *step, _ time.Duration, on set) {
		for _, m := range on.numbers() {
			m := m
			h.lives[m].chores = append(h.lives[m].chores, func() error { return do(h, m, s) })
		}
	}
}

// inject adds a fault. The machines learn of it from publish.
func (h *harness) inject(s *step, f injection) {
	if len(h.faults) == abi.MaxFaults {
		end(harnessCheck, fmt.Sprintf("more than %d faults in one run (inject fewer from the harness)", abi.MaxFaults))
	}
	h.shared.Faults[len(h.faults)] = abi.Fault{
		Kind: f.kind, From: uint64(f.from), To: uint64(f.to), At: int64(f.at), Until: int64(f.until), Arg: f.arg, Step: int64(s.number),
	}
	h.faults = append(h.faults, f)
	h.shared.Planned = uint64(len(h.faults))
}

// shorten ends some of the faults that would last beyond an instant. The machines learn of
// it from publish.
func (h *harness) shorten(at time.Duration, which func(*injection) bool) {
	for i := range h.faults {
		if f := &h.faults[i]; f.until > at && which(f) {
			if f.until = at; h.shared.Faults[i].Until > int64(at) { // a window closes when it strikes
				h.shared.Faults[i].Until = int64(at)
			}
		}
	}
}

// healAll ends the faults that have no duration, and lets machines start that wait for that.
func (h *harness) healAll() {
	at := soonest()
	h.shorten(at, func(f *injection) bool { return f.until == open })
	h.admit(h.names.servers(), at)
	must(publish(at))
}
