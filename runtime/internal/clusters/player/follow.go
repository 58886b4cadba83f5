//go:build go1.27

package player

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file keeps a saved scenario meaningful when the servers start, restart or answer at another pace than in the
// recorded run, the run from which it was saved. For example, a scenario has "ready 2s" and kills a server at 3s. If
// the cluster now takes 5s to become ready, the kill moves to 6s. Windows, the periods in which a fault waits for its
// moment to strike, move likewise.
//
// The recorded run itself had no records to follow, and its replay must repeat it exactly. So nothing here makes a
// system call or allocates until the run departs from a record, which sets Status.Departed.

// following is how far a run has moved the times of its scenario.
type following struct {
	late   time.Duration // the total delay of the steps so far, in addition to [Harness.startShift]
	gaveUp bool          // a wait was in vain, so later steps do not wait

	prolonged time.Duration // what prolongWindows has added
}

const (
	// A step waits for longPatience at most, or for shortPatience if a fault lasts that only a later step ends.
	longPatience  = 2 * time.Minute
	shortPatience = 5 * time.Second

	// followPause is the interval for polling a condition of which the harness is not notified.
	followPause = 5 * time.Millisecond
)

// startShift returns how much later than recorded the cluster was ready. It is negative after a faster start, and 0
// while either time is unknown.
func (h *Harness) startShift() time.Duration {
	if h.script.Ready == 0 || !h.hasStarted() {
		return 0
	}
	return h.ready() - h.script.Ready
}

// countsFromReady reports whether a time of the scenario came after the start in the recorded run.
func (h *Harness) countsFromReady(at time.Duration) bool {
	return h.script.Ready != 0 && at >= h.script.Ready
}

// timeInRun converts a time of the scenario to a time of this run, by the delays that are known so far.
func (h *Harness) timeInRun(at time.Duration) time.Duration {
	if h.countsFromReady(at) {
		at += h.startShift()
	}
	return at + h.late
}

// followStart adjusts the waiting step, the clients and the windows once the cluster is found to be ready.
func (h *Harness) followStart() {
	shift := h.startShift()
	if shift == 0 {
		return
	}
	h.block.Status.Departed = true
	stepAwaitsTime := h.waiting != nil && h.waiting.Cue != compiled.Triggered
	if shift < 0 && stepAwaitsTime {
		giveCue() // wake the waiting step, which may be due already
	}
	if shift > firstIdlePause { // the clients have backed off meanwhile, so let them make requests again
		h.givePermits(permitsAfterFault)
	}
	if shift > 0 && !h.block.Status.Healed {
		h.prolongWindows(shift)
	}
}

// prolongWindows makes the open windows end later than written, by total. It applies to the windows that have opened
// while the cluster was starting, and that outlasted the start in the recorded run.
func (h *Harness) prolongWindows(total time.Duration) {
	by := total - h.prolonged
	h.prolonged = total
	for i := range h.faults {
		f := &h.faults[i]
		shared := &h.shared.Faults[i] // the simulator's copy, whose end changes when the fault strikes
		hasStruck := shared.Until != int64(f.Until)
		if f.Window && !hasStruck && h.countsFromReady(f.Until) {
			f.Until += by
			shared.Until = int64(f.Until)
			h.script.Steps[shared.Step].Closes = f.Until
			must(publish(soonest()))
		}
	}
}

// dueTime returns the time of a step without a trigger, by the delays that are known so far. The previous step has
// acted at the time previous. The second result reports whether the time depends on when the cluster is ready.
func (h *Harness) dueTime(s *compiled.Step, previous time.Duration) (at time.Duration, dependsOnReady bool) {
	if !s.Relative {
		return h.timeInRun(s.At), h.countsFromReady(s.At)
	}
	at = previous + s.At
	// A relative time moves with the previous step. It needs a shift of its own only if the cluster became ready between
	// the two steps.
	earlierReady := h.script.Ready + min(h.startShift(), 0) // of the recorded run and this run
	if previous < earlierReady && h.countsFromReady(at) {
		return at + h.startShift(), true
	}
	return at, false
}

// awaitTime is called after the harness has waited until a step was due. If a slower start has moved the step
// meanwhile, it waits longer. It returns the final time of the step.
func (h *Harness) awaitTime(s *compiled.Step, previous, due time.Duration) time.Duration {
	if !h.hasStarted() {
		h.tooEarly = due
	}
	if _, dependsOnReady := h.dueTime(s, previous); dependsOnReady {
		h.awaitStart()
	}
	at, _ := h.dueTime(s, previous)
	if h.block.Status.Departed {
		sleepUntil(at - lead)
	}
	if at > due { // the harness may have noticed the start too late for this step
		h.late += max(soonest()-at, 0)
	}
	written := s.At
	if s.Relative {
		written += previous
	}
	h.block.Status.Moved[s.Number] = at - written
	return at
}

