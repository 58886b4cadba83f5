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

	*runContext
	machines  *machines
	outages   *outages
	permits   *permits
	plan      *plan
	readiness *readiness
	recovery  *recovery
	requests  *requests
	triggers  *triggers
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
func (fl *following) startShift() time.Duration {
	if fl.script.Ready == 0 || !fl.readiness.hasStarted() {
		return 0
	}
	return fl.readiness.ready() - fl.script.Ready
}

// countsFromReady reports whether a time of the scenario came after the start in the recorded run.
func (fl *following) countsFromReady(at time.Duration) bool {
	return fl.script.Ready != 0 && at >= fl.script.Ready
}

// timeInRun converts a time of the scenario to a time of this run, by the delays that are known so far.
func (fl *following) timeInRun(at time.Duration) time.Duration {
	if fl.countsFromReady(at) {
		at += fl.startShift()
	}
	return at + fl.late
}

// followStart adjusts the waiting step, the clients and the windows once the cluster is found to be ready.
func (fl *following) followStart() {
	shift := fl.startShift()
	if shift == 0 {
		return
	}
	fl.block.Status.Departed = true
	stepAwaitsTime := fl.triggers.waiting != nil && fl.triggers.waiting.Cue != compiled.Triggered
	if shift < 0 && stepAwaitsTime {
		giveCue() // wake the waiting step, which may be due already
	}
	if shift > firstIdlePause { // the clients have backed off meanwhile, so let them make requests again
		fl.permits.givePermits(permitsAfterFault)
	}
	if shift > 0 && !fl.block.Status.Healed {
		fl.prolongWindows(shift)
	}
}

// prolongWindows makes the open windows end later than written, by total. It applies to the windows that have opened
// while the cluster was starting, and that outlasted the start in the recorded run.
func (fl *following) prolongWindows(total time.Duration) {
	by := total - fl.prolonged
	fl.prolonged = total
	for i := range fl.plan.faults {
		f := &fl.plan.faults[i]
		shared := &fl.shared.Faults[i] // the simulator's copy, whose end changes when the fault strikes
		hasStruck := shared.Until != int64(f.Until)
		if f.Window && !hasStruck && fl.countsFromReady(f.Until) {
			f.Until += by
			shared.Until = int64(f.Until)
			fl.script.Steps[shared.Step].Closes = f.Until
			must(publish(soonest()))
		}
	}
}

// dueTime returns the time of a step without a trigger, by the delays that are known so far. The previous step has
// acted at the time previous. The second result reports whether the time depends on when the cluster is ready.
func (fl *following) dueTime(s *compiled.Step, previous time.Duration) (at time.Duration, dependsOnReady bool) {
	if !s.Relative {
		return fl.timeInRun(s.At), fl.countsFromReady(s.At)
	}
	at = previous + s.At
	// A relative time moves with the previous step. It needs a shift of its own only if the cluster became ready between
	// the two steps.
	earlierReady := fl.script.Ready + min(fl.startShift(), 0) // of the recorded run and this run
	if previous < earlierReady && fl.countsFromReady(at) {
		return at + fl.startShift(), true
	}
	return at, false
}

// awaitTime is called after the harness has waited until a step was due. If a slower start has moved the step
// meanwhile, it waits longer. It returns the final time of the step.
func (fl *following) awaitTime(s *compiled.Step, previous, due time.Duration) time.Duration {
	if !fl.readiness.hasStarted() {
		fl.readiness.tooEarly = due
	}
	if _, dependsOnReady := fl.dueTime(s, previous); dependsOnReady {
		fl.awaitStart()
	}
	at, _ := fl.dueTime(s, previous)
	if fl.block.Status.Departed {
		sleepUntil(at - lead)
	}
	if at > due { // the harness may have noticed the start too late for this step
		fl.late += max(soonest()-at, 0)
	}
	written := s.At
	if s.Relative {
		written += previous
	}
	fl.block.Status.Moved[s.Number] = at - written
	return at
}

// awaitStart waits until the cluster is ready. Windows stay open meanwhile.
func (fl *following) awaitStart() {
	if fl.readiness.hasStarted() || fl.gaveUp {
		return
	}
	fl.prolongWindows(longPatience)
	fl.awaitRecorded(func() bool { return fl.readiness.hasStarted() })
	fl.prolongWindows(fl.startShift())
}

// awaitRecorded waits for a condition that held in the recorded run, and reports whether it holds before the timeout.
func (fl *following) awaitRecorded(holds func() bool) bool {
	if holds() || fl.gaveUp {
		return holds()
	}
	fl.block.Status.Departed = true
	patience := longPatience
	isOpenEnded := func(f compiled.Injection) bool { return f.Kind != abi.Reseed && f.Until >= compiled.Open }
	if slices.ContainsFunc(fl.plan.faults, isOpenEnded) {
		patience = shortPatience
	}
	for deadline := Now() + patience; !holds() && Now() < deadline; {
		fl.block.Status.Progress++
		fl.awaitChange(Now() + followPause)
	}
	fl.gaveUp = !holds()
	return !fl.gaveUp
}

