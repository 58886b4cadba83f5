package cause

import (
	"math"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// repeats reports whether two steps make the same move, at the same state or at none.
func repeats(a, b scenario.Step) bool {
	state := func(s scenario.Step) (none scenario.State) {
		if s.When == nil {
			return none
		}
		return scenario.State{Kind: s.When.Kind, Name: s.When.Name, Value: s.When.Value}
	}
	return a.Verb == b.Verb && (a.Verb != scenario.Do || a.Name == b.Name) && state(a) == state(b)
}

// These constants bound the time by which an action is moved away from its state.
const (
	LeastAway = 100 * time.Millisecond
	mostAway  = 2 * time.Second
)

// away returns the time by which the nth run moves an action away from its state. It uses multiples of the
// golden ratio, which are evenly spread however many are taken, and do not keep hitting a periodic state.
func away(n int) time.Duration {
	_, share := math.Modf(float64(n+1) * math.Phi)
	return (LeastAway + time.Duration(share*float64(mostAway-LeastAway))).Round(time.Microsecond)
}

// vary returns the nth run of a variation s of the scenario, with the seeds by which the need is measured.
func (m *Measurement) vary(n Need, s *scenario.Scenario, run int) *scenario.Scenario {
	if n.Near {
		const first = 1 << 20 // beyond the seeds that the shrinker gives to steps
		return edit.Reseeded(s, n.Step, first+uint64(run*scenario.MaxSteps))
	}
	return m.from.Of(s, run)
}
