//go:build go1.27

package player

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file observes when the cluster is ready, and what steps achieve. That only reads and writes memory, and so
// leaves no trace in a run.

// readiness is what the harness has seen of the start.
type readiness struct {
	served time.Duration // when a server was first known to have answered a client, or 0
	worked bool          // a call or an operation has succeeded

	readyWaived bool          // clients no longer wait for machines to be ready
	tooEarly    time.Duration // the time of the latest step that has found the cluster starting

	*runContext
	following *following
	machines  *machines
	plan      *plan
	recovery  *recovery
	requests  *requests
}

// readySince returns when the process of a machine became ready, or 0. That is when it printed the text that the
// harness has given to Cluster.Ready, or without such a text, when it began to listen.
func (rd *readiness) readySince(m int) time.Duration {
	l := &rd.machines.lives[m]
	switch {
	case !l.up:
		return 0
	case hasReadyText(rd.Machines[m-1]):
		return l.announced
	}
	return time.Duration(rd.block.Credit.Listened[m])
}

func hasReadyText(m spec.Machine) bool { return len(m.Readiness) > 0 }

// isStarting reports whether a machine is up, and is yet to become ready. A machine that has no ready text and has
// never listened does not count, because it may be no server at all.
func (rd *readiness) isStarting(m int) bool {
	l := &rd.machines.lives[m]
	getsReady := hasReadyText(rd.Machines[m-1]) || l.wasReady
	return l.up && !l.leaves && getsReady && rd.readySince(m) == 0
}

// clusterReadySince returns since when all running servers are ready and the set-up is done, or 0. If any machine has a
// ready text, only such machines count. Otherwise a machine that does not listen is taken to be ready once a client has
// got an answer.
func (rd *readiness) clusterReadySince() time.Duration {
	since := rd.block.Status.SetUp
	if len(rd.Setup) > 0 && since == 0 {
		return 0
	}
	byText := slices.ContainsFunc(rd.Machines, hasReadyText)
	someReady := false
	for m := 1; m < len(rd.names); m++ {
		if byText && !hasReadyText(rd.Machines[m-1]) {
			continue
		}
		if l := &rd.machines.lives[m]; !l.up {
			since = max(since, l.ended) // until then, the machine may have been starting
			continue
		}
		ready := rd.readySince(m)
		if ready == 0 && !byText {
			ready = rd.served
		}
		if ready == 0 {
			return 0
		}
		since = max(since, ready)
		someReady = true
	}
	if !someReady {
		return 0
	}
	return since
}

// ready returns when the cluster was first ready, or 0 if it has not been. The first call that finds it ready records
// the time. The harness is not notified when a server listens, so it has to call ready before a machine starts or ends,
// or it could miss that the cluster was ready.
func (rd *readiness) ready() time.Duration {
	status := &rd.block.Status
	if status.Ready != 0 {
		return status.Ready
	}
	if since := rd.clusterReadySince(); since != 0 {
		// The harness prepares a step shortly before its time, by lead. The margin lets a step at the recorded time find
		// the cluster ready even then. That time must also follow every step that has found the cluster starting.
		const margin = 3 * lead
		earliest := max(since+margin, rd.tooEarly)
		status.Ready = earliest.Truncate(time.Millisecond) + time.Millisecond
		rd.following.followStart()
	}
	return status.Ready
}

// hasStarted reports whether the cluster has been ready at any time.
func (rd *readiness) hasStarted() bool { return rd.ready() != 0 }

// noteServed is called with the present time if a server has answered a client.
func (rd *readiness) noteServed(now time.Duration) {
	if rd.served == 0 {
		rd.served = now
	}
	rd.ready() // record the time, if this answer has made the cluster ready
}

// noteEffects records the effects of a step that is about to act on the given machines. It also marks the steps that
// overlap a fault as disturbed.
func (rd *readiness) noteEffects(s *compiled.Step, on spec.Set, at time.Duration) {
	status := &rd.block.Status
	status.Achieved[s.Number] = rd.situation(on, at)
	isActive := func(f compiled.Injection) bool { return f.Kind != abi.Reseed && f.Over() > at }
	status.Disturbed[s.Number] = slices.ContainsFunc(rd.plan.faults, isActive)
	if isFault(s) {
		for _, c := range rd.requests.running {
			status.Disturbed[c.step.Number] = true
		}
	}
}

// isFault reports whether a step injects a fault, unlike a call or a wait.
func isFault(s *compiled.Step) bool { return s.Action().Kind != 0 }

// situation returns the effects of a step that depend only on the state in which it finds the cluster.
func (rd *readiness) situation(on spec.Set, at time.Duration) (e scenario.Effects) {
	if rd.worked {
		e |= scenario.FollowedWork
	}
	if rd.hasStarted() && rd.meetsReady(on, at) {
		e |= scenario.WasReady
	}
	return e
}

// meetsReady reports whether one of the given machines is ready at a time, while no server is starting.
func (rd *readiness) meetsReady(on spec.Set, at time.Duration) bool {
	meets := on == spec.Clients // the clients are always ready
	for m := 1; m < len(rd.names); m++ {
		if rd.isStarting(m) {
			return false
		}
		if !meets && on.Has(m) {
			meets = rd.readySince(m) != 0 && rd.plan.downUntil(m, at) <= at // no crash keeps it down
		}
	}
	return meets
}

// awaitReady holds a client back while a machine is starting.
func (rd *readiness) awaitReady() {
	for m := 1; m < len(rd.names); m++ {
		for rd.machines.lives[m].starting() && !rd.readyWaived {
			rd.awaitChange(compiled.Forever)
		}
	}
}

// checkReady waits until all machines are ready, but for those that stay down.
func (rd *readiness) checkReady() {
	if len(rd.Patterns) == 0 {
		return
	}
	if !rd.MayLeaveOut(spec.ReadyCheck) {
		rd.recovery.await(spec.Check{Name: spec.ReadyCheck, Holds: rd.unready})
	}
	rd.readyWaived = true
	rd.notify()
}

func (rd *readiness) unready() error {
	for _, m := range (rd.names.Servers() &^ rd.machines.lost()).Numbers() {
		l, name := &rd.machines.lives[m], rd.names[m]
		switch {
		case l.leaves:
		case l.starting():
			return fmt.Errorf("%s has not printed %q within c.Recovery%s", name, l.awaited[0], rd.machines.lastMessage(m).Quote(name))
		case !l.up && len(rd.Machines[m-1].Readiness) > 0:
			return fmt.Errorf("%s is down after start number %d%s", name, len(l.starts), rd.machines.lastMessage(m).Quote(name))
		}
	}
	return nil
}