// catchUp delays a step until the cluster is as the step found it in the recorded run, and returns the step's new time.
// The step acts on the given machines.
func (fl *following) catchUp(s *compiled.Step, on spec.Set, due time.Duration) time.Duration {
	atTrigger := s.Cue == compiled.Triggered && s.Delay == 0
	if atTrigger || fl.gaveUp {
		return due
	}
	hadStarted := fl.readiness.hasStarted()
	at := due
	// wait delays the step until a condition holds. In the recorded run, the condition may have held as early as since,
	// which gave the cluster the time due-since to settle. So the step waits that much longer.
	wait := func(since time.Duration, holds func() bool) {
		if !holds() && fl.awaitRecorded(holds) {
			fl.permits.givePermits(permitsAfterFault)
			at = soonest() + max(due-since, 0)
			sleepUntil(at - lead)
		}
	}
	missing := s.Achieved &^ fl.readiness.situation(on, due)
	if missing&scenario.WasReady != 0 {
		wait(fl.latestStart(), func() bool { return fl.readiness.situation(on, max(due, soonest()))&scenario.WasReady != 0 })
	}
	if s.Achieved&scenario.FollowedWork != 0 {
		wait(fl.latestStart(), func() bool { return fl.readiness.worked })
	}
	if isFault(s) { // it must not interrupt a call that has to succeed
		wait(fl.outages.acted, func() bool { return !slices.ContainsFunc(fl.requests.running, (*request).succeededWhenRecorded) })
	}
	if hadStarted { // otherwise the delay is already a part of h.startShift()
		fl.late += at - due
	}
	fl.block.Status.Moved[s.Number] += at - due
	return at
}

// succeededWhenRecorded reports whether a call succeeded in the recorded run, and so returned before the next fault.
func (c *request) succeededWhenRecorded() bool { return c.step.Achieved&scenario.Succeeded != 0 }

// latestStart returns when the cluster was first ready, or when a server has started since.
func (fl *following) latestStart() time.Duration {
	latest := fl.readiness.ready()
	for m := 1; m < len(fl.names); m++ {
		latest = max(latest, fl.machines.lives[m].began)
	}
	return latest
}

// extendDeadline returns until when a step waits for its trigger or its machines, given its usual deadline. The time
// that a slower start or restart takes does not count.
func (fl *following) extendDeadline(s *compiled.Step, usual time.Duration) time.Duration {
	deadline := usual
	if fl.countsFromReady(usual) && !fl.readiness.hasStarted() {
		deadline = Now() + time.Second // the cluster is still starting; the caller asks again at that time
	} else if fl.startShift() > 0 {
		deadline = fl.readiness.ready() + fl.script.Timeout
	}
	actedWhenRecorded := s.Achieved != 0 // so the step is not meant to time out
	for m := 1; m < len(fl.names) && actedWhenRecorded; m++ {
		if fl.readiness.isStarting(m) {
			deadline = max(deadline, Now()+time.Second)
		}
		deadline = max(deadline, fl.readiness.readySince(m)+fl.script.Timeout)
	}
	if deadline <= usual {
		return usual
	}
	deadline = min(deadline, usual+longPatience)
	status := &fl.block.Status
	status.Departed = true
	status.Extended = max(status.Extended, deadline-usual)
	status.Progress++
	return deadline
}

// delayEnd delays the end of the phase of faults, so that the phase lasts as long after the cluster's start as in the
// recorded run. It is called at the written end.
func (fl *following) delayEnd() {
	isStartLate := fl.countsFromReady(fl.recovery.end) && !fl.readiness.hasStarted()
	if !isStartLate && !fl.block.Status.Departed {
		return
	}
	fl.recovery.watchdog.Stop()
	if isStartLate {
		fl.awaitStart()
	}
	fl.recovery.end = max(fl.recovery.end, soonest(), fl.timeInRun(fl.script.Until))
	for _, f := range fl.plan.faults {
		if f.Window {
			fl.recovery.end = max(fl.recovery.end, f.Until)
		}
	}
	fl.block.Status.FaultsEnd = fl.recovery.end
	fl.block.Status.Moved[fl.script.Length] = max(fl.timeInRun(fl.script.Until)-fl.script.Until, 0)
	fl.recovery.watchdog.Reset(fl.recovery.untilStuck())
	sleepUntil(fl.recovery.end - lead)
}
