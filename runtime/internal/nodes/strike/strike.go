//go:build go1.27

package strike

import (
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
)

// A strike is an action that is taken when a node visits a state, as in "when it becomes the leader, isolate it". The
// zero value is no strike.
type strike struct {
	at     *stateStats
	action action
}

// Visit learns of a visit, and decides whether to strike there.
func (s *Search) Visit(state *states.State, node int) {
	r := &s.run
	if r.climb != nil {
		s.visitInAscent(state, node)
		return
	}
	if state.Topic.Kind == states.Check && !r.watchesChecks {
		return
	}
	at := s.statsOf(state)
	// What an outage reaches is not learned. Its terms would be records that no ordinary run can beat, and each way to
	// them would repeat the outage.
	if !at.guides() || r.outage.hasBegun() {
		return
	}
	if r.way != nil { // the run is still replaying steps whose visits have been counted before
		s.arrive(at, node)
		return
	}
	isFirstInRun := s.countVisit(at, r.lastStrike.at)
	if isFirstInRun {
		r.yield += at.topic.weight / float64(at.runs)
	}
	if isFirstInRun && s.uses.chains {
		s.keepWay(at)
	}
	s.creditOperation(at)
	if isFirstInRun && s.strikeTwins(at, node) {
		return
	}
	s.maybeStrike(at, node)
}

// maybeStrike decides at random whether to strike at a visit.
func (s *Search) maybeStrike(at *stateStats, node int) {
	if s.run.repeats(at) {
		if s.chance(repeatChance) && s.canStrike() {
			s.strikeAt(at, node, s.run.repeat.action)
		}
		return
	}
	if s.run.strikeRate == 0 { // the run makes no new strikes
		return
	}
	if s.chance(s.chanceAt(at)) && s.canStrike() {
		s.strikeAt(at, node, s.chooseAction(at))
	}
}

// repeatChance is below 1, so that a run can get past the state whose strike it repeats.
const repeatChance = 0.8

// repeats reports whether the run repeats an earlier strike, r.repeat, at a state. That has to be the state of the
// earlier strike. But an annotation such as "max" has a new value at each visit, so there any value will do.
func (r *current) repeats(at *stateStats) bool {
	struck := r.repeat.at
	if struck != nil && at.Topic.Kind == states.Record {
		return struck.Topic == at.Topic
	}
	return struck == at
}

func (s *Search) canStrike() bool {
	return !s.run.ended && !s.isLongEnough() && s.world.Triggers.CanStrike()
}

// chanceAt returns the chance of a strike at a visit. It divides a budget of strikes among the states by their weights,
// and spreads a state's share over its visits. So a frequent heartbeat gets no more strikes than an election.
func (s *Search) chanceAt(at *stateStats) float64 {
	budget := s.run.strikeRate * float64(s.tasks) // the strikes that all runs so far would have made at this rate
	if !s.uses.rare {
		return min(mostChance, budget/float64(s.visits))
	}
	// A topic with very many states must not take the whole budget.
	stateWeight := at.topic.weight / max(at.topic.statesPerRun/mostStatesPerRun, 1)
	share := stateWeight / max(s.weightPerRun, 1)
	return min(mostChance, share*budget/float64(at.visits))
}

// chooseAction returns the next action for a state. A search with a goal looks for new states rather than bugs, so it
// often repeats an operation that has led to visits of the same topic.
func (s *Search) chooseAction(at *stateStats) action {
	knowsUsefulOps := len(at.topic.opCredits) > 0
	if s.seeksStates() && knowsUsefulOps && s.chance(leadingShare) {
		return action{sequel: callRepeatedly, op: s.weightedIndex(at.topic.opCredits)}
	}
	return s.drawAction()
}

// creditOperation notes the operation that has led to a visit, if any has. A rare state gives more credit.
func (s *Search) creditOperation(at *stateStats) {
	op, ok := s.currentOp()
	if !ok {
		return
	}
	if at.topic.opCredits == nil {
		at.topic.opCredits = make([]float64, len(s.world.Harness.Ops))
	}
	at.topic.opCredits[op] += 1 / float64(at.visits)
}

// currentOp returns the operation that the current step calls, if it is a call.
func (s *Search) currentOp() (op int, ok bool) {
	current := s.world.Tally.Events - 1 // the index of the current step; -1 while the nodes first start
	if current < 0 || s.Course.Steps[current].Verb != nemesis.Do {
		return 0, false
	}
	return s.Course.Steps[current].Op, true
}

// strikeAt takes an action at the current visit, unless the harness allows no part of it.
func (s *Search) strikeAt(at *stateStats, node int, a action) {
	crashesAtVisit := a.fault == crashAtVisit || a.fault == crashSoon
	if s.run.pointStrikes > 0 && !crashesAtVisit && s.chance(stateDelayShare) {
		a.interruption = nemesis.Delay
	}
	s.strikeSteps = s.strikeSteps[:0]
	if !s.run.lying.isCalm {
		s.strikeSteps = s.appendAction(s.strikeSteps, a, victim{node: node, afterTrigger: true})
	}
	s.strikeSteps = s.addLieToStrike(s.strikeSteps, 0, node)
	if len(s.strikeSteps) == 0 {
		return
	}
	s.world.Triggers.Strike(at.State, node, s.strikeSteps)
	at.strikes++
	s.run.lastStrike = strike{at, a}
}
