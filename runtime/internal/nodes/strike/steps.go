//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file draws the random steps of a run, with the weights of the run's mixture; see mixture.go.

// appendRandom appends the next steps of the mixture, or none if the harness does not allow them.
func (s *Search) appendRandom(steps []course.Step) []course.Step {
	cumulative := s.run.cumulative
	troubleChoice := len(cumulative) - 3
	filterChoice := len(cumulative) - 2
	actionChoice := len(cumulative) - 1
	total := cumulative[actionChoice]
	choice, _ := slices.BinarySearch(cumulative, s.Float64()*total)
	var next course.Step
	if s.run.resetChance > 0 && s.chance(s.run.resetChance) {
		b := s.newBuilder(steps, s.randomVictim())
		b.addLinks(course.Step{Verb: nemesis.Reset, Nodes: b.victim, To: b.peer})
		return b.steps
	}
	switch choice {
	case actionChoice:
		return s.appendAction(steps, s.drawAction(), s.randomVictim())
	case filterChoice:
		next = s.drawFilter()
	case troubleChoice:
		next = s.drawTrouble()
	default:
		next = s.drawEvent(choice)
	}
	if !s.allows(&next) {
		return steps
	}
	return append(steps, next)
}

// appendDoubleCrash seeks the bugs of nodes that act on records without syncing them after a restart. Those need a kill
// between a write and its sync, and later a power cut of the same node, which the mixture seldom draws together.
func (s *Search) appendDoubleCrash(steps []course.Step) []course.Step {
	const killShare, cutChance = 0.05, 0.1 // of the runs, and at each step
	if !s.world.Learned.TrustsRecords || s.run.isMild {
		return steps
	}
	next := course.Step{Verb: nemesis.Kill}
	switch exposed := s.world.Processes.Exposed(); {
	case len(steps) == 0 && s.chance(killShare):
		next.Nodes = s.oneNodeOf(course.AllOf(s.setup().Nodes))
		next.Crash = course.Crash{Restart: true, Loses: course.LosesNothing, Before: course.Sync, Nth: oneOf(s.random, 1, 1, 2, 3)}
	case exposed != 0 && s.chance(cutChance):
		next.Nodes = s.oneNodeOf(exposed)
		next.Crash = course.Crash{Restart: true, Loses: course.LosesAll}
	}
	if next.Nodes == 0 || !s.allows(&next) {
		return steps
	}
	return append(steps, next)
}

// drawEvent decodes an event of a kind from random bytes, and adapts its step to the mixture.
func (s *Search) drawEvent(kind int) course.Step {
	bits := s.RNG.Next()
	next := s.world.Harness.Decode(course.Event{Kind: kind, A: byte(bits), B: byte(bits >> 8), C: byte(bits >> 16)}, s.setup())
	if next.Verb == nemesis.Kill {
		s.varyLoss(&next.Crash)
	}
	switch {
	case next.Verb == nemesis.Do:
		next.Args = s.drawArgs(next.Op)
		next.Nodes = s.aim(next.Op, next.Nodes)
		if next.Nodes == 0 {
			next.Verb = nemesis.Nothing
		}
	case next.Verb == nemesis.Wait && s.run.hasty:
		next.Time = min(next.Time, s.timeouts(0.25))
	case next.Verb == nemesis.Wait:
		next.Time = s.orNearTimer(next.Time)
	case s.run.timed && next.Crash.Before != course.NoCall: // a crash that waits for a call cannot have a duration
		next.Crash.Restart = true
	case s.run.timed && lasts(&next):
		next.Ends = true
		next.For = s.drawSpan(leastSpan)
	}
	return next
}

// drawArgs returns arguments for an operation. With an argsSeed most calls get the same arguments, so that they meet,
// for example, on one key.
func (s *Search) drawArgs(op int) int {
	combinations := s.setup().Ops[op].Combinations()
	if s.run.argsSeed == 0 || s.chance(0.3) {
		return s.Intn(combinations)
	}
	return int(hashing.Mix(s.run.argsSeed+uint64(op)) % uint64(combinations))
}

// lasts reports whether a step begins a fault that another step has to end.
func lasts(s *course.Step) bool {
	switch s.Verb {
	case nemesis.Postpone, nemesis.Hold, nemesis.Block, nemesis.Partition, nemesis.Pause:
		return true
	}
	return s.Verb == nemesis.Kill && !s.Crash.Restart
}

// drawFilter returns a step that holds back or loses one kind of message for a while.
func (s *Search) drawFilter() course.Step {
	kinds := s.world.Kinds()
	if len(kinds) == 0 {
		return course.Step{Verb: nemesis.Nothing}
	}
	all := course.AllOf(s.setup().Nodes)
	return course.Step{
		Verb:  oneOf(s.random, nemesis.Postpone, nemesis.Lose),
		Kind:  oneOf(s.random, kinds...),
		Nodes: oneOf(s.random, all, s.oneNodeOf(all)),
		To:    oneOf(s.random, all, s.oneNodeOf(all)),
		Ends:  true,
		For:   s.bounded(s.timeouts(2 * s.logUniform(leastSpan, mostSpan))),
	}
}

// allows reports whether the harness has the fault of a step, and the step can have an effect.
func (s *Search) allows(next *course.Step) bool {
	setup := s.setup()
	// No fault affects the link from a node to itself.
	isLoop := next.Verb != nemesis.Deliver && next.Nodes.Len() == 1 && next.Nodes == next.To
	if next.Verb == nemesis.Nothing || isLoop {
		return false
	}
	isTurnedOff := next.Needs(setup.Nodes)&^setup.Faults != 0
	return !isTurnedOff && s.model.has(next)
}
