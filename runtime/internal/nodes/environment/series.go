//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file keeps the promise of a harness's LongestFault. Two faults in a row are one long fault to a node, and
// shrinking merges them. So the world enforces the bound, whoever has made the steps.

// calmTimeouts is for how many timeouts nothing may be wrong between two series, so that nodes hear from each other.
const calmTimeouts = 4

// A series is a sequence of faults with too little calm between them.
type series struct {
	isOn    bool
	isSpent bool          // it has reached the bound, so its faults have ended and no others can begin
	lasted  time.Duration // since its first fault
	calm    time.Duration // since its latest fault
}

// admit reports whether a step may act. It shortens an Advance, during which no message arrives, to what is left of the
// series.
func (w *World) admit(s *course.Step) bool {
	if !w.spec.FaultsBounded || !s.Verb.Disturbs() {
		return true
	}
	left := w.spec.LongestFault - w.series.lasted
	if w.series.isSpent || left <= 0 {
		w.Tally.Shortened = true
		return false
	}
	w.series.isOn = true
	w.series.calm = 0
	if s.Verb == course.Advance {
		s.Time = min(s.Time, left)
		w.series.lasted += s.Time
	}
	return true
}

// untilSeriesChanges returns how long it is until the series is spent or over.
func (w *World) untilSeriesChanges() time.Duration {
	switch {
	case !w.series.isOn:
		return never
	case w.series.isSpent:
		return calmTimeouts*w.spec.Timeout - w.series.calm
	}
	return max(w.spec.LongestFault-w.series.lasted, 0)
}

// passSeries adds time to the series.
func (w *World) passSeries(d time.Duration) {
	s := &w.series
	if !s.isOn {
		return
	}
	s.lasted += d
	if s.isSpent || !w.isDisturbed() {
		s.calm += d
	}
	if s.calm >= calmTimeouts*w.spec.Timeout {
		*s = series{}
	}
}

// endSeries ends all faults if the series has reached the bound.
func (w *World) endSeries() {
	if w.series.isSpent || w.untilSeriesChanges() > 0 || w.mustStop() {
		return
	}
	w.series.isSpent = true
	if w.isDisturbed() {
		w.Tally.Shortened = true
		w.series.calm = 0
		w.traceSpent()
		w.take(course.Step{Verb: course.Heal})
		w.take(course.Step{Verb: course.Start, Nodes: w.all()})
	}
}

// isDisturbed reports whether any fault is in force.
func (w *World) isDisturbed() bool { return len(w.troubles) > 0 || w.hasFaultBeyondReaders() }

// hasFaultBeyondReaders is like isDisturbed, but ignores the stalls of [SlowReader].
func (w *World) hasFaultBeyondReaders() bool {
	n := &w.network
	hasTrouble := slices.ContainsFunc(w.troubles, func(t trouble) bool { return !t.slowsReader() })
	if hasTrouble || len(n.filters) > 0 || n.postponed.InFlight() > 0 {
		return true
	}
	for id := range w.machines {
		m := &w.machines[id]
		isDelayed := slices.ContainsFunc(m.holds, func(h hold) bool { return !h.isSleep && h.callback != SlowReader })
		if !m.runs() || isDelayed || m.crashAwaitsCall() || n.held[id] != 0 {
			return true
		}
	}
	return false
}
