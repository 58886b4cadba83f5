//go:build go1.27

package environment

import (
	"iter"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
)

// This file lets a guide add steps at the visit that a node is making.

// CanStrike reports whether the current visit can become the trigger of the next cue. No other cue may lie between the
// visit and the end of the course, because it would restart the counts in a replay.
func (tg *Triggers) CanStrike() bool {
	hasTrigger := tg.hasCome() || tg.pending != noStep
	if tg.verdict.over || tg.stepsOver || hasTrigger {
		return false
	}
	if tg.inCue { // Strike can replace this wait only if it is the last step
		return tg.tally.Events == len(tg.current.course.Steps)
	}
	return tg.nextCue() == noStep
}

// Strike appends a trigger for the current visit to the course, and then the actions. If the visit interrupts a
// wait, the trigger takes the place of that wait.
func (tg *Triggers) Strike(s *states.State, node int, actions []course.Step) {
	tg.strike(course.Trigger{
		Name:    s.Topic.Name,
		Value:   s.Value,
		Becomes: s.Topic.Kind == states.Lasting,
		Nth:     int(*tg.counter(s, node)),
	}, node, actions)
}

// StrikeAt is like [Triggers.Strike] for a place.
func (tg *Triggers) StrikeAt(at *Place, node int, actions []course.Step) {
	nth := *at.counts.of(node, tg.epoch)
	tg.strike(course.Trigger{Name: at.Name, InCode: true, Nth: int(nth)}, node, actions)
}

func (tg *Triggers) strike(t course.Trigger, node int, actions []course.Step) {
	c := tg.current.course
	if tg.inCue {
		c.Steps = c.Steps[:len(c.Steps)-1]
		tg.it = course.Only(node)
	}
	cue := len(c.Steps)
	c.Steps = append(c.Steps, course.Step{Verb: nemesis.When, Nodes: course.Only(node), Trigger: t})
	c.Steps = append(c.Steps, actions...)
	tg.noteChange(cue)
	tg.fireTrigger(cue, node)
}

// noteChange tells OnDraw that the guide has changed the steps from an index on.
func (tg *Triggers) noteChange(from int) {
	if tg.current.guide != nil && tg.options.OnDraw != nil {
		tg.options.OnDraw(tg.current.course, from)
	}
}

// CourseSoFar returns a copy of the course up to and including the current step. A guide calls it during a visit, to
// return to that visit in a later run. It reports false if all steps are over.
func (tg *Triggers) CourseSoFar() (c course.Course, ok bool) {
	if tg.stepsOver {
		return c, false
	}
	c = *tg.current.course
	c.Steps = slices.Clone(c.Steps[:tg.tally.Events])
	last := len(c.Steps) - 1
	if last >= 0 && c.Steps[last].Verb == nemesis.When {
		// The later run may call Strike at this visit, which can interrupt a Wait but not a When.
		c.Steps[last] = course.Step{Verb: nemesis.Wait, Time: course.Patience * tg.current.spec.Timeout}
	}
	return c, true
}

// CourseUntilNow is like CourseSoFar, but a current cue ends just after this moment. So a later run can go on from
// here without a trigger.
func (tg *Triggers) CourseUntilNow() (c course.Course, ok bool) {
	c, ok = tg.CourseSoFar()
	if ok && tg.inCue {
		waited := tg.clocks.Now() - tg.cueBegan
		c.Steps[len(c.Steps)-1] = course.Step{Verb: nemesis.Wait, Time: (waited + time.Millisecond).Truncate(time.Millisecond)}
	}
	return c, ok
}

// LastingStates yields the present state of a node's process for each [states.Lasting] topic that it has visited.
func (tg *Triggers) LastingStates(node int) iter.Seq[*states.State] {
	return func(yield func(*states.State) bool) {
		last := &tg.last[node]
		for _, topic := range last.lasting {
			if !yield(last.byTopic[topic]) {
				return
			}
		}
	}
}
