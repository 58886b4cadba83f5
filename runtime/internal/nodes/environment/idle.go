//go:build go1.27

package environment

import (
	"cmp"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has the last checks of a recovery: the nodes go quiet, and then they stop.

// awaitQuiet waits for a period in which no node sends too much, and reports whether there was one.
func (r *recovery) awaitQuiet() bool {
	q := r.current.spec.Checks.Quiet
	if q.Period == 0 || r.hasPassed(check.GoesQuiet, 0) {
		return true
	}
	defer func() { r.countsTraffic = false }()
	for waited := q.Period; !r.verdict.over; waited += q.Period {
		r.countsTraffic, r.namesTraffic = true, waited >= r.current.spec.Recovery
		r.checks.Observe(check.Event{Kind: check.Period})
		r.tally.chronicler.noteOnly(check.GoesQuiet)
		r.waitLong(q.Period)
		s := r.checks.Poll(r.newPoll(check.Idle, 0))
		if s == nil {
			r.tally.Settled = r.tally.Settled || r.tally.Messages > 0
			return !r.verdict.over
		}
		if r.giveUpIfDue(int(waited*pollsPerTimeout/r.current.spec.Timeout), s) {
			break
		}
		if r.hasPassed(check.GoesQuiet, 0) {
			return true
		}
	}
	return false
}

// waitLong is wait for a time that might otherwise look like a hang.
func (r *recovery) waitLong(d time.Duration) {
	for piece := course.Patience * r.current.spec.Timeout; d > 0 && !r.verdict.over; d -= piece {
		r.stepper.wait(min(d, piece))
		probe.Step()
	}
}

// stopNodes stops one node after the other, each while the later ones still run. It calls the function of c.Stops, ends
// the node's test, and waits for both. With c.Stops it also waits until the node's goroutines have ended.
func (r *recovery) stopNodes() {
	stop := r.current.spec.Checks.Stop
	r.tally.chronicler.noteStopping()
	r.current.started = r.current.started && stop != nil // other harnesses do not expect c.Always to miss a node
	for id := range r.processes.machines {
		m := &r.processes.machines[id]
		if r.verdict.over || m.node == nil || m.isFaulty || stop == nil && !m.process.Test.needsEnd() {
			continue
		}
		r.tally.Waived = cmp.Or(r.tally.Waived, check.Stopping) // its peers may give up
		node := m.node
		p := m.process
		m.node = nil // so that it gets no more requests, and no check sees it
		p.isStopped = true
		m.timers.StopOwn()
		m.trace("is stopped")
		m.run(task{kind: firing, timer: func() {
			if stop != nil {
				stop(node)
			}
			p.Test.endTest()
			p.hasStopped = true
		}})
		s := &check.Stall{Check: check.Test, Index: id, Why: func() string { return "a cleanup of " + course.Name(id) + " has not returned" }}
		isBusy := func() bool { return !p.hasStopped }
		if stop != nil {
			s = &check.Stall{Check: check.Stops, Index: id}
			isBusy = func() bool { return r.scheduler.Goroutines(id) > 0 }
		}
		for poll := 0; !r.verdict.over && !p.ended && isBusy() && !r.hasPassed(s.Check, id); poll++ {
			if r.giveUpIfDue(poll, s) {
				return
			}
			r.stepper.wait(r.current.spec.Timeout / pollsPerTimeout)
		}
		r.tally.Settled = r.tally.Settled || stop != nil
	}
	r.tally.chronicler.noteOnly(check.Stops)
	if r.tally.Waived == check.Stopping {
		r.tally.Waived = ""
	}
}

const Stopping = "the nodes were stopping"
