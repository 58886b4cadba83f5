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
	if r.way != nil {
		s.arrive(at, node)
		return
	}
	if s.count(at, r.latest.at) && s.uses.chains {
		s.keepWay(at)
	}
	s.creditOperation(at)
	switch {
	case r.repeats(at):
		if s.chance(repeatChance) && s.canStrike() {
			s.strike(strike{at, r.repeat.action}, node)
		}
	case r.strikes > 0 && s.chance(s.chanceAt(at)) && s.canStrike():
		s.strike(strike{at, s.chooseAction(at)}, node)
	}
}

// repeatChance is below 1, so that a run can get past the state whose strike it repeats.
const repeatChance = 0.8

// repeats reports whether the run repeats a strike at a state. A record has another value each time.
func (r *run) repeats(at *stateLog) bool {
	first := r.repeat.at
	return first == at || first != nil && first.Topic == at.Topic && at.Topic.Kind == states.Record
}

func (s *Search) canStrike() bool { return !s.run.ended && !s.isLongEnough() && s.world.CanStrike() }

// chanceAt returns the chance of a strike at a visit. It gives each common state the same number of strikes, however
// often the state is visited.
func (s *Search) chanceAt(at *stateLog) float64 {
	allStrikes := s.run.strikes * float64(s.tasks)
	if !s.uses.rare {
		return min(mostChance, allStrikes/float64(s.visits))
	}
	share := at.topic.weight / max(at.topic.common/mostCommon, 1) / max(s.commonWeight, 1)
	return min(mostChance, share*allStrikes/float64(at.visits))
}

// chooseAction returns the next action for a state. A goal asks for states and not for bugs, so there it often repeats
// an operation that has changed the state's topic.
func (s *Search) chooseAction(at *stateLog) action {
	switch {
	case s.seeksStates() && len(at.topic.ops) > 0 && s.chance(leadingShare):
		return action{sequel: callAgain, op: s.among(at.topic.ops)}
	case !s.uses.untried:
		return s.drawAction()
	case at.turn == 0:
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
	at.topic.ops[s.Course.Steps[current].Op] += 1 / float64(at.visits)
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

// putOffSteps is the mean number of random steps by which wire.SteerMoments puts an action off.
const putOffSteps = 10

// appendPutOff sometimes appends the oldest action that was put off.
func (s *Search) appendPutOff(steps []step.Step) []step.Step {
	r := &s.run
	if len(r.putOff) == 0 || s.Intn(putOffSteps) >= len(r.putOff) {
		return steps
	}
	oldest := r.putOff[0]
	r.putOff = r.putOff[1:]
	return s.appendAction(steps, oldest, s.randomVictim())
}
