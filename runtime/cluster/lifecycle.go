package cluster

import (
	"os"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
)

// A life is where a machine is between its starts and ends.
type life struct {
	up      bool
	began   time.Duration // when it started last
	ended   time.Duration // when it ended last
	back    time.Duration // when it starts again, unless a fault holds it
	version int
	program abi.Program    // on the heap: the simulator keeps its address
	chores  []func() error // before it does

	provided int      // how many of the cluster's provisions it has had
	awaited  []string // what it has yet to print to be ready
}

// bootAll starts the machines, but for those that join later.
func (h *harness) bootAll() {
	var joining set
	for i := range h.script.steps[:h.script.length] {
		if s := &h.script.steps[i]; s.move().Has(fault.AtStart) {
			joining |= s.target.machines
		}
	}
	for _, m := range h.names.servers().numbers() {
		if joining.has(m) {
			h.lives[m].back = open
			go h.restart(m)
		} else {
			h.boot(m)
		}
	}
}

func (h *harness) boot(m int) {
	l, machine := &h.lives[m], &h.machines[m-1]
	l.program = machine.Program
	if l.version > 0 {
		l.program.File = built(machine.versions[l.version])
	}
	h.furnish(m)
	l.up, l.began, l.awaited = true, now(), machine.readiness
	must(boot(m, &l.program))
}

// restart starts a machine that is down, when its time has come.
func (h *harness) restart(m int) {
	l := &h.lives[m]
	for {
		due := later(l.back, h.held(m, now()))
		if due <= now() {
			break
		}
		h.awaitChange(due)
	}
	for _, chore := range l.chores {
		must(chore())
	}
	l.chores = nil
	h.noteIdleDisk(m)
	record(abi.Record{Kind: abi.RecordLifecycle}, h.names[m], "start "+h.names[m])
	h.boot(m)
	h.notify()
}

// admit lets machines start at some time, if they are still waiting to join.
func (h *harness) admit(machines set, at time.Duration) {
	for _, m := range machines.numbers() {
		if l := &h.lives[m]; l.back == open {
			l.back = at
		}
	}
	h.notify()
}

// release lets machines start at some time, whatever keeps them down.
func (h *harness) release(machines set, at time.Duration) {
	for i := range h.faults {
		if f := &h.faults[i]; f.from&machines != 0 && f.until > at && f.holdsDown() {
			f.until, f.lasts = at, 0
		}
	}
	for _, m := range machines.numbers() {
		if l := &h.lives[m]; l.back > at {
			l.back = at
		}
	}
	h.notify()
}

// The checks that every cluster has.
const (
	exitCheck    = wire.ExitCheck
	harnessCheck = "the harness ends in order"

	annotationCheck = "the annotations hold" // the key of the failure is that of the annotation
)

// ended starts a machine again, if it may have ended. The cause is a word and the exit code.
func (h *harness) ended(m int, at time.Duration, cause string) {
	l, how := &h.lives[m], strings.SplitN(cause, " ", 2)[0]
	l.up, l.ended, l.back = false, at, h.back(m, at)
	h.forget(m)
	h.reporter.machines[m] = visitLog{}
	if cause == "exit 1" && ownFolder().failed() { // by Violated
		os.Exit(1)
	}
	switch {
	case h.desk.status.violator.has(m):
		// Nothing excuses this. Even a known violation ends the run, as it would hide any later failure.
		h.tellOf(m, " has ended: it violates an annotation")
		end(annotationCheck, "not on "+h.names[m])
	case how == "kill" || how == "power":
		h.tellOf(m, " is down")
	case how == "exit" && h.had(m, at, at, fault.Graceful):
		h.tellOf(m, " is down: "+cause)
	default:
		h.tellOf(m, " has ended: "+cause)
		if !h.MayExit && !h.had(m, l.began, at, fault.OnDisk) {
			var last message
			if how == "exit" { // a panic speaks for itself
				last = h.lastWords(m)
			}
			h.failIn(exitCheck, last.gist(h.names), h.names[m]+": "+cause+whyExit(cause)+last.quote(h.names[m]))
		}
		if how == "panic" {
			h.checkCrash(m)
		}
		l.back += time.Second
	}
	h.notify()
	go h.restart(m)
}

// whyExit says what has probably happened when a server ends as if all were well.
func whyExit(cause string) string {
	if cause != "exit 0" {
		return ""
	}
	return " (its main has returned: make it log the error of what should go on, as log.Fatal does)"
}

// lost returns the machines that stay down until the checks of WithoutOne have been made.
func (h *harness) lost() (machines set) {
	for _, m := range h.names.servers().numbers() {
		if h.held(m, now()) == forever {
			machines |= only(m)
		}
	}
	return machines
}

func lifecycle(text string) { record(abi.Record{Kind: abi.RecordLifecycle}, "", text) }

// tellOf records the name of a machine and what has become of it, for that machine's lane.
func (h *harness) tellOf(m int, what string) {
	record(abi.Record{Kind: abi.RecordLifecycle}, h.names[m], h.names[m]+what)
}
