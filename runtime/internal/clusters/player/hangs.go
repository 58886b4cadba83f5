//go:build go1.27

package player

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file judges what hangs: goroutines at locks, shutdowns, and clients. The machines say who waits
// for whom, and only the harness knows whether a fault explains that.

// shutdownCheck fails if a process has not exited within the cluster's Grace.
const shutdownCheck = "every shutdown ends within its grace"

// RequestNote begins the key of a note about a request that still waits.
const RequestNote = "request "

const (
	// remarkableTime is the least wait for a lock that a crash reports. It is also the least deadline
	// of a shutdown that is reported without a Grace.
	remarkableTime = 5 * time.Second

	// answerTime is how long a machine that is up takes to answer, with room to spare.
	answerTime = 4 * abi.MinLatency * time.Nanosecond

	shutdownStarts = 2 // the goroutines from which a failure follows the waits of a shutdown
)

// chained are the facts of a failure whose text ends with a waits.Chain.
var chained = wire.Facts{Stalled: true, Chained: true}

// hangs has what machines have said about their goroutines.
type hangs struct {
	parts   [1 + spec.MaxMachines]string             // of an examination that has not wholly come
	answers [1 + spec.MaxMachines]*waits.Examination // to the latest question, or nil

	withheldEnd sync.Once
}

// examines returns when machines are to report without being asked.
func (h *Harness) examines() abi.Examines {
	e := abi.Examines{Cycles: true, LeastWait: int64(remarkableTime), LeastGrace: int64(h.Grace), Requests: true}
	if h.Grace == 0 {
		e.LeastGrace = int64(remarkableTime)
	}
	return e
}

// examined takes an abi.MailExamined that a machine has sent at some time.
func (h *Harness) examined(m int, at time.Duration, message string) {
	occasion, text := message[0], h.parts[m]+message[1:]
	if h.parts[m] = ""; occasion == abi.ExaminedPart {
		h.parts[m] = text
		return
	}
	switch e := waits.Read(text); {
	case occasion == abi.ExaminedAsAsked:
		h.answers[m] = e
	case occasion == abi.ExaminedOverdue:
		h.judgeShutdown(m, at, e)
	default:
		if waiters := e.AtLocks(); !h.judgeLocks(m, at, e) {
			recordChain(h.names[m], e.Chain(at, waiters...))
		}
	}
}

// lockPatience returns for how long a goroutine may wait for a lock without a fault.
func (h *Harness) lockPatience() time.Duration {
	return max(h.recovery()/2, spec.Patience)
}

// judgeLocks reports whether an examination shows a deadlock, which fails the run if it is of a server.
func (h *Harness) judgeLocks(m int, at time.Duration, e *waits.Examination) bool {
	what := "goroutines wait for locks in a cycle"
	if !e.KeepCycles() {
		patience := h.lockPatience()
		if e.KeepDeadlocked(); len(e.Locks) == 0 || h.calmBetween(e.Locks[0].Since, at, m) < patience {
			return false
		}
		if why := h.reshaped(); why != "" {
			lifecycle(fmt.Sprintf("%s: not decided: %s waits for a lock, after %s", spec.DeadlockCheck, h.names[m], why))
			h.Tolerate("a wait for a lock after " + why)
			return true
		}
		what = fmt.Sprintf("goroutines have waited for locks for %v without a fault", h.calmBetween(e.Locks[0].Since, at, m).Round(time.Second))
	}
	if culprit, chain := e.Culprit(), e.Chain(at, e.AtLocks()...); m == 0 {
		h.block.Status.Tally.Note("deadlock "+culprit, "a client is deadlocked: "+strings.SplitN(chain.String(), "\n", 2)[0])
		recordChain(spec.HarnessName, chain)
	} else {
		Fail(h.Spec, spec.DeadlockCheck, culprit, fmt.Sprintf("%s: %s\n%v", h.names[m], what, chain), chained)
	}
	return true
}

// reshaped says what may have changed the members of the cluster, or returns "". A correct server may
// then wait for one that does not exist.
func (h *Harness) reshaped() string {
	for m := 1; m < len(h.names) && h.Reshaped == ""; m++ {
		if h.lives[m].leaves {
			return "a request that lets " + h.names[m] + " leave"
		}
	}
	return h.Reshaped
}

