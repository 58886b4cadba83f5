//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file keeps the promise of a harness's LongestFault. Two faults in a row are one long fault to a node, and
// shrinking merges them. So the world enforces the bound, whoever has made the steps.

// A series is a sequence of faults with too little calm between them.
type series struct {
	isOn    bool
	isSpent bool          // it has reached the bound, so its faults have ended and no others can begin
	lasted  time.Duration // since its first fault
	calm    time.Duration // since its latest fault
}

// admit reports whether a step may act. It shortens an Advance, during which no message arrives, to what is left of the
// series.
func (fs *faults) admit(s *course.Step) bool {
	if !fs.current.spec.FaultsBounded || !s.Verb.Disturbs() {
		return true
	}
	left := fs.current.spec.LongestFault - fs.series.lasted
	if fs.series.isSpent || left <= 0 {
		fs.tally.Shortened = true
		return false
	}
	fs.series.isOn = true
	fs.series.calm = 0
	if s.Verb == nemesis.Advance {
		s.Time = min(s.Time, left)
		fs.series.lasted += s.Time
	}
	return true
}

// untilSeriesChanges returns how long it is until the series is spent or over.
func (fs *faults) untilSeriesChanges() time.Duration {
	switch {
	case !fs.series.isOn:
		return clock.Never
	case fs.series.isSpent:
		return fs.current.spec.Calm() - fs.series.calm
	}
	return max(fs.current.spec.LongestFault-fs.series.lasted, 0)
}

// passSeries adds time to the series.
func (fs *faults) passSeries(d time.Duration) {
	s := &fs.series
	if !s.isOn {
		return
	}
	s.lasted += d
	if s.isSpent || !fs.isDisturbed() {
		s.calm += d
	}
	if s.calm >= fs.current.spec.Calm() {
		*s = series{}
	}
}

// isDisturbed reports whether any fault is in force.
func (fs *faults) isDisturbed() bool { return len(fs.troubles) > 0 || fs.hasFaultBeyondReaders() }

// hasFaultBeyondReaders is like isDisturbed, but ignores the stalls of [SlowReader].
func (fs *faults) hasFaultBeyondReaders() bool {
	hasTrouble := slices.ContainsFunc(fs.troubles, func(t trouble) bool { return !t.slowsReader() })
	if hasTrouble || fs.network.HasFault() {
		return true
	}
	for id := range fs.processes.machines {
		m := &fs.processes.machines[id]
		isDelayed := slices.ContainsFunc(m.delays, func(h delay) bool { return !h.isSleep && h.callback != SlowReader })
		if !m.runs() || isDelayed || m.crashAwaitsCall() {
			return true
		}
	}
	return false
}
