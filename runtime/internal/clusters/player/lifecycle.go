//go:build go1.27

package player

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A life is where a machine is between its starts and ends.
type life struct {
	up      bool
	began   time.Duration // when it started last
	ended   time.Duration // when it ended last
	back    time.Duration // when it starts again, unless a fault holds it
	version int
	program abi.Program     // on the heap: the simulator keeps its address
	pending []func() error  // before it does
	starts  []time.Duration // all so far
	leaves  bool            // it may have been removed from its cluster
	hasQuit bool            // its latest process to end has done so by itself, for a tolerated reason

	lostPower bool          // at the end of its latest process
	booted    time.Duration // when it last got power

	provided int      // how many of the cluster's files it has had
	awaited  []string // what it has yet to print to be ready

	announced time.Duration // when its process had printed all that, or 0
	wasReady  bool          // in an earlier process

	forbidden map[string]int // how many lines of its process have had each such text
}

// bootAll starts the machines, but for those that join later.
func (h *Harness) bootAll() {
	var joining spec.Set
	for i := range h.script.Steps[:h.script.Length] {
		if s := &h.script.Steps[i]; s.Action().Has(fault.AtStart) {
			joining |= s.Target.Machines
		}
	}
	for _, m := range h.names.Servers().Numbers() {
		if joining.Has(m) {
			h.lives[m].back = compiled.Open
			go h.restart(m)
		} else {
			h.boot(m)
		}
	}
}

func (h *Harness) boot(m int) {
	l, machine := &h.lives[m], &h.Machines[m-1]
	l.program = machine.Program
	if l.version > 0 {
		l.program.File = spec.ProgramFile(machine.Versions[l.version])
	}
	if len(l.starts) > 0 {
		h.prepareRestart(m)
	}
	h.writeFiles(m)
	if len(l.starts) > 0 || l.back > 0 { // the first machines start together
		h.ready()
	}
	l.announced = 0
	h.block.Credit.Listened[m] = 0
	l.up, l.began, l.awaited, l.forbidden = true, Now(), machine.Readiness, nil
	l.starts = append(l.starts, l.began)
	reportEvent(probe.Passage{Place: probe.PlaceStart}, spec.Only(m))
	must(boot(m, &l.program))
}

// restart starts a machine that is down, when its time has come.
func (h *Harness) restart(m int) {
	l := &h.lives[m]
	for {
		due := max(l.back, h.held(m, Now()))
		if due <= Now() {
			break
		}
		h.awaitChange(due)
	}
	for _, chore := range l.pending {
		must(chore())
	}
	l.pending = nil
	h.noteIdleDisk(m)
	record(abi.Record{Kind: abi.RecordLifecycle, Count: control.MachineUp}, h.names[m], "start "+h.names[m])
	h.boot(m)
	h.givePermits(permitsAfterFault)
	h.notify()
}

// admit lets machines start at some time, if they are still waiting to join.
func (h *Harness) admit(machines spec.Set, at time.Duration) {
	for _, m := range machines.Numbers() {
		if l := &h.lives[m]; l.back == compiled.Open {
			l.back = at
		}
	}
	h.notify()
}

// release lets machines start at some time, whatever keeps them down.
func (h *Harness) release(machines spec.Set, at time.Duration) {
	for i := range h.faults {
		if f := &h.faults[i]; f.From&machines != 0 && f.Until > at && f.HoldsDown() {
			f.Until, f.Lasts = at, 0
		}
	}
	for _, m := range machines.Numbers() {
		h.lives[m].back = min(h.lives[m].back, at)
	}
	h.notify()
}

// ended starts a machine again, if it may have ended. The cause is a word and the exit code.
func (h *Harness) ended(m int, at time.Duration, cause string) {
	l, how := &h.lives[m], strings.SplitN(cause, " ", 2)[0]
	own := h.plan.since(l.began)
	h.ready()
	l.wasReady = l.wasReady || h.readySince(m) != 0
	l.up, l.ended, l.back, l.lostPower = false, at, own.back(m, at), how == "power"
	l.hasQuit = false
	h.forget(m)
	h.countEnd(m)
	h.meterEnd()
	h.reporter.machines[m], history.states[m] = visitLog{}, nil
	if cause == "exit 1" && control.OwnDir().Failed() { // by Violated
		os.Exit(1)
	}
	switch {
	case h.block.Status.Violator.Has(m):
		// This is never tolerated. A known violation would not have ended the process.
		h.recordOf(m, " has ended: it violates an annotation")
		end(run.Failure{Check: control.AnnotationCheck, Text: "not on " + h.names[m], Facts: &wire.Facts{Machine: h.names[m]}})
	case how == "kill" || how == "power":
		h.noteDeadline(m, l.began, at)
		h.recordOf(m, " is down")
	case how == "exit" && own.had(m, at, at, fault.Graceful):
		h.recordOf(m, " is down: "+cause)
	default:
		if how == "panic" { // whose exit code says nothing
			h.recordOf(m, " has ended: panic")
		} else {
			h.recordOf(m, " has ended: "+cause)
		}
		if reason := h.reasonToEnd(m, how, at); reason != "" {
			h.Tolerate(reason)
			l.hasQuit = true
		} else {
			h.failEnd(m, how, cause)
			h.recoverFromKnownEnd(m)
		}
		if how == "panic" {
			h.checkCrash(m)
		}
		l.back += time.Second
	}
	h.notify()
	go h.restart(m)
}

