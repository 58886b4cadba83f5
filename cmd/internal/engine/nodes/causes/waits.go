package causes

import (
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds where the leaked or stuck goroutines of a failure of nodes wait.

// A wait is the place of a goroutine that is leaked or stuck.
type wait struct {
	place cause.Place
	stack []wire.Frame

	isLeaked bool // its node has stopped
	isMoving bool // it goes from wait to wait in a loop, so only the function of its place counts
}

func waitOf(w wire.Waiter) wait {
	return wait{place: cause.PlaceOf(w.Stack), stack: w.Stack, isLeaked: w.IsLeaked, isMoving: !w.IsStuck}
}

// isAt reports whether a waiter is at the place of w.
func (w wait) isAt(other wire.Waiter) bool {
	if w.isMoving || w.isLeaked && !other.IsStuck {
		return slices.EqualFunc(w.place, cause.PlaceOf(other.Stack), func(a, b wire.Frame) bool { return a.Func == b.Func })
	}
	return w.place.Begins(other.Stack)
}

func (w wait) isIn(r *run) bool { return slices.ContainsFunc(r.outcome.Played.Waiters, w.isAt) }

// waitsOf returns the waits of a failing run. After a stop, these are all goroutines of the node. In another stall they
// are those that are stuck, unless their calls are among the usual ones, such as those of a loop that waits for work.
func waitsOf(o wire.Outcome, usual []wire.Waiter) (all []wait) {
	if !stalls(o) {
		return nil
	}
	for _, w := range o.Played.Waiters {
		isUsual := slices.ContainsFunc(usual, func(other wire.Waiter) bool { return cause.Place(w.Stack).Begins(other.Stack) })
		if o.Check == wire.StoppedCheck || w.IsStuck && !isUsual {
			all = append(all, waitOf(w))
		}
	}
	return all
}

// findWaits sets the waits of c, given those of its passing runs.
func (c *finding) findWaits(usual []wire.Waiter) {
	if o := c.failing[0].outcome; o.Check == wire.StoppedCheck || len(c.passing) > 0 {
		c.waits = waitsOf(o, usual)
	}
}

// leaks reports whether the failure of c is that goroutines are left once their node has stopped.
func (c *finding) leaks() bool { return len(c.waits) > 0 && c.waits[0].isLeaked }

// waitsIn reports whether a run has all waits of c. Without any, nothing shows that another operation or function in
// its key is the same bug.
func (c *finding) waitsIn(r *run) bool {
	if len(c.waits) == 0 {
		return cause.HasSameState(c.Key, r.outcome.Key)
	}
	return !slices.ContainsFunc(c.waits, func(w wait) bool { return !w.isIn(r) })
}

// mayWaitLike reports whether the waits of two causes allow that they are one bug. Each leaked goroutine is a bug, so
// those have to be the same. In a stall, further goroutines may be stuck behind those that matter.
func (c *finding) mayWaitLike(other *finding) bool {
	isWithin, contains := c.waitsIn(other.failing[0]), other.waitsIn(c.failing[0])
	if c.leaks() || other.leaks() {
		return isWithin && contains
	}
	return isWithin || contains
}

// A leak is a leaked goroutine that no cause explains.
type leak struct {
	outcome wire.Outcome // of a run that leaks it
	wait    wait
}

// otherLeak returns a goroutine that r leaks beside those of some causes, or nil.
func (r *run) otherLeak(causes []*finding) *leak {
	for _, waiter := range r.outcome.Played.Waiters {
		explains := func(c *finding) bool {
			return c.waitsIn(r) && slices.ContainsFunc(c.waits, func(own wait) bool { return own.isAt(waiter) })
		}
		if waiter.IsLeaked && !slices.ContainsFunc(causes, explains) {
			return &leak{r.outcome, waitOf(waiter)}
		}
	}
	return nil
}

// isIn reports whether a scenario has the failure of a lab, and leaks the goroutine.
func (k *leak) isIn(l *lab.Lab, s *scenario.Scenario) bool {
	r := record(l, lab.Variant{Scenario: s}, false)
	return r != nil && k.wait.isIn(r)
}

// isolate shrinks a scenario briefly, so that it leaks the goroutine of k and few others. The key names the goroutine
// that has waited longest, so it may change.
func (k *leak) isolate(ctx context.Context, h repro.Harness, s *scenario.Scenario) (cause.Ascription, error) {
	l := lab.New(ctx, h, func(o wire.Outcome) bool { return o.Check == wire.StoppedCheck })
	smaller, err := shrinkBriefly(ctx, h, l, s, func(s *scenario.Scenario) bool { return k.isIn(l, s) })
	if err != nil {
		return cause.Ascription{}, err
	}
	l.SetBudget(ctx)
	if r := record(l, lab.Variant{Scenario: smaller}, false); r != nil && k.wait.isIn(r) {
		s, k.outcome = smaller, r.outcome
	}
	return cause.Ascription{Rest: s, Place: k.wait.place.String(), Leak: &cause.Leak{Outcome: k.outcome, IsIn: k.isIn}}, l.Err()
}
