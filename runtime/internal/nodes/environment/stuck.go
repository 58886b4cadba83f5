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

// checkCycles fails the run if goroutines have just begun to wait for each other's locks.
func (wd *watchdog) checkCycles() {
	if !wd.scheduler.TakeCycle() || !wd.current.endsAtDeadlock() {
		return
	}
	for id := range wd.current.honest(wd.current.all()).Each {
		if e, now := wd.scheduler.Examine(id, wd.processes.machines[id].now()); e.KeepCycles() {
			wd.failDeadlocked(id, e, now, "in a cycle")
		}
	}
}

// checkLocks fails the run if a goroutine has waited for half the time to recover for a lock that can never be released.
// It reports whether there is such a wait that is still shorter.
func (wd *watchdog) checkLocks() (isPending bool) {
	if wd.scheduler == nil {
		return false
	}
	for id := range wd.current.honest(wd.recovery.present).Each {
		if !wd.scheduler.WaitsForLock(id) {
			continue
		}
		e, now := wd.scheduler.Examine(id, wd.processes.machines[id].now())
		e.KeepDeadlocked()
		if len(e.Locks) == 0 {
			continue
		}
		calm := min(now-e.Locks[0].Since, wd.clocks.Now()-wd.recovery.healedAt)
		if calm < wd.current.spec.Recovery/2 {
			isPending = true
		} else {
			wd.failDeadlocked(id, e, now, fmt.Sprintf("after %v without faults", calm.Round(time.Second)))
		}
	}
	return isPending
}

// awaitLocks is the last check of a run that has passed all others.
func (wd *watchdog) awaitLocks() {
	if wd.checkLocks() {
		wd.stepper.wait(wd.current.spec.Recovery / 2)
		wd.checkLocks()
	}
}

func (wd *watchdog) failDeadlocked(id int, e *waits.Examination, now time.Duration, how string) {
	if wd.verdict.over {
		return
	}
	_, sentences := e.Chain(now, e.AtLocks()...).Lines(course.Name(id))
	wd.verdict.failFatally(wire.NodeDeadlockCheck, "in "+cmp.Or(e.Leaker(), e.Culprit()), "goroutines of %s wait for locks %s\n%s", course.Name(id), how, sentences)
	wd.verdict.Facts = wire.Facts{Stalled: true, Chained: true}
}

// A waiting is a place at which goroutines of some nodes wait.
type waiting struct {
	waits.Blocked
	nodes course.Set
}

// waitings returns where the goroutines of the present nodes wait, except at locks. What is least like an idle node
// comes first: a wait that no loop has for its work, and then a place that some node lacks.
func (wd *watchdog) waitings() (all []waiting) {
	for id := range wd.current.honest(wd.recovery.present).Each {
		e, now := wd.scheduler.Examine(id, wd.processes.machines[id].now())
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
		return slices.Index([]bool{!x.IsIdle, x.nodes != wd.current.honest(wd.recovery.present), true}, true)
	}
	slices.SortStableFunc(all, func(a, b waiting) int { return cmp.Or(rank(a)-rank(b), len(b.Calls)-len(a.Calls)) })
	return all
}

// traceWaits logs the blocked goroutines at the end of a stall, first those that wait for locks and their holders.
func (wd *watchdog) traceWaits() {
	remark := func(pos, sentence string) {
		pos, isLocked := strings.CutPrefix(pos, waits.LockMark)
		wd.timeline.record(wire.Record{Kind: wire.Remark, Name: wire.RemarkWaiters, Pos: pos, Locked: isLocked, Text: "(" + sentence + ")"})
	}
	listed := map[string]int{} // goroutines, by position
	for id := range wd.current.honest(wd.recovery.present).Each {
		if !wd.scheduler.WaitsForLock(id) {
			continue
		}
		e, now := wd.scheduler.Examine(id, wd.processes.machines[id].now())
		positions, sentences := e.Chain(now, e.AtLocks()...).Lines(course.Name(id))
		for i, sentence := range strings.Split(sentences, "\n") {
			pos := strings.Split(positions, "\n")[i]
			listed[pos]++
			remark(pos, sentence)
		}
	}
	for _, x := range wd.waitings() {
		if x.Goroutines <= listed[x.Calls[0].Pos] {
			continue
		}
		who := "a goroutine waits"
		if x.Goroutines > 1 {
			who = fmt.Sprint(x.Goroutines, " goroutines wait")
		}
		sentence := fmt.Sprintf("on %v, %s %s for %s", x.nodes, who, x.Where(), x.Awaited)
		if x.Longest >= wd.current.spec.Timeout {
			sentence += " (" + x.Longest.Round(time.Second).String() + " so far)"
		}
		remark(x.Calls[0].Pos, sentence)
	}
}