// judgeShutdown takes the examination of a process that is killed at the deadline of a SIGTERM.
func (h *Harness) judgeShutdown(m int, at time.Duration, e *waits.Examination) {
	signalled := at
	for i := range h.faults {
		if f := &h.faults[i]; f.From.Has(m) && f.Has(fault.Graceful) && h.lives[m].began <= f.At && f.At < signalled {
			signalled = f.At
		}
	}
	starts, function := e.Shutdown(), ""
	text := fmt.Sprintf("%s has not exited %v after SIGTERM", h.names[m], (at - signalled).Round(time.Millisecond))
	if len(starts) > 0 {
		f, _ := waits.Innermost(e.Stack(starts[0]))
		function, text = f.Short(), text+": it waits "+waits.Where(e.Stack(starts[0]))
	}
	starts = starts[:min(len(starts), shutdownStarts)]
	switch calm := h.calmBetween(signalled, at, m) == at-signalled && h.reshaped() == ""; {
	case calm && h.Grace > 0:
		Fail(h.Spec, shutdownCheck, function, strings.TrimSpace(text+"\n"+e.Chain(at, starts...).String()), wire.Facts{Chained: len(starts) > 0})
	case calm:
		h.block.Status.Tally.Note("shutdown "+function, text+" (set Cluster.Grace to make that a failure)")
	case h.Grace > 0:
		h.Tolerate("a shutdown that outlasts its Grace during another fault")
	}
	lifecycle(text)
}

// checkHangs is the last check of a run.
func (h *Harness) checkHangs() {
	locks, requests := !h.IsKnown(spec.DeadlockCheck), !h.IsKnown(spec.RequestCheck)
	if locks || requests {
		h.checkWaits(locks, requests)
	}
	for _, do := range h.AtEnd {
		do()
	}
	h.noteStuckClients()
}

// CheckLocks fails the run if a goroutine of a server that waits for a lock now goes on doing so for too long.
func (h *Harness) CheckLocks() {
	h.checkWaits(true, false)
}

// checkWaits examines the servers until the waits for locks, or those of abandoned requests, have ended or
// have been judged.
func (h *Harness) checkWaits(locks, requests bool) {
	const provesFrom = 2 // a proof that a wait never ends costs a garbage collection, and most waits end at once
	began, suspects := Now(), h.upServers()
	since := began + answerTime // later waits do not count
	if h.withholds() {
		since = h.script.Withheld + answerTime
	}
	for round, pause := 0, answerTime; suspects != 0 && Now() < began+2*h.lockPatience(); round, pause = round+1, 4*pause {
		for _, m := range (suspects & h.upServers()).Numbers() {
			must(askForExamination(m, round >= provesFrom))
		}
		earlier := h.answers
		clear(h.answers[:])
		time.Sleep(answerTime)
		for _, m := range suspects.Numbers() {
			e := h.answers[m]
			if e == nil {
				suspects &^= spec.Only(m)
				continue
			}
			if round > 0 {
				e.Continue(earlier[m])
			}
			e.Keep(func(w *waits.Wait) bool { return locks && w.Since <= since })
			if h.settlesLocks(m, e, since, round >= provesFrom) && (!requests || h.settlesRequests(m, e, since)) {
				suspects &^= spec.Only(m)
			}
		}
		pause = min(pause, h.lockPatience()/10)
		if suspects != 0 {
			h.postponeWatchdog(pause)
			h.poll(pause)
		}
	}
}

// settlesLocks reports whether all waits for locks since some time have been judged. Only an examination with
// proofs can say that they are idle.
func (h *Harness) settlesLocks(m int, e *waits.Examination, since time.Duration, proven bool) bool {
	waiting := e.Locks
	if len(waiting) == 0 || h.judgeLocks(m, Now(), e) {
		return true
	}
	if e.Keep(func(w *waits.Wait) bool { return w.Since <= since }); len(e.Locks) > 0 || !proven {
		return false
	}
	if h.Calm(waiting[0].Since) >= waits.Stuck {
		f, _ := waits.Innermost(e.Stack(waiting[0].Goroutine))
		h.Tolerate("a wait for a lock in " + f.Short() + ", whose holder may wait for work")
	}
	return true
}

