//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file lets a climb deliver an old message right after a stage. Such a message is a straggler. It has to be put
// aside before the stage, and a fault with a random duration seldom ends at that moment.

// appendStraggler appends steps that put aside the first message of some links until a release. If the harness allows
// it, half of the time that is a copy, which leaves the run as it would have been.
func (s *Search) appendStraggler(steps []course.Step, setup *course.Setup, from, to course.Set) []course.Step {
	allows := func(t course.Step) bool { return t.Needs(setup.Nodes)&^setup.Faults == 0 }
	duplicate := course.Step{Verb: nemesis.Duplicate, Nodes: from, To: to}
	postpone := course.Step{Verb: nemesis.Postpone, Nodes: from, To: to}
	if from == 0 || to == 0 || !allows(postpone) {
		return steps
	}
	if allows(duplicate) && s.chance(0.5) {
		steps = append(steps, duplicate)
	}
	return append(steps, postpone)
}

// addStraggler edits the course so that it puts messages aside, and reports whether it has. Node is the likeliest
// receiver.
func (s *Search) addStraggler(node int) bool {
	spec, err := s.world.Harness.SpecWith(s.Course.Settings)
	if err != nil || spec.Faults&nemesis.Reorderings == 0 { // the run reports the error
		return false
	}
	return s.chance(0.5) && s.postponeLoss(&spec.Setup) || s.insertStraggler(&spec.Setup, course.Only(node))
}

// postponeLoss lets a step of the course put aside the message that it has lost, and reports whether there is such a
// step. The nodes cannot tell the difference, so most ways on which a message is missing have lost it.
func (s *Search) postponeLoss(setup *course.Setup) bool {
	c := &s.Course
	var it course.Set
	var losses []int
	var stragglers []course.Step
	for i, t := range c.Steps {
		switch {
		case t.Verb == nemesis.When:
			it = t.Nodes
		case t.Verb == nemesis.Lose:
			t.Resolve(it, course.AllOf(setup.Nodes))
			if t.Kind == "" && t.Nodes != 0 && t.To != 0 {
				losses = append(losses, i)
				stragglers = append(stragglers, course.Step{Verb: nemesis.Postpone, Nodes: t.Nodes, To: t.To})
			}
		}
	}
	if len(losses) == 0 {
		return false
	}
	chosen := s.Intn(len(losses))
	i := losses[chosen]
	c.Steps[i] = stragglers[chosen]
	rest := slices.DeleteFunc(c.Steps[i:], func(t course.Step) bool { return t.Verb == nemesis.Heal })
	c.Steps = c.Steps[:i+len(rest)]
	return true
}

// insertStraggler puts aside messages to a node somewhere in the course, and reports whether it has. It does so after an
// action, since few messages are on their way at the end of a wait.
func (s *Search) insertStraggler(setup *course.Setup, to course.Set) bool {
	c := &s.Course
	var places []int
	for i := len(c.Steps) - 1; i > 0 && c.Steps[i].Verb != nemesis.Heal; i-- { // a later heal would release the messages
		if c.Steps[i].IsCue() && c.Steps[i-1].Verb != nemesis.Wait {
			places = append(places, i)
		}
	}
	steps := s.appendStraggler(nil, setup, course.AllOf(setup.Nodes)&^to, to)
	if len(places) == 0 || len(steps) == 0 {
		return false
	}
	c.Steps = slices.Insert(c.Steps, oneOf(s.random, places...), steps...)
	return true
}

// straggler returns the latest step that has put messages aside in a run of a climb, or nil if they have been released.
func (s *Search) straggler() *course.Step {
	if s.run.climb == nil || !s.uses.stragglers {
		return nil
	}
	for i, t := range slices.Backward(s.Course.Steps) {
		switch {
		case t.Verb == nemesis.Heal, t.Verb == nemesis.Release:
			return nil
		case t.Verb == nemesis.Postpone && !t.Ends && t.Nodes != 0 && t.To != 0: // it names its nodes, so a release can too
			return &s.Course.Steps[i]
		}
	}
	return nil
}

// appendRelease sometimes appends the step that lets the stragglers arrive.
func (s *Search) appendRelease(steps []course.Step) []course.Step {
	if t := s.straggler(); t != nil && s.chance(releaseChance) {
		return append(steps, course.Step{Verb: nemesis.Release, Nodes: t.Nodes, To: t.To})
	}
	return steps
}
