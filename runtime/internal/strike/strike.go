//go:build go1.26

package strike

import (
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A strike is an action at a state. The zero value is no strike.
type strike struct {
	at     *stateLog
	action action
}

// Visit learns of a visit, and decides whether to strike there.
func (s *Search) Visit(state *states.State, node int) {
	at := s.logOf(state)
	r := &s.run
	if !at.guides() {
		return
	}
	if r.way != nil { // the run is still replaying steps whose visits have been counted before
		s.arrive(at, node)
		return
	}
	isFirstInRun := s.count(at, r.latest.at)
	if isFirstInRun && s.uses.chains {
		s.keepWay(at)
	}
	s.creditOperation(at)
	switch {
	case r.repeats(at):
		if s.chance(repeatChance) && s.canStrike() {
			s.strike(strike{at, r.repeat.action}, node)
		}
	case r.strikeRate > 0 && s.chance(s.chanceAt(at)) && s.canStrike():
		s.strike(strike{at, s.chooseAction(at)}, node)
	}
}

// repeatChance is below 1, so that a run can get past the state whose strike it repeats.
const repeatChance = 0.8

// repeats reports whether r.repeat applies to a state. A topic such as a max has a new value at each visit, so there it
// applies to all states of the topic.
func (r *run) repeats(at *stateLog) bool {
	struck := r.repeat.at
	if struck != nil && at.Topic.Kind == states.Record {
		return struck.Topic == at.Topic
	}
	return struck == at
}

func (s *Search) canStrike() bool { return !s.run.ended && !s.isLongEnough() && s.world.CanStrike() }

// chanceAt returns the chance of a strike at a visit. It divides a budget of strikes among the states by their weights,
// and spreads a state's share over its visits. So a frequent heartbeat gets no more strikes than an election.
func (s *Search) chanceAt(at *stateLog) float64 {
	budget := s.run.strikeRate * float64(s.tasks) // the strikes that all runs so far would have made at this rate
	if !s.uses.rare {
		return min(mostChance, budget/float64(s.visits))
	}
	// A topic with very many states must not take the whole budget.
	stateWeight := at.topic.weight / max(at.topic.common/mostCommon, 1)
	share := stateWeight / max(s.commonWeight, 1)
	return min(mostChance, share*budget/float64(at.visits))
}

// chooseAction returns the next action for a state. A search with a goal looks for new states rather than bugs, so it
// often repeats an operation that has led to visits of the same topic.
func (s *Search) chooseAction(at *stateLog) action {
	switch {
	case s.seeksStates() && len(at.topic.ops) > 0 && s.chance(leadingShare):
		return action{sequel: callAgain, op: s.weightedIndex(at.topic.ops)}
	case !s.uses.untried:
		return s.drawAction()
	case at.turn == 0: // each state begins at a random position in the sequence of actions
		at.turn = s.Intn(turns)
	}
	at.turn++
	return s.actionOf(at.turn)
}

// creditOperation notes the operation that has led to a visit, if any has. A rare state gives more credit.
func (s *Search) creditOperation(at *stateLog) {
	current := s.world.Tally.Events - 1
	if current < 0 || s.Course.Steps[current].Verb != step.Do {
		return
	}
	if at.topic.ops == nil {
		at.topic.ops = make([]float64, len(s.world.Ops))
	}
	op := s.Course.Steps[current].Op
	at.topic.ops[op] += 1 / float64(at.visits)
}

// strike makes a strike at the current visit, unless the harness allows no part of it.
func (s *Search) strike(x strike, node int) {
	if s.config.Steer == wire.SteerMoments {
		s.run.putOff = append(s.run.putOff, x.action)
		return
	}
	s.actions = s.appendAction(s.actions[:0], x.action, victim{node: node, isIt: true})
	if len(s.actions) == 0 {
		return
	}
	s.world.Strike(x.at.State, node, s.actions)
	x.at.strikes++
	s.run.latest = x
}

// The mode wire.SteerMoments measures what the timing of strikes is worth: it takes the same actions, but at random
// later moments. putOffSteps is the mean number of random steps by which it puts an action off.
const putOffSteps = 10

// appendPutOff appends the oldest action that was put off, with a chance that grows with the number of such actions.
func (s *Search) appendPutOff(steps []step.Step) []step.Step {
	r := &s.run
	if len(r.putOff) == 0 || s.Intn(putOffSteps) >= len(r.putOff) {
		return steps
	}
	oldest := r.putOff[0]
	r.putOff = r.putOff[1:]
	return s.appendAction(steps, oldest, s.randomVictim())
}
