package experiments

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// That a failure goes away without something shows that it is needed, but not why. The controls of this file try
// something weaker in its place.

// adopt makes a scenario the subject of all further experiments if it has the failure, and reports whether it has.
func (q *inquiry) adopt(s *scenario.Scenario) bool {
	t := q.trail(experiment.Variant{Scenario: s})
	if !t.fails || len(q.Needed) > 0 && len(t.Acted) <= slices.Max(q.Needed) {
		return false
	}
	q.Scenario, q.base = s, t
	return true
}

// killSuffices tries a kill in place of a power cut, and goes on with the kill if the run fails too.
func (q *inquiry) killSuffices(step int) bool {
	marks := q.base.acted(step)
	hasFiles := q.base.changesDisk(marks, never)
	if !q.adopt(edit.Killed(q.Scenario, step)) {
		return false
	}
	so := ", so an fsync alone is no fix"
	switch {
	case !hasFiles:
		so = ""
	case slices.ContainsFunc(q.Needed, func(i int) bool { return q.Scenario.Steps[i].Verb == scenario.PowerCut }):
		so = ", so what that power cut loses does not matter"
	}
	q.Note("A kill in place of the power cut of step %d fails too%s.", step, so)
	return true
}

// killBefore tries a kill just before a write that a power cut loses, which leaves the disk without that write too.
// It reports whether the run fails.
func (q *inquiry) killBefore(step int, lost wire.Point) bool {
	marks := q.base.acted(step)
	if len(marks) != 1 || lost.Number < 2 || lost.At <= q.base.armed(step) {
		return false
	}
	v := freeOf(edit.Killed(q.Scenario, step), marks[0])
	v.Step, v.Point = step, lost.Number-1
	return q.FailsOnce(v)
}

// restartSuffices tries a plain restart in place of a disk error, at the time of a call that fails in some run.
// It goes on with the restart if that is all that the error does. A kill at that call may also fail because it
// leaves the same work undone, so the error has to end the process, or a kill before the fault has to fail too.
func (q *inquiry) restartSuffices(step int, run experiment.Variant, call wire.Point) bool {
	early := edit.Steps(edit.Killed(q.Scenario, step), func(s *scenario.Step) { s.For, s.Outage = 10*time.Millisecond, false }, step)
	killed := edit.Shifted(early, call.At-q.base.Acted[step], step)
	if !q.FailsOnce(experiment.Variant{Scenario: killed}) {
		return false
	}
	earlier := edit.Shifted(early, -(q.base.Acted[step]-q.base.armed(step))/3, step)
	switch {
	case q.endsAfter(run, call) && q.adopt(killed):
		q.Note("The error of step %d ends the process, and a plain restart at that moment fails too.", step)
	case earlier != nil && q.FailsOnce(experiment.Variant{Scenario: early}) && q.FailsOnce(experiment.Variant{Scenario: earlier}) && q.adopt(killed):
		q.Note("A plain restart in place of the error of step %d fails too, also at other moments.", step)
	default:
		return false
	}
	return true
}

// endsAfter reports whether the process of a call ends soon after that call, and before the next step acts.
func (q *inquiry) endsAfter(run experiment.Variant, call wire.Point) bool {
	until := call.At + time.Second
	if next := slices.IndexFunc(q.base.Acted, func(at time.Duration) bool { return at > call.At }); next >= 0 {
		until = min(until, q.base.Acted[next])
	}
	o := q.Lab.One(run.Census())
	return slices.ContainsFunc(o.Records(), func(r wire.Record) bool {
		return r.Kind == wire.Ended && r.Machine == call.Machine && call.At <= r.At && r.At < until
	})
}

// failsElsewhere reports whether a crash also does harm at four of five moments after its window. The window then
// ends only at a rare harmless moment. The golden ratio keeps the moments out of step with any ticker.
func (s *slide) failsElsewhere(w window) bool {
	from, harmless := s.points[w.last+1].At, 0
	for n := 1.0; n <= 5 && harmless < 2; n++ {
		at := from + time.Duration(math.Mod(n*math.Phi, 1)*float64(s.free.Until-from))
		if !s.fails(s.at(lastUntil(s.points, at))) {
			harmless++
		}
	}
	return harmless < 2
}

// closesByClock reports whether time closes a window, and not the next call. The control crashes in the window, but
// starts the machine again as late as the harmless crash after that call does.
func (s *slide) closesByClock(w window) bool {
	gap := s.points[w.last+1].At - s.points[w.last].At
	return s.Scenario.Steps[s.step].For > 0 && gap > 100*time.Microsecond &&
		!s.fails(s.at(w.last).Edited(s.step, func(step *scenario.Step) { step.For += gap }))
}

// failsWithout reports whether a delay also does harm if the goroutine of a point is delayed, from an instant
// until well after the delay has ended at another. If it does not, passes says whether the run has no other failure.
func (p probe) failsWithout(rival wire.Point, delay experiment.Variant, from, ends time.Duration) (fails, passes bool) {
	delay.Experiment = wire.Experiment{Machine: rival.Machine, Delayed: rival.Goroutine, From: from, Until: ends + 5*nearby, Sites: true}
	if p.FailsOnce(delay) {
		return true, false
	}
	passes = p.Lab.One(delay.InLab()).Ending == wire.OK
	delay.SaltAt = ends // with earlier salt, another goroutine could have that number
	return p.tries > 1 && p.fails(delay), passes
}
