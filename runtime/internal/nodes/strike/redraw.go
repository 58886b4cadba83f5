//go:build go1.27

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A model says what a failing course has used. A search for a shorter version of the failure uses nothing else.
type model struct {
	settings scenario.Choices
	away     course.Set
	pace     course.Pace
	places   []string // that its triggers name
	lies     []lieKey
	verbs    [nemesis.Verbs]bool
	ops      [course.MaxOps]bool
}

// NewLike returns a search for a shorter version of the failing course c. Its runs have about the given number of
// steps. They use only the settings, verbs and operations of c, and strike only at the topics of its triggers, because
// that is known to suffice for the failure.
func NewLike(w *environment.World, c *course.Course, steps int) *Search {
	s := New(w, wire.Config{Seed: c.Seed, Steer: wire.SteerOn, Without: "chains,climbs", Length: steps})
	s.model = &model{settings: c.Settings, away: c.Away, pace: c.Pace}
	s.model.verbs[nemesis.Wait] = true
	for _, taken := range c.Steps {
		s.model.verbs[taken.Verb] = true
		if taken.Trigger.InCode {
			s.model.places = append(s.model.places, taken.Trigger.Name)
		}
		if taken.Verb.IsLie() {
			s.model.lies = append(s.model.lies, keyOf(&taken))
		}
		if taken.Verb == nemesis.Do {
			s.model.ops[taken.Op] = true
		}
	}
	for i, topic := range w.Learned.States.Topics {
		awaitsTopic := func(taken course.Step) bool { return taken.Trigger.Name == topic.Name }
		if !slices.ContainsFunc(c.Steps, awaitsTopic) {
			s.topics[i].weight = 0
		}
	}
	return s
}

// has reports whether the failing course has a step with the same verb and operation as s. A nil model has every step.
func (m *model) has(s *course.Step) bool {
	if m == nil {
		return true
	}
	return m.verbs[s.Verb] && (s.Verb != nemesis.Do || m.ops[s.Op])
}

// awaits reports whether the failing course has a trigger at a place. A nil model has every trigger.
func (m *model) awaits(place string) bool { return m == nil || slices.Contains(m.places, place) }
