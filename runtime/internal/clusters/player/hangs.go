//go:build go1.27

package player

import (
	"fmt"
	"strings"
	"sync"
	"time"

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

	*runContext
	clients  *clients
	health   *health
	machines *machines
	outages  *outages
	plan     *plan
	recovery *recovery
	stepper  *stepper
	views    *views
}

// examines returns when machines are to report without being asked.
func (hg *hangs) examines() abi.Examines {
	e := abi.Examines{Cycles: true, LeastWait: int64(remarkableTime), LeastGrace: int64(hg.Grace), Requests: true}
	if hg.Grace == 0 {
		e.LeastGrace = int64(remarkableTime)
	}
	return e
}

// examined takes an abi.MailExamined that a machine has sent at some time.
func (hg *hangs) examined(m int, at time.Duration, message string) {
	occasion, text := message[0], hg.parts[m]+message[1:]
	if hg.parts[m] = ""; occasion == abi.ExaminedPart {
		hg.parts[m] = text
		return
	}
	switch e := waits.Read(text); {
	case occasion == abi.ExaminedAsAsked:
		hg.answers[m] = e
	case occasion == abi.ExaminedOverdue:
		hg.judgeShutdown(m, at, e)
	default:
		if waiters := e.AtLocks(); !hg.judgeLocks(m, at, e) {
			recordChain(hg.names[m], e.Chain(at, waiters...))
		}
	}
}

// lockPatience returns for how long a goroutine may wait for a lock without a fault.
func (hg *hangs) lockPatience() time.Duration {
	return max(hg.outages.recovery()/2, spec.Patience)
}

// judgeLocks reports whether an examination shows a deadlock, which fails the run if it is of a server.
func (hg *hangs) judgeLocks(m int, at time.Duration, e *waits.Examination) bool {
	what := "goroutines wait for locks in a cycle"
	if !e.KeepCycles() {
		patience := hg.lockPatience()
		if e.KeepDeadlocked(); len(e.Locks) == 0 || hg.health.calmBetween(e.Locks[0].Since, at, m) < patience {
			return false
		}
		if why := hg.health.reshaped(); why != "" {
			lifecycle(fmt.Sprintf("%s: not decided: %s waits for a lock, after %s", spec.DeadlockCheck, hg.names[m], why))
			hg.Tolerate("a wait for a lock after " + why)
			return true
		}
		what = fmt.Sprintf("goroutines have waited for locks for %v without a fault", hg.health.calmBetween(e.Locks[0].Since, at, m).Round(time.Second))
	}
	if culprit, chain := e.Culprit(), e.Chain(at, e.AtLocks()...); m == 0 {
		hg.block.Status.Tally.Note("deadlock "+culprit, "a client is deadlocked: "+strings.SplitN(chain.String(), "\n", 2)[0])
		recordChain(spec.HarnessName, chain)
	} else {
		Fail(hg.Spec, spec.DeadlockCheck, culprit, fmt.Sprintf("%s: %s\n%v", hg.names[m], what, chain), chained)
	}
	return true
}

// judgeShutdown takes the examination of a process that is killed at the deadline of a SIGTERM.
func (hg *hangs) judgeShutdown(m int, at time.Duration, e *waits.Examination) {
	signalled := at
	for i := range hg.plan.faults {
		if f := &hg.plan.faults[i]; f.From.Has(m) && f.Has(fault.Graceful) && hg.machines.lives[m].began <= f.At && f.At < signalled {
			signalled = f.At
		}
	}
	starts, function := e.Shutdown(), ""
	text := fmt.Sprintf("%s has not exited %v after SIGTERM", hg.names[m], (at - signalled).Round(time.Millisecond))
	if len(starts) > 0 {
		f, _ := waits.Innermost(e.Stack(starts[0]))
		function, text = f.Short(), text+": it waits "+waits.Where(e.Stack(starts[0]))
	}
	starts = starts[:min(len(starts), shutdownStarts)]
	switch calm := hg.health.calmBetween(signalled, at, m) == at-signalled && hg.health.reshaped() == ""; {
	case calm && hg.Grace > 0:
		Fail(hg.Spec, shutdownCheck, function, strings.TrimSpace(text+"\n"+e.Chain(at, starts...).String()), wire.Facts{Chained: len(starts) > 0})
	case calm:
		hg.block.Status.Tally.Note("shutdown "+function, text+" (set Cluster.Grace to make that a failure)")
	case hg.Grace > 0:
		hg.Tolerate("a shutdown that outlasts its Grace during another fault")
	}
	lifecycle(text)
}

