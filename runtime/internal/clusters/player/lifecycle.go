//go:build go1.27

package player

import (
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

// machines starts the servers, and judges how their processes end. It also looks after their disks (disk.go, files.go,
// reboot.go), and reads their output (lines.go).
type machines struct {
	lives [1 + spec.MaxMachines]life

	*runContext
	health    *health
	meter     *meter
	outages   *outages
	permits   *permits
	plan      *plan
	readiness *readiness
	recovery  *recovery
	stepper   *stepper
	triggers  *triggers
}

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
func (ms *machines) bootAll() {
	var joining spec.Set
	for i := range ms.script.Steps[:ms.script.Length] {
		if s := &ms.script.Steps[i]; s.Action().Has(fault.AtStart) {
			joining |= s.Target.Machines
		}
	}
	for _, m := range ms.names.Servers().Numbers() {
		if joining.Has(m) {
			ms.lives[m].back = compiled.Open
			go ms.restart(m)
		} else {
			ms.boot(m)
		}
	}
}

func (ms *machines) boot(m int) {
	l, machine := &ms.lives[m], &ms.Machines[m-1]
	l.program = machine.Program
	if l.version > 0 {
		l.program.File = spec.ProgramFile(machine.Versions[l.version])
	}
	if len(l.starts) > 0 {
		ms.prepareRestart(m)
	}
	ms.writeFiles(m)
	if len(l.starts) > 0 || l.back > 0 { // the first machines start together
		ms.readiness.ready()
	}
	l.announced = 0
	ms.block.Credit.Listened[m] = 0
	l.up, l.began, l.awaited, l.forbidden = true, Now(), machine.Readiness, nil
	l.starts = append(l.starts, l.began)
	reportEvent(probe.Passage{Place: probe.PlaceStart}, spec.Only(m))
	must(boot(m, &l.program))
}

// restart starts a machine that is down, when its time has come.
func (ms *machines) restart(m int) {
	l := &ms.lives[m]
	for {
		due := max(l.back, ms.plan.downUntil(m, Now()))
		if due <= Now() {
			break
		}
		ms.awaitChange(due)
	}
	for _, chore := range l.pending {
		must(chore())
	}
	l.pending = nil
	ms.stepper.noteIdleDisk(m)
	record(abi.Record{Kind: abi.RecordLifecycle, Count: control.MachineUp}, ms.names[m], "start "+ms.names[m])
	ms.boot(m)
	ms.permits.givePermits(permitsAfterFault)
	ms.notify()
}

// admit lets machines start at some time, if they are still waiting to join.
func (ms *machines) admit(machines spec.Set, at time.Duration) {
	for _, m := range machines.Numbers() {
		if l := &ms.lives[m]; l.back == compiled.Open {
			l.back = at
		}
	}
	ms.notify()
}

// release lets machines start at some time, whatever keeps them down.
func (ms *machines) release(machines spec.Set, at time.Duration) {
	for i := range ms.plan.faults {
		if f := &ms.plan.faults[i]; f.From&machines != 0 && f.Until > at && f.HoldsDown() {
			f.Until, f.Lasts = at, 0
		}
	}
	for _, m := range machines.Numbers() {
		ms.lives[m].back = min(ms.lives[m].back, at)
	}
	ms.notify()
}

// ended starts a machine again, if it may have ended. The cause is a word and the exit code.
func (ms *machines) ended(m int, at time.Duration, cause string) {
	l, how := &ms.lives[m], strings.SplitN(cause, " ", 2)[0]
	own := ms.plan.since(l.began)
	ms.readiness.ready()
	l.wasReady = l.wasReady || ms.readiness.readySince(m) != 0
	l.up, l.ended, l.back, l.lostPower = false, at, own.back(m, at), how == "power"
	l.hasQuit = false
	ms.triggers.forget(m)
	ms.countEnd(m)
	ms.meter.meterEnd()
	ms.reporter.machines[m], history.states[m] = visitLog{}, nil
	if cause == "exit 1" && control.OwnDir().Failed() { // by Violated
		os.Exit(1)
	}
	switch {
	case ms.block.Status.Violator.Has(m):
		// This is never tolerated. A known violation would not have ended the process.
		ms.recordOf(m, " has ended: it violates an annotation")
		end(run.Failure{Check: control.AnnotationCheck, Text: "not on " + ms.names[m], Facts: &wire.Facts{Machine: ms.names[m]}})
	case how == "kill" || how == "power":
		ms.noteDeadline(m, l.began, at)
		ms.recordOf(m, " is down")
	case how == "exit" && own.had(m, at, at, fault.Graceful):
		ms.recordOf(m, " is down: "+cause)
	default:
		if how == "panic" { // whose exit code says nothing
			ms.recordOf(m, " has ended: panic")
		} else {
			ms.recordOf(m, " has ended: "+cause)
		}
		if reason := ms.reasonToEnd(m, how, at); reason != "" {
			ms.Tolerate(reason)
			l.hasQuit = true
		} else {
			ms.failEnd(m, how, cause)
			ms.recovery.recoverFromKnownEnd(m)
		}
		if how == "panic" {
			ms.checkCrash(m)
		}
		l.back += time.Second
	}
	ms.notify()
	go ms.restart(m)
}

// startsCheck fails for a server that is allowed to exit, and does so at every start.
const startsCheck = "every server starts again"

// failEnd reports a process that has ended by itself.
func (ms *machines) failEnd(m int, how, cause string) {
	name, awaited := ms.names[m], ms.lives[m].awaited
	facts, text := wire.Facts{Machine: name, Exited: how == "exit", Panicked: how == "panic"}, name+": "+cause
	if len(awaited) > 0 {
		facts.Awaited = awaited[0]
	} else {
		facts.Ready = len(ms.Machines[m-1].Readiness) > 0
	}
	var last logline.Message
	if facts.Exited {
		last = ms.lastMessage(m)
	} else if facts.Panicked { // its report speaks for itself
		facts.Lead = text
	}
	Fail(ms.Spec, control.ExitCheck, last.Key(ms.names), text+whyExit(cause)+last.Quote(name), facts)
}

// reasonToEnd says why a process may end by itself at some time, or returns "".
func (ms *machines) reasonToEnd(m int, how string, at time.Duration) string {
	switch l := &ms.lives[m]; {
	case *ms.MayExit:
		return "an exit or a panic, by MayExit"
	case how == "exit" && ms.Exiting.Has(m):
		return "an exit, by MayExitOn"
	case how == "exit" && ms.ExitingEarly.Has(m) && len(l.awaited) > 0:
		return "an exit before a machine was ready, by MayExitAtStart"
	case how == "exit" && l.leaves:
		return "the exit of a server that may leave"
	case ms.plan.had(m, ms.diskMattersSince(m, at), at, fault.OnDisk):
		return "an exit or a panic after a disk fault"
	}
	return ""
}

// diskMattersSince returns from when on a disk fault explains that a process ends at some time. One that has
// failed none of its calls can only have been a slow or full disk that the process has just noticed.
func (ms *machines) diskMattersSince(m int, at time.Duration) time.Duration {
	began := ms.lives[m].began
	if time.Duration(ms.block.Credit.DiskFailed[m]) > began {
		return began
	}
	return max(began, at-spec.Patience)
}

// noteDeadline records if a process that ran between two instants has reached the deadline of a SIGTERM,
// and whether a pause has shortened the cluster's Grace.
func (ms *machines) noteDeadline(m int, began, ended time.Duration) {
	for _, stop := range ms.plan.faults {
		within := time.Duration(stop.Arg)
		if !stop.From.Has(m) || !stop.Has(fault.Graceful) || stop.At < began || ended < stop.At+within {
			continue
		}
		lifecycle(ms.names[m] + " is killed " + within.String() + " after SIGTERM")
		for _, f := range ms.plan.on(m, stop.At, ended) {
			if f.Kind == abi.Pause && ms.Grace > 0 && !ms.Scope().MayKill(m-1) {
				ms.block.Status.Hurried = true
			}
		}
	}
}

// MayLeave lets a machine exit, and not get ready, from now on.
func (h *Harness) MayLeave(m int) { h.machines.lives[m].leaves = true }

// whyExit says what has probably happened when a server ends as if all were well.
func whyExit(cause string) string {
	if cause != "exit 0" {
		return ""
	}
	return " (its main has returned: make it log the error of what should go on, as log.Fatal does)"
}

// lost returns the machines that stay down until the checks of WithoutOne have been made.
func (ms *machines) lost() (machines spec.Set) {
	for _, m := range ms.names.Servers().Numbers() {
		if ms.plan.downUntil(m, Now()) == compiled.Forever {
			machines |= spec.Only(m)
		}
	}
	return machines
}

func lifecycle(text string) { record(abi.Record{Kind: abi.RecordLifecycle}, "", text) }

// recordOf records the name of a machine and how it has ended, for that machine's lane.
func (ms *machines) recordOf(m int, what string) {
	record(abi.Record{Kind: abi.RecordLifecycle, Count: control.MachineDown}, ms.names[m], ms.names[m]+what)
}

// countEnd records what a machine has done before it ended.
func (ms *machines) countEnd(m int) {
	if ms.script.Watch.Census {
		ms.recordLatest(m, -1)
		ms.block.Census.Latest[m] = control.Latest{}
	}
}

// runsRelease reports whether a machine that has annotations in some version runs a release, or did so last. Those are
// not instrumented.
func (ms *machines) runsRelease() bool {
	for i := range ms.Machines {
		var annotated, release bool
		for _, version := range ms.Machines[i].Versions {
			if !strings.Contains(version, "@") {
				annotated = true
			} else if ms.lives[1+i].program.File == spec.ProgramFile(version) {
				release = true
			}
		}
		if annotated && release {
			return true
		}
	}
	return false
}
