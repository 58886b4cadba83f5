//go:build go1.26

package strike

import (
	"math"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/states"
)

// A rule strikes at a state again and again, because many bugs need the same thing to happen to several nodes.
type rule struct {
	topic  *states.Topic
	state  *states.State // nil for any state of the topic
	action action
	chance float64 // at each visit
}

func (s *Search) drawRules() {
	for range 1 + s.Intn(int(mostRules)) {
		i := s.weighted(len(s.topics), s.topicWeight)
		if i < 0 {
			return
		}
		topic := s.world.States.Topics[i]
		r := rule{topic: topic, action: s.drawAction()}
		visits := s.topics[i].visits
		if topic.Kind == states.Lasting || topic.Kind == states.Event && s.chance(0.5) {
			j := s.weighted(len(topic.States), func(j int) float64 { return math.Sqrt(float64(s.logOf(topic.States[j]).runs)) })
			r.state = topic.States[j]
			visits = s.logOf(r.state).visits
		}
		r.chance = oneOf(s.random, 0.3, 0.6, 0.9) * min(1, 15*float64(s.runs)/float64(visits))
		s.rules = append(s.rules, r)
	}
}

func (s *Search) topicWeight(i int) float64 {
	topic := s.world.States.Topics[i]
	switch {
	case s.topics[i].visits == 0:
		return 0
	case topic.Kind == states.Check:
		return 0.1
	}
	return float64(max(topic.Weight, 1))
}

// Visit learns of a visit, and decides whether to strike there.
func (s *Search) Visit(state *states.State, node int) {
	if !state.Guides || s.config.Goal != "" && state.Topic.Goal != s.config.Goal || !s.world.CanStrike() || len(s.Course.Steps) >= maxSteps {
		return
	}
	log := s.logOf(state)
	if s.from != nil {
		if s.from.to == log && s.world.Tally.Tasks == s.from.tasks {
			s.from = nil
			s.strike(log, node, s.drawAction())
		}
		return
	}
	s.learn(log)
	if s.isLongEnough() {
		return
	}
	for i := range s.rules {
		if r := &s.rules[i]; r.topic == state.Topic && (r.state == nil || r.state == state) && s.chance(r.chance) {
			s.strike(log, node, r.action)
			return
		}
	}
	if s.eager && s.chance(min(0.5, rareStrikes*float64(s.runs)/float64(log.visits))) {
		s.strike(log, node, s.drawAction())
	}
}

func (s *Search) strike(at *stateLog, node int, a action) {
	if s.config.Steer == wire.SteerMoments {
		s.putOff = append(s.putOff, a)
		return
	}
	s.actions = s.appendAction(s.actions[:0], a, victim{node: node, isIt: true})
	if len(s.actions) > 0 {
		s.world.Strike(at.State, node, s.actions)
		at.strikes++
		s.struck = at
	}
}
