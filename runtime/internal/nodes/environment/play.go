//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/migrate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Follow plays a course, and keeps a ledger of what its steps achieve. The error is a mistake of the harness, and says
// nothing about the library.
func (w *World) Follow(c *course.Course) (*run.Failure, error) { return w.Lead(c, nil) }

// Lead plays a course, and then lets a guide continue it. It keeps a ledger only if the guide is nil, so that a search does
// not pay for it.
func (w *World) Lead(c *course.Course, guide Guide) (*run.Failure, error) {
	return w.play(c, guide, guide == nil, func() (*Spec, error) { return w.Harness.SpecWith(c.Settings) })
}

// PlayBytes plays the course of a byte input, without a ledger.
func (w *World) PlayBytes(input []byte) (*run.Failure, error) {
	c := &w.current.decoded
	*c = course.Course{Seed: course.SeedOf(input), Pace: course.LeastPace(), Steps: c.Steps}
	return w.play(c, nil, false, func() (*Spec, error) { return w.Harness.FromBytes(c, input) })
}

// play makes a run. It calls describe when that has begun, because the user's function may draw random numbers.
func (w *World) play(c *course.Course, guide Guide, keepsLedger bool, describe func() (*Spec, error)) (*run.Failure, error) {
	return w.host(c.Seed, c.Pace, func() {
		// The worker turns on seeded random numbers for its runs. A test that calls Lead directly has not done so.
		if !draw.On() {
			draw.Begin(0)
			defer draw.End()
		}
		w.current.course = c
		w.current.guide = guide
		defer w.Triggers.leave()
		probe.Seed(c.Seed)
		if !w.prepare(describe()) {
			return
		}
		w.Tally.subjects.expectsFailure = c.Expects != course.ExpectsNothing
		if keepsLedger {
			w.Ledger.open(c.Steps)
			defer w.Ledger.noteResponses(&w.checks.History)
		}
		w.Triggers.noteChange(0)
		w.Triggers.listen()
		w.startAll(c.Away)
		w.stepper.takeSteps()
		w.recovery.settle()
	})
}

// host calls a function that plays a run, and returns the run's result.
func (w *World) host(seed uint64, pace course.Pace, play func()) (*run.Failure, error) {
	w.current.seed = seed
	w.current.pace, w.current.rules = pace, migrate.RulesOf(pace)
	draw.SetEarlyDates(w.current.rules.EarlyDates || draw.HasEarlyTime())
	defer draw.SetEarlyDates(false)
	defer draw.SetOwnDisk(false)
	w.oversee(seed, play)
	w.messages.verifyShared()
	if w.Verdict.violation == nil {
		w.Verdict.refuseShared()
	}
	if w.Verdict.mistake == nil {
		w.Verdict.mistake = w.current.spec.Late // set if the harness has declared something during the run
	}
	w.Learned.conclusive = w.Learned.conclusive || w.Tally.hasOutcome()
	w.weighSubjects()
	if w.Verdict.mistake != nil {
		return nil, w.Verdict.mistake
	}
	return w.Verdict.violation, nil
}

// oversee calls play, and ends it where a node violates an annotation, hangs or blocks.
func (w *World) oversee(seed uint64, play func()) {
	l := &probe.Listener{Fail: w.Verdict.onViolation, IsKnown: w.Verdict.passesAnnotation, Passage: w.passages.onPassage}
	if probe.Tracing() {
		l.Statement = w.timeline.onStatement
	}
	probe.Run{}.Listen(l)
	defer probe.Run{}.Unlisten(l)
	if w.Options.LongestEvent > 0 {
		draw.OnIterations = w.watchdog.onIterations
		defer func() { draw.OnIterations = nil }()
	}
	if probe.Tracing() {
		defer w.timeline.traceStages()
	}
	defer sharing.End()
	defer w.Verdict.keepFirstFailure()
	defer w.Verdict.distrustFailure()
	if w.Scheduler != nil {
		w.Scheduler.Run(seed, play)
		w.Processes.noteScheduledTimers()
		return
	}
	defer w.Processes.leaveCoroutines()
	if (probe.Run{}).Race() { // nothing orders a blocked node before its watcher
		play()
	} else {
		w.watchdog.playWatched(play)
	}
}

// prepare forgets the previous run, and reports whether the next can begin. It takes the results of SpecOf or SpecWith.
func (w *World) prepare(spec *Spec, mistake error) bool {
	narrate.Typed()
	w.current.spec = spec
	w.Verdict.reset(mistake)
	if w.Verdict.over {
		return false
	}
	if w.Scheduler != nil {
		w.scheduleChecks()
		w.Scheduler.SameOrigin = w.current.rules.SameOrigin
		w.Scheduler.OnSpin(w.watchdog.onSpin)
	} else if w.current.pace.TakesTime() {
		draw.NodeSleeps = w.Processes.sleep
	}
	w.Learned.AsksMild = w.Learned.AsksMild || spec.Mild.IsStated
	draw.TakeStarted() // forget goroutines and timers that were started before this run
	w.reset()
	w.Verdict.beginSharing()
	return true
}

func (w *World) startAll(away course.Set) {
	w.current.away = away
	w.current.started = false
	w.Liars.traceFaulty()
	w.Processes.onNodes(w.current.all(), (*machine).start)
	w.current.started = true
	w.checks.Observe(check.Event{Kind: check.AllStarted})
}
