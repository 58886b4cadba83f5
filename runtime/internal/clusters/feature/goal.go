//go:build go1.27

package feature

import "slices"

// isOfGoal reports whether episodes seek the topic's states. They seek neither records nor the stages of suspicions.
func (t *Topic) isOfGoal() bool { return t.Written && !t.Ranked && t.Goal != "" && t.Suspicion == "" }

// Goals returns those that have such states, in the order of their topics.
func (t *Table) Goals() (goals []string) {
	for _, topic := range t.topics {
		if topic.isOfGoal() && !slices.Contains(goals, topic.Goal) {
			goals = append(goals, topic.Goal)
		}
	}
	return goals
}

// HasHoles reports whether some goal may have a state that no run has reached.
func (t *Table) HasHoles() bool {
	for _, topic := range t.topics {
		switch {
		case !topic.isOfGoal():
		case topic.states == 0, topic.Grid != nil && len(topic.Grid.open) > 0, topic.Grid == nil && topic.Valued && !topic.Full:
			return true
		}
	}
	return false
}

// Sampled returns the states of a goal that runs have reached since the last call.
func (t *Table) Sampled(goal string) (states []*Feature) {
	for _, f := range t.sampled {
		f.sampled = false
		if f.IsOf(goal) {
			states = append(states, f)
		}
	}
	t.sampled = t.sampled[:0]
	return states
}
