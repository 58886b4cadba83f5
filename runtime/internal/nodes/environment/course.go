//go:build go1.27

package environment

import (
	"iter"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Guide, such as the search, appends steps to a course while it is played. A course is the complete input of a run,
// so it can later replay the run without the guide.
type Guide interface {
	// Next appends steps to the course, all of whose steps have been taken. If it appends none, the recovery begins.
	Next()
	// Watches reports whether the guide wants to hear of visits.
	Watches() bool
	// WatchesChecks reports whether that includes, in this run, the visits of checks that hold.
	WatchesChecks() bool
	// Visit is called when a node visits a state. For a [states.Lasting] topic, it is called only when the node's value
	// changes. It may call [World.Strike].
	Visit(s *states.State, node int)
	// Advance is called when a node takes the run further along a suspicion. If it does so at an annotation, Visit
	// usually follows.
	Advance(a probe.Advance, node int)
	// Delays reports whether the guide wants to hear of locks and channels in this run.
	Delays() bool
	// Pass is like Visit for a place, and may call [World.StrikeAt].
	Pass(at *Place, node int)
	// Call is called before a node gets the request of a step.
	Call(op, node int)
}

// Follow plays a course. The error is a mistake of the harness.
func (w *World) Follow(c *course.Course) (*sim.Violation, error) { return w.Lead(c, nil) }

// Lead plays a course, and then lets a guide continue it.
func (w *World) Lead(c *course.Course, guide Guide) (*sim.Violation, error) {
	return w.host(c.Seed, c.Pace, func() {
		// The worker turns on seeded random numbers for its runs. A test that calls Lead directly has not done so.
		if !draw.On() {
			draw.Begin(0)
			defer draw.End()
		}
		w.course = c
		w.guide = guide
		defer w.leaveCourse()
		probe.Seed(c.Seed)
		spec, err := w.SpecWith(c.Settings)
		if !w.prepare(spec, err) {
			return
		}
		w.Tally.subjects.expectsFailure = c.Expects != course.ExpectsNothing
		if guide == nil { // only a replay records what each step achieves, so that a search does not pay for it
			w.Ledger.open(c.Steps)
			defer w.noteRequests()
		}
		w.noteChange(0)
		w.listen()
		w.startAll(c.Away)
		w.takeSteps()
		w.Settle()
	})
}

func (w *World) leaveCourse() {
	probe.Run{}.Unlisten(&w.listener)
	w.course = nil
	w.guide = nil
	w.lastTask = 0
	w.watch.inCue = false
}

// takeSteps plays the steps of the course, and asks the guide for more when they run out. Then it waits for the end of
// all faults that have a duration.
func (w *World) takeSteps() {
	c := w.course
	for i := 0; !w.over; i++ {
		if i == len(c.Steps) && w.guide != nil {
			w.guide.Next()
			w.noteChange(i)
		}
		if i == len(c.Steps) {
			break
		}
		w.watch.inCue, w.watch.cueBegan = c.Steps[i].IsCue(), w.network.clock
		w.playStep(c.Steps[i])
		if w.watch.inCue {
			w.watchNext()
		}
		probe.Step()
	}
	w.watch.stepsOver = true
	if n := len(w.endings); n > 0 && !w.over {
		left := w.endings[n-1].at - w.network.clock
		w.traceLastWait(left)
		w.wait(left)
	}
}

// noteChange tells OnDraw that the guide has changed the steps from an index on.
func (w *World) noteChange(from int) {
	if w.guide != nil && w.OnDraw != nil {
		w.OnDraw(w.course, from)
	}
}

// An ending is a step that ends a fault, at a time on the network's clock.
type ending struct {
	at    time.Duration
	step  course.Step
	event int // the index of the fault's step
}

// scheduleEnd schedules the steps that end the fault of the current step after some time.
func (w *World) scheduleEnd(fault *course.Step, after time.Duration) {
	for s := range fault.Endings {
		w.schedule(ending{w.network.clock + after, s, w.currentStep()})
	}
	w.endFaults()
}

// schedule adds an ending, and keeps w.endings sorted by time.
func (w *World) schedule(e ending) {
	i := len(w.endings)
	for i > 0 && w.endings[i-1].at > e.at {
		i--
	}
	w.endings = slices.Insert(w.endings, i, e)
}

func (w *World) untilEnding() time.Duration {
	if len(w.endings) == 0 {
		return never
	}
	return w.endings[0].at - w.network.clock
}

// endFaults takes the scheduled steps that are due.
func (w *World) endFaults() {
	for w.untilEnding() == 0 && !w.mustStop() {
		e := w.endings[0]
		w.endings = slices.Delete(w.endings, 0, 1)
		if e.step.Verb == course.Expire {
			w.expire(e.event)
		} else if w.take(e.step) {
			w.traceEnding(e.step)
			// The release of a cut also ends other faults of its links, and then its step has had an effect.
			if e.step.Verb == course.Release && e.step.Kind == "" {
				w.Tally.unlistIdle(e.event)
			}
		}
	}
}

// CourseSoFar returns a copy of the course up to and including the current step. A guide calls it during a visit, to
// return to that visit in a later run. It reports false if all steps are over.
func (w *World) CourseSoFar() (c course.Course, ok bool) {
	if w.watch.stepsOver {
		return c, false
	}
	c = *w.course
	c.Steps = slices.Clone(c.Steps[:w.Tally.Events])
	last := len(c.Steps) - 1
	if last >= 0 && c.Steps[last].Verb == course.When {
		// The later run may call Strike at this visit, which can interrupt a Wait but not a When.
		c.Steps[last] = course.Step{Verb: course.Wait, Time: course.Patience * w.spec.Timeout}
	}
	return c, true
}

// CourseUntilNow is like CourseSoFar, but a current cue ends just after this moment. So a later run can go on from
// here without a trigger.
func (w *World) CourseUntilNow() (c course.Course, ok bool) {
	c, ok = w.CourseSoFar()
	if ok && w.watch.inCue {
		waited := w.network.clock - w.watch.cueBegan
		c.Steps[len(c.Steps)-1] = course.Step{Verb: course.Wait, Time: (waited + time.Millisecond).Truncate(time.Millisecond)}
	}
	return c, ok
}

// AbandonAfter ends the run without a recovery once the nodes have done so many tasks, unless it is called again before.
// With 0 the run goes on to its end. The scenario of a run that is abandoned replays a longer run.
func (w *World) AbandonAfter(tasks int) {
	if w.lastTask = tasks; w.course != nil {
		w.abandonIfDue()
	}
}

func (w *World) abandonIfDue() {
	if w.lastTask > 0 && w.Tally.Tasks >= w.lastTask && w.running == nil {
		w.endWithoutVerdict(MissedGoal)
	}
}

// MissedGoal is the Tally.NoVerdict of a run that is abandoned.
const MissedGoal = "the run had not reached the suspicion that it sought"

// Busiest returns the node that has sent most of the latest messages.
func (w *World) Busiest() int {
	var sent [course.MaxNodes]int
	for _, node := range w.network.recentSenders {
		sent[node]++
	}
	return slices.Index(sent[:], slices.Max(sent[:]))
}

// InFlight returns the number of messages that wait on links.
func (w *World) InFlight() int { return w.network.links.InFlight() + w.network.postponed.InFlight() }

// Kinds returns the kinds of message that guided runs have been seen to send.
func (w *World) Kinds() []string { return w.kinds.names }

// LastKind returns the kind of the latest message that a node's process has sent, or "".
func (w *World) LastKind(node int) string {
	m := &w.machines[node]
	if m.lastSent != nil {
		m.lastKind = w.kinds.of(m.lastSent)
		m.lastSent = nil
	}
	return m.lastKind
}

// LastingStates yields the present state of a node's process for each [states.Lasting] topic that it has visited.
func (w *World) LastingStates(node int) iter.Seq[*states.State] {
	return func(yield func(*states.State) bool) {
		last := &w.watch.last[node]
		for _, topic := range last.lasting {
			if !yield(last.byTopic[topic]) {
				return
			}
		}
	}
}

// Waiting returns the number of messages on a link.
func (w *World) Waiting(from, to int) int { return w.network.links.Waiting(from, to) }