// checkHangs is the last check of a run.
func (hg *hangs) checkHangs() {
	locks, requests := !hg.MayLeaveOut(spec.DeadlockCheck), !hg.MayLeaveOut(spec.RequestCheck)
	if locks || requests {
		hg.checkWaits(locks, requests)
	}
	for _, do := range hg.AtEnd {
		do()
	}
	hg.clients.noteStuckClients()
}

// CheckLocks fails the run if a goroutine of a server that waits for a lock now goes on doing so for too long.
func (hg *hangs) CheckLocks() {
	hg.checkWaits(true, false)
}

// checkWaits examines the servers until the waits for locks, or those of abandoned requests, have ended or
// have been judged.
func (hg *hangs) checkWaits(locks, requests bool) {
	const provesFrom = 2 // a proof that a wait never ends costs a garbage collection, and most waits end at once
	began, suspects := Now(), hg.health.upServers()
	since := began + answerTime // later waits do not count
	if hg.withholds() {
		since = hg.script.Withheld + answerTime
	}
	for round, pause := 0, answerTime; suspects != 0 && Now() < began+2*hg.lockPatience(); round, pause = round+1, 4*pause {
		for _, m := range (suspects & hg.health.upServers()).Numbers() {
			must(askForExamination(m, round >= provesFrom))
		}
		earlier := hg.answers
		clear(hg.answers[:])
		time.Sleep(answerTime)
		for _, m := range suspects.Numbers() {
			e := hg.answers[m]
			if e == nil {
				suspects &^= spec.Only(m)
				continue
			}
			if round > 0 {
				e.Continue(earlier[m])
			}
			e.Keep(func(w *waits.Wait) bool { return locks && w.Since <= since })
			if hg.settlesLocks(m, e, since, round >= provesFrom) && (!requests || hg.settlesRequests(m, e, since)) {
				suspects &^= spec.Only(m)
			}
		}
		pause = min(pause, hg.lockPatience()/10)
		if suspects != 0 {
			hg.recovery.postponeWatchdog(pause)
			hg.recovery.poll(pause)
		}
	}
}

// settlesLocks reports whether all waits for locks since some time have been judged. Only an examination with
// proofs can say that they are idle.
func (hg *hangs) settlesLocks(m int, e *waits.Examination, since time.Duration, proven bool) bool {
	waiting := e.Locks
	if len(waiting) == 0 || hg.judgeLocks(m, Now(), e) {
		return true
	}
	if e.Keep(func(w *waits.Wait) bool { return w.Since <= since }); len(e.Locks) > 0 || !proven {
		return false
	}
	if hg.health.Calm(waiting[0].Since) >= waits.Stuck {
		f, _ := waits.Innermost(e.Stack(waiting[0].Goroutine))
		hg.Tolerate("a wait for a lock in " + f.Short() + ", whose holder may wait for work")
	}
	return true
}

// settlesRequests is like settlesLocks for the requests whose clients have gone. One that may still end is only
// noted: it may wait for work, as a long poll does.
func (hg *hangs) settlesRequests(m int, e *waits.Examination, since time.Duration) bool {
	requests := e.Abandoned(since)
	if len(requests) == 0 {
		return true
	}
	w := requests[0]
	f, _ := waits.Innermost(e.Stack(w.Goroutine))
	switch chain, waited := e.Chain(Now(), w.Goroutine), hg.health.calmBetween(w.Since, Now(), m); {
	case w.Leaked:
		Fail(hg.Spec, spec.RequestCheck, f.Short(), fmt.Sprintf("%s: the client of a request has gone, and nothing can end its wait\n%v", hg.names[m], chain), chained)
	case waited >= hg.lockPatience():
		hg.block.Status.Tally.Note(RequestNote+f.Func, fmt.Sprintf("a request on %s still waits %v after the faults, although its client has gone: %s",
			hg.names[m], waited.Round(time.Second), chain.Line(w.Goroutine)))
		hg.Tolerate("a request that still waits in " + f.Short())
		recordChain(hg.names[m], chain)
	default:
		return false
	}
	return true
}
