//go:build go1.27

package search

import (
	"cmp"
	"slices"
)

// This file divides the cost of a search among its arms.

// weight returns an arm's present share of the cost.
func (s *Search) weight(m *arm) float64 { return m.weights[s.workload] * m.demand(&s.board) }

// next returns the arm that lacks most of its share, and its run. An arm that suits no feature loses its turn.
func (s *Search) next() (*arm, *request) {
	queue := slices.Clone(s.arms)
	slices.SortStableFunc(queue, func(a, b *arm) int { return cmp.Compare(s.claim(b), s.claim(a)) })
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
	first := newArms()[0] // the user has left out all arms that have work
	return first, first.next(&s.board)
}

// claim returns the cost that an arm lacks of its share.
func (s *Search) claim(m *arm) float64 {
	const outageDebt = 2 // usual runs; an outage costs most, so it must not come first
	if m.makesOutages() {
		return m.owed - outageDebt*s.usual - 1
	}
	return m.owed
}

func (m *arm) makesOutages() bool { return m.needs&hasOutages != 0 }

// charge divides the cost of a run among the shares, and books it for its arm.
// A cluster that needs minutes to recover is no fault of the arm, so such a run counts less.
func (s *Search) charge(ran *arm, cost float64, found bool) {
	const mostUsualRuns = 3
	ran.cost += cost
	if !ran.makesOutages() {
		cost = min(cost, mostUsualRuns*cmp.Or(s.usual, cost))
	}
	sum := 0.0
	for _, m := range s.arms {
		sum += s.weight(m)
	}
	for _, m := range s.arms {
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
