//go:build go1.26

package search

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/feature"
)

// This file weighs the mutators of a search with a goal.

// A pay is what the runs of a mutator have gained in states of the goal.
type pay struct {
	recent   yield  // its cost is the gain that any mutator would have had
	lastGain uint64 // how many runs it had made at its latest gain
}

// notePay takes the gain of a run, whose cost is so many times the usual.
func (s *Search) notePay(ran *share, cost float64) {
	gained := float64(s.table.Found(feature.Written))
	if gained > 0 {
		ran.lastGain = ran.runs
	}
	if s.runs > goalOpeningRuns { // the first runs find much, whatever they do
		s.gains.add(gained, cost)
		ran.recent.add(gained, cost*s.gains.rate())
	}
}

// underGoal returns the factor for the weight of a mutator.
func (s *Search) underGoal(m *share) float64 {
	const climbWeight = 2
	factor := 1.0
	if m.Climbs() {
		factor = climbWeight
	}
	if len(s.goals) == 0 { // the search is aimed at code, or at records
		return factor
	}
	if m.Goals {
		factor *= s.closing(m)
	}
	if slices.Contains(s.Without, adaptive) {
		return factor
	}
	return factor * m.paid()
}

// paid returns the square of a mutator's gain for its cost, relative to all mutators. It is bounded, because one
// that reaches no new state may still find a bug.
func (p *pay) paid() float64 {
	const least, most, prior = 0.25, 4, 4
	ratio := (p.recent.finds + prior) / (p.recent.cost + prior)
	return max(least, min(most, ratio*ratio))
}

// closing returns the factor for the mutator that closes holes. It has most of the cost while it does. After that,
// the others need the time for faults at the states that it has reached.
func (s *Search) closing(m *share) float64 {
	const least, most, patience = 0.25, 10, 8
	if !s.table.HasHoles() {
		return least
	}
	hope := (patience + float64(m.lastGain)/2) / float64(1+m.runs-m.lastGain)
	return max(least, most*min(1, hope*hope))
}
