package experiments

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// crashHorizon is how much later than in the failing run a crash is tried.
const crashHorizon = 3 * time.Second

// A slide is a step that can act at any of some points.
type slide struct {
	probe
	free   experiment.Variant // the run in which the step does not act
	trail  trail              // of that run
	points []wire.Point
}

// slideOf makes the run in which a step never acts, and selects its points from those of the step's machine.
func (p probe) slideOf(free experiment.Variant, selects func(wire.Point) bool) *slide {
	free.Step, free.Point = p.step, wire.NoPoint
	s := &slide{probe: p, free: free, trail: p.trail(free)}
	s.points = ordered.Filter(s.trail.Trail, func(point wire.Point) bool {
		return point.Number > 0 && point.Machine == free.Machine && point.At > p.base.armed(p.step) && selects(point)
	})
	return s
}

// at returns the run in which the step acts after the point with some index.
func (s *slide) at(i int) experiment.Variant {
	v := s.free
	v.Point = s.points[i].Number
	return v
}

// A window is the points of a slide at which the step makes the run fail.
type window struct {
	first, last, known int  // indexes; known is that of the failing run
	begins, ends       bool // the step has been harmless at the point before the first, or after the last
}

// windowAt finds the window around a point, and reports whether the step makes the run fail there.
func (s *slide) windowAt(point int) (w window, ok bool) {
	fails := func(i int) bool { return 0 <= i && i < len(s.points) && s.fails(s.at(i)) }
	if w.known = point; !fails(w.known) {
		if w.known++; !fails(w.known) { // it may have come in the midst of a call
			return w, false
		}
	}
	w.first, w.begins = lab.Edge(w.known, -1, fails)
	w.last, w.ends = lab.Edge(w.known, len(s.points), fails)
	return w, true
}

// crash finds the two system calls between which a machine must not end. What only changes its memory makes
// no difference to a crash.
func (q *inquiry) crash(step int) *experiment.Cause {
	marks := q.base.acted(step)
	if len(marks) != 1 || q.Scenario.Steps[step].When.Window() || len(q.Confirmed()) > 0 && q.Scenario.Steps[step].When == nil {
		return nil
	}
	return q.crashAt(step, q.Scenario, marks[0].At)
}

// freeOf returns the run of a scenario in which the crash with some mark can be moved. It lasts beyond the
// horizon, because a run that ends before its crash would seem to pass.
func freeOf(s *scenario.Scenario, mark wire.Point) experiment.Variant {
	return experiment.Variant{Scenario: s, Experiment: wire.Experiment{Machine: mark.Machine, It: mark.Name, Until: mark.At + crashHorizon + nearby}}
}

// crashAt is like crash, for a scenario that fails if its step acts at some instant.
func (q *inquiry) crashAt(step int, of *scenario.Scenario, at time.Duration) *experiment.Cause {
	p, steady := q.probeOf(step)
	if !steady {
		return nil
	}
	mark := q.base.acted(step)[0]
	s := p.slideOf(freeOf(of, mark), func(p wire.Point) bool { return p.At < mark.At+crashHorizon })
	w, ok := s.windowAt(lastUntil(s.points, at))
	if !ok {
		return nil
	}
	if !w.ends || s.failsIfLonger(w.last+1) {
		return s.restart(w)
	}
	if !s.answersEarly(w) && s.failsElsewhere(w) {
		return s.anyRestart(w)
	}
	if s.closesByClock(w) {
		q.Note("What matters about step %d is when %s starts again, and not which call it interrupts.", step, mark.Machine)
		return nil
	}
	ends := "ends"
	if q.Scenario.Steps[step].Verb == scenario.Stop {
		ends = "gets SIGTERM"
	}
	c := &experiment.Cause{Kind: experiment.Crash, Step: step, Change: "if it " + ends + " one system call later"}
	before, passing := s.trail.place("before", s.points[w.last+1]), []experiment.Variant{s.at(w.last + 1)}
	c.Sentence, c.Places = fmt.Sprintf("%s %s before the %s in %s", mark.Machine, ends, s.points[w.last+1].Kind, before.Function()), []experiment.Place{before}
	if w.begins {
		after := s.trail.place("after", s.points[w.first])
		first, second := experiment.DistinctFunctions(after, before)
		c.Sentence = fmt.Sprintf("%s %s between the %s in %s and the %s in %s", mark.Machine, ends, s.points[w.first].Kind, first, s.points[w.last+1].Kind, second)
		c.Change, c.Places, passing = "if it "+ends+" just outside that window", slices.Insert(c.Places, 0, after), append(passing, s.at(w.first-1))
	}
	if !slices.ContainsFunc(c.Places, func(p experiment.Place) bool { return len(p.Stack) > 0 }) { // it would point at no code
		return nil
	}
	switch {
	case !s.needsPowerCut(w.known):
	case s.losesData(w.known):
		c.Control = "A kill there is harmless, so the bug is in what the power cut loses."
	default:
		c.Control = "A kill there is harmless, but no file loses anything: unlike a kill, a power cut closes no connection."
	}
	return q.Confirm(c, s.at(w.known), passing...)
}

