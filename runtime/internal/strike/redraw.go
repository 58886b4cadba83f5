//go:build go1.26

package strike

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/internal/world"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A model is a failing course, of which a search seeks a shorter version.
type model struct {
	settings scenario.Choices
	away     step.Set
	verbs    [step.Verbs]bool
	ops      [step.MaxOps]bool
}

// NewLike returns a search whose runs have about so many steps, and only the settings, verbs, operations and triggers'
// topics of a course. Those are known to suffice for the course's failure.
func NewLike(w *world.World, c *step.Course, steps int) *Search {
	s := New(w, wire.Config{Seed: c.Seed, Steer: wire.SteerOn, Without: "chains", Length: steps})
	s.model = &model{settings: c.Settings, away: c.Away}
	s.model.verbs[step.Wait] = true
	for _, taken := range c.Steps {
		s.model.verbs[taken.Verb] = true
		if taken.Verb == step.Do {
			s.model.ops[taken.Op] = true
		}
	}
	for i, topic := range w.States.Topics {
		if !slices.ContainsFunc(c.Steps, func(taken step.Step) bool { return taken.Trigger.Name == topic.Name }) {
			s.topics[i].weight = 0
		}
	}
	return s
}

// has reports whether the course has a step of the same kind. A nil model has all kinds.
func (m *model) has(s *step.Step) bool {
	return m == nil || m.verbs[s.Verb] && (s.Verb != step.Do || m.ops[s.Op])
}
