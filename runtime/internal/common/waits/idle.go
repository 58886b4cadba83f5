//go:build go1.27

package waits

import (
	"slices"
	"strings"
	"time"
)

// This file tells goroutines that are stuck from those that wait for work.

// KeepDeadlocked leaves out the waits for locks that may be a part of normal work.
//
// Workers may take turns at waiting for the next connection, and a sync.Once may run for ever. So a long wait
// is a deadlock only if the lock can never be released, or if it holds up a request whose client has given up.
func (e *Examination) KeepDeadlocked() {
	e.Keep(func(w *Wait) bool {
		takesTurns := e.takesTurns(w)
		return w.Abandoned && !takesTurns || e.isEndless(w, w, !takesTurns, map[*Wait]bool{})
	})
}

// takesTurns reports whether a goroutine waits for a lock at the place where the holder has taken it.
func (e *Examination) takesTurns(w *Wait) bool {
	return slices.ContainsFunc(w.Partners, func(p Partner) bool { return isAt(e.stacks[w.Goroutine], p.Calls[0].Pos) })
}

// isEndless reports whether a wait that holds up the first one can never end. With guess it also follows the
// partners at channels, and the first wait then counts only from the latest wait on its way.
func (e *Examination) isEndless(first, w *Wait, guess bool, onWay map[*Wait]bool) bool {
	if onWay[w] {
		return true
	}
	stack := e.stacks[w.Goroutine]
	if len(w.Partners) > 0 && strings.HasPrefix(w.Partners[0].Calls[0].Func, "sync.(*Once).") && !w.Abandoned && e.runsForEver(w.Partners[0]) {
		return false
	}
	if w.Leaked || waitsForEver(stack) {
		return true
	}
	onWay[w] = true
	defer delete(onWay, w)
	for _, p := range w.Partners {
		holds, next := p.Role == roleHolds, e.waits[p.Goroutine]
		switch {
		case p.Signal, !holds && !guess:
		case holds && p.Goroutine == 0:
			return true
		case next != nil && (holds || next != w) && len(onWay) < mostLinks && e.isEndless(first, next, guess, onWay):
			if !holds && first.Since < w.Since {
				first.Since = w.Since
			}
			return true
		}
	}
	return false
}

// runsForEver reports whether the holder of a lock waits in a select without cases, as the end of a main function does.
func (e *Examination) runsForEver(holder Partner) bool {
	return awaited(e.stacks[holder.Goroutine]) == "ever"
}

func waitsForEver(stack string) bool {
	return awaited(stack) == "ever" || awaited(stack) == "a nil channel"
}

// Abandoned returns the requests whose clients have gone, and that have waited since some time. Those that can
// never end come first.
func (e *Examination) Abandoned(since time.Duration) (requests []*Wait) {
	for _, leaked := range []bool{true, false} {
		for _, g := range e.Select(func(_ string, w *Wait) bool { return w != nil && w.Abandoned && w.Leaked == leaked && w.Since <= since }) {
			requests = append(requests, e.waits[g])
		}
	}
	return requests
}

// Continue counts the waits of the requests that an earlier examination had too from that one. A request that
// polls begins a new wait at each turn.
func (e *Examination) Continue(earlier *Examination) {
	for g, w := range e.waits {
		if old := earlier.waits[g]; old != nil && old.Abandoned && w.Abandoned && w.Owes && !AtLock(e.stacks[g]) {
			w.Since = old.Since
		}
	}
}