// awaitStart waits until the cluster is ready. Windows stay open meanwhile.
func (h *Harness) awaitStart() {
	if h.hasStarted() || h.gaveUp {
		return
	}
	h.prolongWindows(longPatience)
	h.awaitRecorded(func() bool { return h.hasStarted() })
	h.prolongWindows(h.startShift())
}

// awaitRecorded waits for a condition that held in the recorded run, and reports whether it holds before the timeout.
func (h *Harness) awaitRecorded(holds func() bool) bool {
	if holds() || h.gaveUp {
		return holds()
	}
	h.block.Status.Departed = true
	patience := longPatience
	isOpenEnded := func(f compiled.Injection) bool { return f.Kind != abi.Reseed && f.Until >= compiled.Open }
	if slices.ContainsFunc(h.faults, isOpenEnded) {
		patience = shortPatience
	}
	for deadline := Now() + patience; !holds() && Now() < deadline; {
		h.block.Status.Progress++
		h.awaitChange(Now() + followPause)
	}
	h.gaveUp = !holds()
	return !h.gaveUp
}

// catchUp delays a step until the cluster is as the step found it in the recorded run, and returns the step's new time.
// The step acts on the given machines.
func (h *Harness) catchUp(s *compiled.Step, on spec.Set, due time.Duration) time.Duration {
	atTrigger := s.Cue == compiled.Triggered && s.Delay == 0
	if atTrigger || h.gaveUp {
		return due
	}
	hadStarted := h.hasStarted()
	at := due
	// wait delays the step until a condition holds. In the recorded run, the condition may have held as early as since,
	// which gave the cluster the time due-since to settle. So the step waits that much longer.
	wait := func(since time.Duration, holds func() bool) {
		if !holds() && h.awaitRecorded(holds) {
			h.givePermits(permitsAfterFault)
			at = soonest() + max(due-since, 0)
			sleepUntil(at - lead)
		}
	}
	missing := s.Achieved &^ h.situation(on, due)
	if missing&scenario.WasReady != 0 {
		wait(h.latestStart(), func() bool { return h.situation(on, max(due, soonest()))&scenario.WasReady != 0 })
	}
	if s.Achieved&scenario.FollowedWork != 0 {
		wait(h.latestStart(), func() bool { return h.worked })
	}
	if isFault(s) { // it must not interrupt a call that has to succeed
		wait(h.acted, func() bool { return !slices.ContainsFunc(h.running, (*request).succeededWhenRecorded) })
	}
	if hadStarted { // otherwise the delay is already a part of h.startShift()
		h.late += at - due
	}
	h.block.Status.Moved[s.Number] += at - due
	return at
}

// succeededWhenRecorded reports whether a call succeeded in the recorded run, and so returned before the next fault.
func (c *request) succeededWhenRecorded() bool { return c.step.Achieved&scenario.Succeeded != 0 }

// latestStart returns when the cluster was first ready, or when a server has started since.
func (h *Harness) latestStart() time.Duration {
	latest := h.ready()
	for m := 1; m < len(h.names); m++ {
		latest = max(latest, h.lives[m].began)
	}
	return latest
}

// extendDeadline returns until when a step waits for its trigger or its machines, given its usual deadline. The time
// that a slower start or restart takes does not count.
func (h *Harness) extendDeadline(s *compiled.Step, usual time.Duration) time.Duration {
	deadline := usual
	if h.countsFromReady(usual) && !h.hasStarted() {
		deadline = Now() + time.Second // the cluster is still starting; the caller asks again at that time
	} else if h.startShift() > 0 {
		deadline = h.ready() + h.script.Timeout
	}
	actedWhenRecorded := s.Achieved != 0 // so the step is not meant to time out
	for m := 1; m < len(h.names) && actedWhenRecorded; m++ {
		if h.isStarting(m) {
			deadline = max(deadline, Now()+time.Second)
		}
		deadline = max(deadline, h.readySince(m)+h.script.Timeout)
	}
	if deadline <= usual {
		return usual
	}
	deadline = min(deadline, usual+longPatience)
	status := &h.block.Status
	status.Departed = true
	status.Extended = max(status.Extended, deadline-usual)
	status.Progress++
	return deadline
}

// delayEnd delays the end of the phase of faults, so that the phase lasts as long after the cluster's start as in the
// recorded run. It is called at the written end.
func (h *Harness) delayEnd() {
	isStartLate := h.countsFromReady(h.end) && !h.hasStarted()
	if !isStartLate && !h.block.Status.Departed {
		return
	}
	h.watchdog.Stop()
	if isStartLate {
		h.awaitStart()
	}
	h.end = max(h.end, soonest(), h.timeInRun(h.script.Until))
	for _, f := range h.faults {
		if f.Window {
			h.end = max(h.end, f.Until)
		}
	}
	h.block.Status.FaultsEnd = h.end
	h.block.Status.Moved[h.script.Length] = max(h.timeInRun(h.script.Until)-h.script.Until, 0)
	h.watchdog.Reset(h.untilStuck())
	sleepUntil(h.end - lead)
}
