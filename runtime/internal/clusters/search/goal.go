//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
)

// goalEpisodes is the source that closes the holes of goals. The goals take turns.
type goalEpisodes struct {
	runs     int
	lastGain int // the latest of its runs that has reached a new state
}

// demand gives the source most of a search with a goal, as long as it closes holes. After that, the other
// sources need the time for faults at the states that it has reached.
func (s *goalEpisodes) demand(b *board) float64 {
	const least, most, patience = 0.25, 10, 8
	holes := b.table.HasHoles()
	switch {
	case b.Goal && holes:
		hope := (patience + float64(s.lastGain)/2) / float64(1+s.runs-s.lastGain)
		return goalDemand * max(least, most*min(1, hope*hope))
	case b.Goal:
		return goalDemand * least
	case holes && !b.opening():
		return unchosenDemand
	}
	return 0
}

// next plans a run that repeats the steps that lead to the states of a goal, and edits them to reach its holes.
func (s *goalEpisodes) next(b *board) *request {
	goals := b.table.Goals()
	turn := s.runs + b.Part.Worker + b.Part.Shard
	done := func() {
		s.runs++
		if b.table.Found(feature.Written) > 0 {
			s.lastGain = s.runs
		}
	}
	goal := goals[turn%len(goals)]
	p := &generate.Plan{Scenes: []generate.Scene{generate.Episodes}, Length: 8, Long: true, Goal: goal, Requests: true, Faultless: true}
	if b.RNG.Intn(6) == 0 { // some runs also inject at the rare states
		p.Watch, p.Injections = generate.RareStates, 2
	}
	return &request{plan: p, done: done}
}
