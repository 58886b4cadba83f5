//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file says since when the cluster has been without faults, and checks that it then accepts requests.

// An AcceptCheck says that a healthy node does not reject an operation.
type AcceptCheck struct {
	Op     int
	After  time.Duration       // the time without faults after which the nodes are healthy
	Should func(node any) bool // or nil for every node
}

// A health has the latest fault of a run. Unlike a [mildness], it forgets faults that are long over.
type health struct {
	faultAt time.Duration // when any was last in force, on the network's clock; -never if none has been
	slowFor time.Duration // for how long readers have been stalled without a break
}

// SlowReader is the callback of [StreamEnd.Drain]. Any application may be that slow, so up to a timeout it is no fault.
const SlowReader = "reader"

// passHealth is called when time has passed.
func (w *World) passHealth(d time.Duration) {
	if len(w.spec.Accepts) == 0 && w.Scheduler == nil { // streams need goroutines
		return
	}
	h := &w.health
	h.slowFor += d
	if !slices.ContainsFunc(w.troubles, trouble.slowsReader) {
		h.slowFor = 0
	}
	if h.slowFor > w.spec.Timeout || w.hasFaultBeyondReaders() {
		h.faultAt = w.network.clock
	}
}

func (t trouble) slowsReader() bool { return t.Verb == course.Stall && t.Callback == SlowReader }

// isCalmSince reports whether no fault has been in force since a time on the network's clock. Clocks that have drifted
// apart stay so, and liars never stop.
func (w *World) isCalmSince(t time.Duration) bool {
	for id := range w.machines {
		if m := &w.machines[id]; m.isFaulty || m.clock != w.machines[0].clock {
			return false
		}
	}
	return w.health.faultAt <= t && !w.hasFaultBeyondReaders()
}

// dueCheck returns the check by which a node has to accept a request that it gets now, or nil.
func (m *machine) dueCheck(op int) *AcceptCheck {
	w := m.w
	i := slices.IndexFunc(w.spec.Accepts, func(c AcceptCheck) bool { return c.Op == op })
	if i < 0 || m.isBusy() {
		return nil
	}
	c := &w.spec.Accepts[i]
	if !w.isHealthy(c, w.network.clock) {
		return nil
	}
	m.inspect()
	if c.Should != nil && !c.Should(m.node) {
		return nil
	}
	w.Tally.noteOccasion(checkAccepted, w.spec.Ops[op].Name, Applied)
	return c
}

// isHealthy reports whether the cluster has been healthy since a time. After their first start the nodes get as long
// as after a fault.
func (w *World) isHealthy(c *AcceptCheck, since time.Duration) bool {
	return since >= c.After && w.Tally.Waived == "" && w.isCalmSince(since-c.After)
}

// checkRejection fails the run if the cluster has been healthy from a request to its rejection.
func (p *Process) checkRejection(id uint64, r *request) {
	if w := p.machine.w; r.due != nil && w.isHealthy(r.due, r.madeAt) {
		w.fail(checkAccepted, w.spec.Ops[r.op].Name, "%s rejects %s, although there has been no fault since %v before that request",
			course.Name(p.ID()), w.requestName(id), r.due.After)
	}
}
