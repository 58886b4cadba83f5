//go:build go1.27

package search

import (
	"cmp"
	"slices"
)

// This file divides the cost of a search among its mutators.

// weight returns a mutator's present share of the cost.
func (s *Search) weight(m *mutator) float64 { return m.weights[s.workload] * m.demand(&s.board) }

// next returns the mutator that lacks most of its share, and its run. A mutator that suits no feature loses its turn.
func (s *Search) next() (*mutator, *request) {
	queue := slices.Clone(s.mutators)
	slices.SortStableFunc(queue, func(a, b *mutator) int { return cmp.Compare(s.claim(b), s.claim(a)) })
	for _, m := range queue {
		if s.weight(m) == 0 {
			continue
		}
		r := m.next(&s.board)
		if r != nil {
			return m, r
		}
		m.owed = 0
	}
	first := newMutators()[0] // the user has left out all mutators that have work
	return first, first.next(&s.board)
}

// claim returns the cost that a mutator lacks of its share.
func (s *Search) claim(m *mutator) float64 {
	const outageDebt = 2 // usual runs; an outage costs most, so it must not come first
	if m.makesOutages() {
		return m.owed - outageDebt*s.usual - 1
	}
	return m.owed
}

func (m *mutator) makesOutages() bool { return m.needs&hasOutages != 0 }

// charge divides the cost of a run among the shares, and books it for its mutator.
// A cluster that needs minutes to recover is no fault of the mutator, so such a run counts less.
func (s *Search) charge(ran *mutator, cost float64, found bool) {
	const mostUsualRuns = 3
	ran.cost += cost
	if !ran.makesOutages() {
		cost = min(cost, mostUsualRuns*cmp.Or(s.usual, cost))
	}
	sum := 0.0
	for _, m := range s.mutators {
		sum += s.weight(m)
	}
	for _, m := range s.mutators {
		if weight := s.weight(m); weight > 0 {
			m.owed += cost * weight / sum
		}
	}
	ran.owed -= cost
	ran.runs++
	if found {
		ran.finds++
	}
}
