package repro

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A reducer removes most steps of a long scenario, by delta debugging.
//
// Any change makes the rest of a run another one, and what was a lucky race is lost with it.
// So a candidate counts if it fails with any of some seeds for its steps. The reducer first
// finds the tail: the last steps, whose seeds decide the failure. It plays the body before that
// a few times, and from the snapshot at its end tries the tail as often as its chance requires.
type reducer struct {
	*shrinker
	tail    int           // how many steps
	retries int           // of the tail, for each body
	salt    uint64        // of the latest new seeds
	left    time.Duration // of the budget, in simulated time that is not shared with the best
}

const (
	fewSteps   = 4  // that need no reducer
	bodies     = 2  // of a candidate
	probes     = 6  // runs that measure the chance of a tail
	maxRetries = 16 // of a tail

	// The budget is that of so many runs of the scenario, and at least leastBudget.
	reducerRuns = 100
	leastBudget = 10 * time.Minute
	branchTime  = 200 * time.Millisecond // what starting a branch counts as
)

func (k *shrinker) reduce() {
	r := &reducer{shrinker: k, left: max(reducerRuns*k.best.length, leastBudget)}
	r.calibrate()
	r.keepEnd()
	r.removeKinds()
	for size := r.last() / 2; size > 0; size = smaller(size) {
		for end := r.last(); end > r.first(); end -= size {
			r.removeRange(max(end-size, r.first()), end)
		}
	}
}

func smaller(size int) int {
	if size == 1 {
		return 0
	}
	return (size + 1) / 2
}

// first and last bound the steps that may go. A wait at the start stays for now, because the
// snapshot there saves the machines' start; so does the horizon.
func (k *shrinker) first() int {
	if len(k.best.Steps) > 0 && isWait(k.best.Steps[0]) {
		return 1
	}
	return 0
}

func (k *shrinker) last() int {
	if k.cut {
		return len(k.best.Steps) - 1
	}
	return len(k.best.Steps)
}

// calibrate finds the shortest tail, of 1, 4, 16 and so on steps, that often passes with other seeds.
func (r *reducer) calibrate() {
	for r.tail, r.retries = 1, 0; ; r.tail *= 4 {
		from, hits := max(r.last()-r.tail, 0), 0
		for range probes {
			if o, ok := r.play(r.reseeded(r.best.Scenario, from), from, from); ok && r.fails(o) {
				hits++
			}
		}
		if hits < probes-1 {
			r.retries = min(2*probes/max(hits, 1), maxRetries) - 1
			if hits == 0 {
				r.retries = maxRetries
			}
			return
		}
		if from == 0 { // chance plays no part
			r.tail = 0
			return
		}
	}
}

func (r *reducer) reseeded(s *scenario.Scenario, from int) *scenario.Scenario {
	r.salt++
	return reseeded(s, from, r.salt)
}

// keepEnd tries the last few steps alone. What has led a search to a state is often not needed
// to get there.
func (r *reducer) keepEnd() {
	for n := 1; r.first()+2*n < r.last(); n *= 2 {
		if first, end := r.first(), r.last()-n; r.try(r.best.remove(closeGap, func(i int) bool { return first <= i && i < end })) {
			return
		}
	}
}

// removeKinds tries to do without all steps of a kind: those that wait for a time, for a state, or
// act at a time.
func (r *reducer) removeKinds() {
	for _, kind := range []func(scenario.Step) bool{
		isWait,
		func(s scenario.Step) bool { return s.Verb == scenario.Wait },
		func(s scenario.Step) bool { return !triggered(s) },
	} {
		w, first, last := r.best, r.first(), r.last()
		r.try(w.remove(keepTimes, func(i int) bool { return first <= i && i < last && kind(w.Steps[i]) }))
	}
}

// removeRange tries to do without the steps from i until j. If they took much of the run, it
// tries first to do without that time as well.
func (r *reducer) removeRange(i, j int) {
	w, paces := r.best, []pace{keepTimes}
	if 8*w.span(i, j) > w.length {
		paces = []pace{closeGap, keepGap}
	}
	tried := ""
	for _, p := range paces {
		c := w.remove(p, func(n int) bool { return i <= n && n < j })
		if c == nil || string(c.Format()) == tried {
			continue
		}
		if tried = string(c.Format()); r.try(c) {
			return
		}
	}
}

// try makes c the best, with other seeds if need be, if it fails with any. It may be nil.
func (r *reducer) try(c *scenario.Scenario) bool {
	if c == nil {
		return false
	}
	changed := common(c, r.best.Scenario)
	tail := max(r.last()-(len(r.best.Steps)-len(c.Steps))-r.tail, 0)
	for body := range bodies {
		if body > 0 {
			c = r.reseeded(c, min(changed, tail))
		}
		for retry, from := 0, min(changed, tail); retry <= r.retries; retry, from = retry+1, tail {
			if retry > 0 {
				c = r.reseeded(c, tail)
			}
			o, ok := r.play(c, from, tail)
			if ok && r.fails(o) {
				r.best = witnessOf(c, o)
				return true
			}
			if !ok || len(o.Played.Acted) < tail { // the body has not led there
				break
			}
		}
	}
	return false
}

// play runs a scenario that is like an earlier one until step from, and like later ones until
// step tail. It reports false if there was no run, or that has not ended in order.
func (r *reducer) play(s *scenario.Scenario, from, tail int) (o wire.Outcome, ok bool) {
	if r.err != nil || r.left <= 0 {
		return o, false
	}
	if r.retries == 0 {
		tail = from
	}
	if o, ok = r.branch(s, wire.Shortcut{Shared: tail + 1, Cut: r.cut}); !ok {
		r.left -= r.best.length
		return o, false
	}
	run := witness{acted: o.Played.Acted}
	r.left -= time.Duration(o.Played.Digest.Length) - run.before(from) + branchTime
	return o, true
}
