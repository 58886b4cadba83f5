//go:build go1.27

package player

import (
	"fmt"
	"sync"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// recovery makes the checks, and keeps the deadline that the final ones share.
type recovery struct {
	end       time.Duration // of the faults
	overslept time.Duration // what the back-off of attempts has added to the time to recover
	watchdog  *time.Timer   // calls stuck; set when the last step has acted

	extendedTo  time.Duration // the deadline after a known failure, or 0; see known.go
	extendedFor spec.Set      // the machines whose known exit or panic has already moved it

	checking sync.Mutex // a check may wait, though it should not
	doing    string     // the check in hand

	*runContext
	clients   *clients
	hangs     *hangs
	health    *health
	machines  *machines
	meter     *meter
	operator  *Operator
	outages   *outages
	readiness *readiness
	requests  *requests
	views     *views
}

// countCheck records that an attempt of a final check begins or ends.
func (rv *recovery) countCheck(kind uint8, name string) {
	if rv.script.Watch.Census {
		record(abi.Record{Kind: kind}, name, "")
	}
}

// postponeWatchdog keeps a wait of the harness itself from counting as a check that does not return.
func (rv *recovery) postponeWatchdog(wait time.Duration) {
	if rv.watchdog != nil && rv.watchdog.Stop() {
		rv.watchdog.Reset(max(rv.untilStuck(), checkTimeout+wait))
	}
}

// untilStuck returns the time from now after which a run that has not ended is stuck.
func (rv *recovery) untilStuck() time.Duration {
	return rv.Deadline() - Now() + rv.outages.recovery() + checkTimeout
}

// recover makes the checks that hold after the faults.
func (rv *recovery) recover() {
	time.Sleep(time.Second) // what goes wrong while they recover is noticed, too
	rv.readiness.checkReady()
	if lost := rv.machines.lost(); lost != 0 && !rv.requests.setsUpInTime() { // the set-up may need every machine
		rv.bringBack(lost)
	}
	rv.requests.awaitRequests()
	for len(rv.Clients) > 0 && !rv.clients.returned {
		rv.poll(time.Second) // until the harness is stuck
	}
	if lost := rv.machines.lost(); lost != 0 {
		for _, check := range rv.WithoutOne {
			rv.await(check)
		}
		rv.bringBack(lost)
	}
	rv.views.compareWithStep()
	for _, check := range rv.Finally {
		rv.await(check)
	}
	rv.awaitRewrites()
	rv.check(rv.Always)
	rv.block.Status.AlwaysAt = Now()
	if rv.withholds() {
		rv.hangs.endWithheld()
	}
	rv.hangs.checkHangs()
	rv.views.compareViews()
	rv.block.Status.ViewedAt = Now()
}

// bringBack starts the machines that were down for ever, and begins the recovery again.
func (rv *recovery) bringBack(lost spec.Set) {
	rv.machines.release(lost, Now())
	rv.end = Now()
	rv.readiness.checkReady()
}

// Deadline returns when the time to recover is over.
func (rv *recovery) Deadline() time.Duration {
	return max(rv.end+rv.outages.recovery(), rv.extendedTo) + rv.overslept
}

// await makes a check until it holds, or until the cluster had all the time that it has
// to recover.
func (rv *recovery) await(c spec.Check) {
	began := Now() // of the attempt
	defer rv.refundIfKnown(rv.block.Status.Passed.Checks, rv.Deadline()-began)
	var b backoff
	for {
		rv.doing = c.Name
		rv.countCheck(control.RecordChecking, c.Name)
		rv.block.Status.Readings.Begin(c.Name, &rv.block.Credit, began)
		err := c.Holds()
		rv.block.Status.Readings.End(c.Name, &rv.block.Credit)
		rv.countCheck(control.RecordChecked, c.Name)
		rv.doing = ""
		if err == nil {
			rv.makeUp(&b)
			return
		}
		failed := Now()
		if failed >= rv.Deadline() && !b.owesLastTry(rv.Deadline()) {
			b.explain(c.Name)
			if !rv.withholds() { // the check may rely on the crash
				Fail(rv.Spec, c.Name, "", err.Error(), err)
			}
			return
		}
		rv.meter.checkCost(c.Name)
		rv.meter.measure()
		began = failed + rv.pauseAfter(&b, rv.retryAfter())
	}
}

// poll is the pause of a loop that waits for something in the recovery.
func (rv *recovery) poll(pause time.Duration) {
	rv.meter.checkCost("")
	rv.meter.measure()
	time.Sleep(pause)
}

// check ends the run if something does not hold.
func (rv *recovery) check(list []spec.Check) {
	rv.checking.Lock()
	defer rv.checking.Unlock()
	for _, c := range list {
		rv.doing = c.Name
		if err := c.Holds(); err != nil {
			Fail(rv.Spec, c.Name, "", err.Error(), err)
		}
		rv.doing = ""
	}
}

// checkStarts is the last check, so that a run without such a server is the same as if there were none.
func (rv *recovery) checkStarts() {
	if rv.keepsQuitting() != nil {
		rv.extendRecovery(rv.outages.recovery())
		rv.await(spec.Check{Name: startsCheck, Holds: rv.keepsQuitting})
	}
}

// keepsQuitting returns an error for a server that has not stayed up since it has last ended by itself. A machine that
// has never been ready may be a job, which is meant to end.
func (rv *recovery) keepsQuitting() error {
	const staysUp = 5 * time.Second
	for _, m := range rv.names.Servers().Numbers() {
		if l := &rv.machines.lives[m]; l.hasQuit && l.wasReady && !l.leaves && (!l.up || Now()-l.began < staysUp) {
			return fmt.Errorf("%s does not stay up for %v, in %d starts%s", rv.names[m], staysUp, len(l.starts), rv.machines.lastMessage(m).Quote(rv.names[m]))
		}
	}
	return nil
}

// outwait returns when no fault lingers, and makes that the end of the faults.
func (rv *recovery) outwait() {
	for until := rv.health.lingersUntil(); until > Now(); until = rv.health.lingersUntil() {
		rv.awaitChange(until)
	}
	rv.end = Now()
}

// retryAfter returns the usual pause before the next attempt of a check. It grows in the time that
// outages have added.
func (rv *recovery) retryAfter() time.Duration {
	if rv.outages.total == 0 {
		return retryPause
	}
	const attemptsPerDoubling = 8
	return max(retryPause, (Now()-rv.end)/attemptsPerDoubling)
}

// awaitRewrites runs the checks in which the workloads repeat their writes.
func (rv *recovery) awaitRewrites() {
	if len(rv.Rewrites) > 0 && (rv.health.reshaped() != "" || len(rv.operator.Crashed()) > 0) {
		rv.Tolerate("no further writes, since a server is down or may have left")
		return
	}
	for _, check := range rv.Rewrites {
		rv.await(check)
	}
}
