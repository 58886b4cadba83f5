//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file lets a climb deliver an old message right after a stage. Such a message is a straggler. It has to be put
// aside before the stage, and a fault with a random duration seldom ends at that moment.

// appendStraggler appends steps that put aside the first message of some links until a release. If the harness allows
// it, half of the time that is a copy, which leaves the run as it would have been.
func (s *Search) appendStraggler(steps []course.Step, setup *course.Setup, from, to course.Set) []course.Step {
	allows := func(t course.Step) bool { return t.Needs(setup.Nodes)&^setup.Faults == 0 }
	duplicate := course.Step{Verb: course.Duplicate, Nodes: from, To: to}
	postpone := course.Step{Verb: course.Postpone, Nodes: from, To: to}
	if from == 0 || to == 0 || !allows(postpone) {
		return steps
	}
	if allows(duplicate) && s.chance(0.5) {
		steps = append(steps, duplicate)
	}
	return append(steps, postpone)
}

// insertStraggler puts aside messages to a node somewhere in the course, and reports whether it has. It does so after an
// action, since few messages are on their way at the end of a wait.
func (s *Search) insertStraggler(node int) bool {
	c := &s.Course
	var places []int
	for i := len(c.Steps) - 1; i > 0 && c.Steps[i].Verb != course.Heal; i-- { // a later heal would release the messages
		if c.Steps[i].IsCue() && c.Steps[i-1].Verb != course.Wait {
			places = append(places, i)
		}
	}
	spec, err := s.world.SpecWith(c.Settings)
	if err != nil || len(places) == 0 { // the run reports the error
		return false
	}
	to := course.Only(node)
	steps := s.appendStraggler(nil, &spec.Setup, course.AllOf(spec.Nodes)&^to, to)
	c.Steps = slices.Insert(c.Steps, oneOf(s.random, places...), steps...)
	return len(steps) > 0
}

// straggler returns the latest step that has put messages aside in a run of a climb, or nil if they have been released.
func (s *Search) straggler() *course.Step {
	if s.run.climb == nil || !s.uses.stragglers {
		return nil
	}
	for i, t := range slices.Backward(s.Course.Steps) {
		switch {
		case t.Verb == course.Heal, t.Verb == course.Release:
			return nil
		case t.Verb == course.Postpone && !t.Ends && t.Nodes != 0 && t.To != 0: // it names its nodes, so a release can too
			return &s.Course.Steps[i]
		}
	}
	return nil
}

// appendRelease sometimes appends the step that lets the stragglers arrive.
func (s *Search) appendRelease(steps []course.Step) []course.Step {
	if t := s.straggler(); t != nil && s.chance(releaseChance) {
		return append(steps, course.Step{Verb: course.Release, Nodes: t.Nodes, To: t.To})
	}
	return steps
}
