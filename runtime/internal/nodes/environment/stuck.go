//go:build go1.27

package environment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file says who waits for whom in nodes with goroutines. Package waits has the rules for a deadlock.

// endsAtDeadlock reports whether a deadlock fails the run before its other checks do.
func (w *World) endsAtDeadlock() bool {
	return w.course == nil || !w.course.Expects.DefersDeadlock(w.pace)
}

// checkCycles fails the run if goroutines have just begun to wait for each other's locks.
func (w *World) checkCycles() {
	if !w.Scheduler.TakeCycle() || !w.endsAtDeadlock() {
		return
	}
	for id := range w.honest(w.all()).Each {
		if e, now := w.Scheduler.Examine(id, w.machines[id].clock); e.KeepCycles() {
			w.failDeadlocked(id, e, now, "in a cycle")
		}
	}
}

// checkLocks fails the run if a goroutine has waited for half the time to recover for a lock that can never be released.
// It reports whether there is such a wait that is still shorter.
func (w *World) checkLocks() (isPending bool) {
	if w.Scheduler == nil {
		return false
	}
	for id := range w.honest(w.recovery.present).Each {
		if !w.Scheduler.WaitsForLock(id) {
			continue
		}
		e, now := w.Scheduler.Examine(id, w.machines[id].clock)
		e.KeepDeadlocked()
		if len(e.Locks) == 0 {
			continue
		}
		calm := min(now-e.Locks[0].Since, w.network.clock-w.recovery.healedAt)
		if calm < w.spec.Recovery/2 {
			isPending = true
		} else {
			w.failDeadlocked(id, e, now, fmt.Sprintf("after %v without faults", calm.Round(time.Second)))
		}
	}
	return isPending
}

// awaitLocks is the last check of a run that has passed all others.
func (w *World) awaitLocks() {
	if w.checkLocks() {
		w.wait(w.spec.Recovery / 2)
		w.checkLocks()
	}
}

func (w *World) failDeadlocked(id int, e *waits.Examination, now time.Duration, how string) {
	if w.over {
		return
	}
	_, sentences := e.Chain(now, e.AtLocks()...).Lines(course.Name(id))
	w.failFatally(wire.NodeDeadlockCheck, "in "+cmp.Or(e.Leaker(), e.Culprit()), "goroutines of %s wait for locks %s\n%s", course.Name(id), how, sentences)
	w.Facts = wire.Facts{Stalled: true, Chained: true}
}

// A waiting is a place at which goroutines of some nodes wait.
type waiting struct {
	waits.Blocked
	nodes course.Set
}

// waitings returns where the goroutines of the present nodes wait, except at locks. What is least like an idle node
// comes first: a wait that no loop has for its work, and then a place that some node lacks.
func (w *World) waitings() (all []waiting) {
	for id := range w.honest(w.recovery.present).Each {
		e, now := w.Scheduler.Examine(id, w.machines[id].clock)
		for _, b := range e.Blocked(now) {
			i := slices.IndexFunc(all, func(other waiting) bool { return b.SamePlace(other.Blocked) })
			if i < 0 {
				all = append(all, waiting{b, course.Only(id)})
				continue
			}
			all[i].nodes |= course.Only(id)
			all[i].Goroutines += b.Goroutines
			all[i].Longest = max(all[i].Longest, b.Longest)
		}
	}
	rank := func(x waiting) int {
		return slices.Index([]bool{!x.IsIdle, x.nodes != w.honest(w.recovery.present), true}, true)
	}
	slices.SortStableFunc(all, func(a, b waiting) int { return cmp.Or(rank(a)-rank(b), len(b.Calls)-len(a.Calls)) })
	return all
}

// traceWaits logs the blocked goroutines at the end of a stall, first those that wait for locks and their holders.
func (w *World) traceWaits() {
	remark := func(pos, sentence string) {
		pos, isLocked := strings.CutPrefix(pos, waits.LockMark)
		w.record(wire.Record{Kind: wire.Remark, Name: wire.RemarkWaiters, Pos: pos, Locked: isLocked, Text: "(" + sentence + ")"})
	}
	listed := map[string]int{} // goroutines, by position
	for id := range w.honest(w.recovery.present).Each {
		if !w.Scheduler.WaitsForLock(id) {
			continue
		}
		e, now := w.Scheduler.Examine(id, w.machines[id].clock)
		positions, sentences := e.Chain(now, e.AtLocks()...).Lines(course.Name(id))
		for i, sentence := range strings.Split(sentences, "\n") {
			pos := strings.Split(positions, "\n")[i]
			listed[pos]++
			remark(pos, sentence)
		}
	}
	for _, x := range w.waitings() {
		if x.Goroutines <= listed[x.Calls[0].Pos] {
			continue
		}
		who := "a goroutine waits"
		if x.Goroutines > 1 {
			who = fmt.Sprint(x.Goroutines, " goroutines wait")
		}
		sentence := fmt.Sprintf("on %v, %s %s for %s", x.nodes, who, x.Where(), x.Awaited)
		if x.Longest >= w.spec.Timeout {
			sentence += " (" + x.Longest.Round(time.Second).String() + " so far)"
		}
		remark(x.Calls[0].Pos, sentence)
	}
}