// answersEarly reports whether a window opens with an answer to a client, closes with a change of the disk, and
// fails a check. A server that acknowledges before it stores has such a window open most of the time, so a crash
// elsewhere is no control for it.
func (s *slide) answersEarly(w window) bool {
	opens, closes := s.points[w.first], s.points[w.last+1]
	return w.begins && opens.Kind == wire.PointSend && opens.Name == scenario.Clients && closes.Kind != wire.PointSend && !s.base.exits
}

// needsPowerCut reports whether the step is a power cut that does no harm at a point if it is only a kill.
func (s *slide) needsPowerCut(point int) bool {
	return s.free.Scenario.Steps[s.step].Verb == scenario.PowerCut && s.isHarmless(s.at(point).Edited(s.step, func(step *scenario.Step) { step.Verb = scenario.Kill }))
}

// losesData reports whether a power cut at a point takes something from a disk. It assumes so if the machine has
// files, and the run that would show it does not fail.
func (s *slide) losesData(point int) bool {
	if !s.trail.changesDisk(s.base.acted(s.step), s.points[point].At) {
		return false
	}
	o := s.Lab.One(s.at(point).Census())
	return !s.Lab.Same(o) || slices.ContainsFunc(o.Records(), func(r wire.Record) bool {
		return r.Kind == wire.Disk && r.Machine == s.free.Machine && (r.Name == wire.DiskLost || r.Name == wire.DiskTorn)
	})
}

// failsIfLonger reports whether a crash after a harmless point does harm if the machine stays down for longer. What
// matters then is that others miss the machine, and not what it has left undone.
func (s *slide) failsIfLonger(point int) bool {
	const long = time.Second
	down := s.Scenario.Steps[s.step].For
	return 0 < down && down < long && s.fails(s.at(point).Edited(s.step, func(step *scenario.Step) { step.For = long }))
}

// restart returns what is known of a crash that does harm however late it comes.
func (s *slide) restart(w window) *experiment.Cause {
	c := &experiment.Cause{Kind: experiment.Restart, Step: s.step, Sentence: fmt.Sprintf("no later system call was found that makes a restart of %s harmless", s.free.Machine)}
	if w.begins {
		c.Places = []experiment.Place{s.trail.place("after", s.points[w.first])}
		if s.isHarmless(s.at(w.first - 1)) {
			c.Sentence += ". It is harmless before this call"
		} else {
			c.Sentence += ". Before this call it fails in another way"
		}
		s.Twins = append(s.Twins, experiment.Twins{Step: s.step, Failing: s.at(w.first), Passing: []experiment.Variant{s.at(w.first - 1)}})
	}
	return c
}

// anyRestart returns what is known of a crash that is harmless only at rare moments. If a machine fails to start,
// the call that happens to prevent that is not named: the stack of its end says more.
func (s *slide) anyRestart(w window) *experiment.Cause {
	c := &experiment.Cause{Kind: experiment.Restart, Step: s.step, Sentence: fmt.Sprintf("almost any restart of %s does it", s.free.Machine)}
	if !s.base.exits && s.isHarmless(s.at(w.last+1)) {
		c.Places = []experiment.Place{s.trail.place("harmless", s.points[w.last+1])}
		c.Sentence += ", but not one right after this call"
	}
	s.Twins = append(s.Twins, experiment.Twins{Step: s.step, Failing: s.at(w.known), Passing: []experiment.Variant{s.at(w.last + 1)}})
	return c
}