// settlesRequests is like settlesLocks for the requests whose clients have gone. One that may still end is only
// noted: it may wait for work, as a long poll does.
func (h *Harness) settlesRequests(m int, e *waits.Examination, since time.Duration) bool {
	requests := e.Abandoned(since)
	if len(requests) == 0 {
		return true
	}
	w := requests[0]
	f, _ := waits.Innermost(e.Stack(w.Goroutine))
	switch chain, waited := e.Chain(Now(), w.Goroutine), h.calmBetween(w.Since, Now(), m); {
	case w.Leaked:
		Fail(h.Spec, spec.RequestCheck, f.Short(), fmt.Sprintf("%s: the client of a request has gone, and nothing can end its wait\n%v", h.names[m], chain), chained)
	case waited >= h.lockPatience():
		h.block.Status.Tally.Note(RequestNote+f.Func, fmt.Sprintf("a request on %s still waits %v after the faults, although its client has gone: %s",
			h.names[m], waited.Round(time.Second), chain.Line(w.Goroutine)))
		h.Tolerate("a request that still waits in " + f.Short())
		recordChain(h.names[m], chain)
	default:
		return false
	}
	return true
}

// postponeWatchdog keeps a wait of the harness itself from counting as a check that does not return.
func (h *Harness) postponeWatchdog(wait time.Duration) {
	if h.watchdog != nil && h.watchdog.Stop() {
		h.watchdog.Reset(max(h.untilStuck(), checkTimeout+wait))
	}
}

// noteStuckClients reports the clients that have been in one operation for long. A client may wait for
// ever on purpose, as a consumer does, so that is no failure.
func (h *Harness) noteStuckClients() {
	stuck := false
	for _, since := range h.operating {
		stuck = stuck || since != 0 && h.Calm(since) >= spec.Patience
	}
	if !stuck {
		return
	}
	e := waits.Read(describeOwn())
	for _, g := range goroutinesIn(e, (*Harness).work) {
		f, _ := waits.Innermost(e.Stack(g))
		h.block.Status.Tally.Note("client "+f.Func, "a client has not returned from its operation by the end of the run: it waits "+waits.Where(e.Stack(g)))
	}
}

// Calm returns the longest time without a fault since some instant.
func (h *Harness) Calm(since time.Duration) time.Duration { return h.calmBetween(since, Now(), 0) }

// An interval is a time in which a fault may explain that something waits.
type interval struct{ from, until time.Duration }

// calmBetween returns the longest time without a fault between two instants. The crashes of one machine
// do not count, since the process that is examined has not had them yet.
func (h *Harness) calmBetween(from, until time.Duration, examined int) (longest time.Duration) {
	busy := append(h.disturbances(examined), interval{until, until})
	slices.SortFunc(busy, func(a, b interval) int { return cmp.Compare(a.from, b.from) })
	for _, b := range busy {
		if b.from <= until {
			longest, from = max(longest, b.from-from), max(from, b.until)
		}
	}
	return longest
}

// disturbances returns the times of all faults and delays, but for the crashes of one machine.
func (h *Harness) disturbances(except int) (all []interval) {
	for i := range h.faults {
		switch f := &h.faults[i]; {
		case f.HoldsDown():
			for _, m := range (f.From &^ spec.Only(except)).Numbers() {
				all = append(all, interval{f.At, h.lives[m].startAfter(f.At)})
			}
		case f.Kind != abi.Reseed:
			all = append(all, interval{f.At, f.Over()})
		}
	}
	for i, at := range h.block.Status.Acted[:h.script.Length] {
		if s := &h.script.Steps[i]; at != 0 && s.Action().Has(fault.OnGoroutine) {
			all = append(all, interval{at, at + time.Duration(s.Amount)})
		}
	}
	for _, m := range h.names.Servers().Numbers() { // it may have joined late
		all = append(all, interval{0, h.lives[m].startAfter(0)})
	}
	return all
}

// startAfter returns the first start of a machine from some time on, or compiled.Forever.
func (l *life) startAfter(at time.Duration) time.Duration {
	for _, start := range l.starts {
		if start >= at {
			return start
		}
	}
	return compiled.Forever
}
