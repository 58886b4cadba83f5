//go:build go1.27

package course

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// maxTimeouts bounds the time that the steps of a scenario let pass, in timeouts of the protocol.
const maxTimeouts = 4 * MaxEvents

// A reader converts a scenario to a course. It keeps the first mistake that it finds in the scenario.
type reader struct {
	*Vocabulary
	setup     *Setup
	states    *states.Table
	names     []string // of the nodes
	course    *Course
	plan      *Plan
	step      int           // the index of the scenario's step that is being read
	now       time.Duration // the sum of all waits
	advanced  time.Duration // the sum of the times of all Advance steps
	triggered bool          // some step so far has a trigger
	mistake   *scenario.Error
}

// Read returns the course of a scenario. The setup has the scenario's settings.
func (v *Vocabulary) Read(s *scenario.Scenario, setup *Setup, table *states.Table) (*Course, *Plan, *scenario.Error) {
	r := &reader{Vocabulary: v, setup: setup, states: table, names: Names(setup.Nodes), plan: &Plan{Steps: s.Steps}}
	r.course = &Course{Seed: s.Seed, Settings: setup.Choices(), Away: r.nodes(s.Without), Pace: Pace{s.Work, s.Preempt, s.Everywhere}}
	r.course.Expects = ExpectationOf(s)
	if !setup.Tolerates(r.course.Away) {
		names := "names"
		if setup.Faulty != 0 {
			names = "and the setting faulty name"
		}
		r.fail(s.Without.Pos, "the harness tolerates the absence of %d of its nodes, and the line %s %d (name fewer, or raise c.Tolerated)",
			setup.Tolerated, names, setup.Count(r.course.Away|setup.Faulty))
	}
	for i := 0; i < len(s.Steps) && r.mistake == nil; i++ {
		r.step = i
		r.readCue(&s.Steps[i])
		r.readAction(&s.Steps[i])
	}
	return r.course, r.plan, r.mistake
}

func (r *reader) fail(at scenario.Pos, format string, args ...any) {
	if r.mistake == nil {
		r.mistake = at.Errorf(format, args...)
	}
}

// failStep is fail at the beginning of the current step.
func (r *reader) failStep(format string, args ...any) {
	r.fail(r.plan.Steps[r.step].Pos, format, args...)
}

// readCue adds the step that waits for the trigger or the time of s, if s has either.
func (r *reader) readCue(s *scenario.Step) {
	switch {
	case s.When != nil:
		r.add(r.trigger(s.When), Part{IsCue: true})
		r.triggered = true
	case !s.AtOnce:
		d := r.duration(s.At)
		if !s.Relative {
			d -= r.now
		}
		if d < 0 {
			r.failStep("at %v is before the previous step, which acts at %v (write a later time, or after in place of at)", s.At, r.now)
		}
		r.now += d
		r.add(Step{Verb: nemesis.Wait, Time: d}, Part{IsCue: true, Waits: d})
	}
}

// readAction adds the step for the action of a scenario's step, if it has an action.
func (r *reader) readAction(written *scenario.Step) {
	if written.Verb == scenario.Wait {
		return
	}
	s := r.stepOf(&written.Action)
	s.AtVisit = written.When != nil && s.Verb.Is(nemesis.Interrupts) && s.NodesAre == It // as in "when ...: kill it"
	if s.Verb == nemesis.Delay && !s.AtVisit {
		r.failStep("only the goroutine of a trigger can be delayed (write, for example: when elected: delay it by 20ms)")
	}
	hasDuration := written.For != scenario.Open
	if hasDuration && !s.Crash.Restart {
		s.Ends = true
		s.For = r.duration(written.For)
	}
	beginsAtUnknownTime := s.Crash.Before != NoCall && !s.AtVisit
	if s.Ends && beginsAtUnknownTime {
		r.failStep("a crash that waits for a call has no fixed time to count from (write for 0s, or end it with a step: start %v)", written.Target)
	}
	r.advanced += s.Time
	r.add(s, Part{})
}

// add appends a step to the course, and its part to the plan. It splits a long Wait or Advance into several steps,
// because a single step that takes too long would be reported as a hang.
func (r *reader) add(s Step, part Part) {
	total := r.now + r.advanced + s.For + s.By
	if total/r.setup.Timeout > maxTimeouts {
		r.failStep("the run is too long: it lasts more than %d times c.Timeout (write shorter times)", maxTimeouts)
	}
	if r.mistake != nil {
		return
	}
	part.Step = r.step
	part.Event = len(r.course.Steps)
	r.plan.Parts = append(r.plan.Parts, part)
	piece := s
	piece.Time = (Patience * r.setup.Timeout).Truncate(time.Millisecond)
	for s.Time > piece.Time {
		s.Time -= piece.Time
		r.course.Steps = append(r.course.Steps, piece)
	}
	r.course.Steps = append(r.course.Steps, s)
}

// duration checks that a time has whole milliseconds.
func (r *reader) duration(d time.Duration) time.Duration {
	if d%time.Millisecond != 0 {
		r.failStep("nodes count time in whole milliseconds (write %v in place of %v)", d.Truncate(time.Millisecond)+time.Millisecond, d)
	}
	return d
}
