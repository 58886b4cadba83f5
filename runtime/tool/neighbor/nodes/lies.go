//go:build go1.27

package nodes

import "github.com/ijongo/ijongo/runtime/tool/scenario"

// otherValues are the changes of a field that a neighbor tries in place of a scenario's own.
var otherValues = []scenario.Lie{{By: 1}, {By: -1}, {To: scenario.ToZero}, {To: scenario.ToMax}, {To: scenario.ToEarlier, Nth: 1}}

// otherLies lets each lie last, and gives its field other values. Half a fix may reject only the value that the
// scenario has.
func otherLies(t *trial) (all []change) {
	for _, i := range t.lastSteps(func(s scenario.Step) bool { return s.Verb.IsLie() }) {
		if verb := t.Steps[i].Verb; verb != scenario.Replay && verb != scenario.Forward {
			all = append(all, editStep("a lie in every message", i, func(s *scenario.Step) { s.Lie.Every = true }))
		}
		if t.Steps[i].Verb != scenario.Change {
			continue
		}
		for _, other := range otherValues {
			all = append(all, editStep("another value of a lie", i, func(s *scenario.Step) {
				s.Lie.By = other.By
				s.Lie.To = other.To
				s.Lie.Nth = other.Nth
			}))
		}
	}
	return all
}