// startsCheck fails for a server that is allowed to exit, and does so at every start.
const startsCheck = "every server starts again"

// checkStarts is the last check, so that a run without such a server is the same as if there were none.
func (h *Harness) checkStarts() {
	if h.keepsQuitting() != nil {
		h.extendRecovery(h.recovery())
		h.await(spec.Check{Name: startsCheck, Holds: h.keepsQuitting})
	}
}

// keepsQuitting returns an error for a server that has not stayed up since it has last ended by itself. A machine that
// has never been ready may be a job, which is meant to end.
func (h *Harness) keepsQuitting() error {
	const staysUp = 5 * time.Second
	for _, m := range h.names.Servers().Numbers() {
		if l := &h.lives[m]; l.hasQuit && l.wasReady && !l.leaves && (!l.up || Now()-l.began < staysUp) {
			return fmt.Errorf("%s does not stay up for %v, in %d starts%s", h.names[m], staysUp, len(l.starts), h.lastMessage(m).Quote(h.names[m]))
		}
	}
	return nil
}

// failEnd reports a process that has ended by itself.
func (h *Harness) failEnd(m int, how, cause string) {
	name, awaited := h.names[m], h.lives[m].awaited
	facts, text := wire.Facts{Machine: name, Exited: how == "exit", Panicked: how == "panic"}, name+": "+cause
	if len(awaited) > 0 {
		facts.Awaited = awaited[0]
	} else {
		facts.Ready = len(h.Machines[m-1].Readiness) > 0
	}
	var last logline.Message
	if facts.Exited {
		last = h.lastMessage(m)
	} else if facts.Panicked { // its report speaks for itself
		facts.Lead = text
	}
	Fail(h.Spec, control.ExitCheck, last.Key(h.names), text+whyExit(cause)+last.Quote(name), facts)
}

// reasonToEnd says why a process may end by itself at some time, or returns "".
func (h *Harness) reasonToEnd(m int, how string, at time.Duration) string {
	switch l := &h.lives[m]; {
	case *h.MayExit:
		return "an exit or a panic, by MayExit"
	case how == "exit" && h.Exiting.Has(m):
		return "an exit, by MayExitOn"
	case how == "exit" && h.ExitingEarly.Has(m) && len(l.awaited) > 0:
		return "an exit before a machine was ready, by MayExitAtStart"
	case how == "exit" && l.leaves:
		return "the exit of a server that may leave"
	case h.had(m, h.diskMattersSince(m, at), at, fault.OnDisk):
		return "an exit or a panic after a disk fault"
	}
	return ""
}

// diskMattersSince returns from when on a disk fault explains that a process ends at some time. One that has
// failed none of its calls can only have been a slow or full disk that the process has just noticed.
func (h *Harness) diskMattersSince(m int, at time.Duration) time.Duration {
	began := h.lives[m].began
	if time.Duration(h.block.Credit.DiskFailed[m]) > began {
		return began
	}
	return max(began, at-spec.Patience)
}

// noteDeadline records if a process that ran between two instants has reached the deadline of a SIGTERM,
// and whether a pause has shortened the cluster's Grace.
func (h *Harness) noteDeadline(m int, began, ended time.Duration) {
	for _, stop := range h.faults {
		within := time.Duration(stop.Arg)
		if !stop.From.Has(m) || !stop.Has(fault.Graceful) || stop.At < began || ended < stop.At+within {
			continue
		}
		lifecycle(h.names[m] + " is killed " + within.String() + " after SIGTERM")
		for _, f := range h.on(m, stop.At, ended) {
			if f.Kind == abi.Pause && h.Grace > 0 && !h.Scope().MayKill(m-1) {
				h.block.Status.Hurried = true
			}
		}
	}
}

// MayLeave lets a machine exit, and not get ready, from now on.
func (h *Harness) MayLeave(m int) { h.lives[m].leaves = true }

// whyExit says what has probably happened when a server ends as if all were well.
func whyExit(cause string) string {
	if cause != "exit 0" {
		return ""
	}
	return " (its main has returned: make it log the error of what should go on, as log.Fatal does)"
}

// lost returns the machines that stay down until the checks of WithoutOne have been made.
func (h *Harness) lost() (machines spec.Set) {
	for _, m := range h.names.Servers().Numbers() {
		if h.held(m, Now()) == compiled.Forever {
			machines |= spec.Only(m)
		}
	}
	return machines
}

func lifecycle(text string) { record(abi.Record{Kind: abi.RecordLifecycle}, "", text) }

// recordOf records the name of a machine and how it has ended, for that machine's lane.
func (h *Harness) recordOf(m int, what string) {
	record(abi.Record{Kind: abi.RecordLifecycle, Count: control.MachineDown}, h.names[m], h.names[m]+what)
}
