package steer

import (
	"math"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
)

// A ladder is the best records of a ranked topic.
type ladder struct {
	topic  *topic
	levels []*cell // the best last
	account

	// A counter sets a record in every trip, whatever is tried. Stopping at each would use up
	// the steps of a scenario, so the stride grows with a streak of records.
	stride uint64
	streak int

	hints   []try // that have led to records, the latest last
	pending *way  // from the corpus; its rank is known only when it has been played
}

const (
	maxLevels  = 3
	maxHints   = 3
	longStreak = 4

	// A ladder of more than manyRecords is probably endless, as that of a term is. It still gets
	// its turns, but its records no longer take effort from the sweep.
	manyRecords = 32

	// ladderWeight is that of a ladder among the starts of chains; a rare cover has 1.
	ladderWeight = 8
)

// An account is what chains from a ladder or a rare state have cost.
type account struct{ spent, fruitless float64 }

// turn orders accounts: the one that has been fruitless for the least time goes first, but one
// that always finds something does not keep the others waiting for ever.
func (l *account) turn(weight float64) float64 {
	return (l.fruitless + l.spent/8 + branchCost) / weight
}

func (l *account) charge(cost float64, found bool) {
	if l.spent, l.fruitless = l.spent+cost, l.fruitless+cost; found {
		l.fruitless = 0
	}
}

func (l *ladder) endless() bool { return l.topic.states > manyRecords }

var noLevel cell

func (l *ladder) top() *cell {
	if len(l.levels) == 0 {
		return &noLevel
	}
	return l.levels[len(l.levels)-1]
}

// level returns the cell of a rank, and whether that is a record. It is nil for a lower rank
// that is not on the ladder.
func (l *ladder) level(value string, rank uint64) (c *cell, record bool) {
	for _, c := range l.levels {
		if c.rank == rank {
			return c, false
		}
	}
	if rank <= l.top().rank {
		return nil, false
	}
	if len(l.levels) == maxLevels {
		l.levels = append(l.levels[:0], l.levels[1:]...)
	}
	c = &cell{topic: l.topic, value: value, rank: rank, tries: tries{broad: true}}
	if l.levels = append(l.levels, c); !l.endless() {
		l.fruitless = 0
	}
	l.topic.values[value] = nil // it is known, for Adopt
	l.topic.states++
	return c, true
}

// bar returns the least rank at which a trip is to stop. One that climbs the ladder stops at
// each of its levels, as it may have begun below.
func (l *ladder) bar(climbs bool) uint64 {
	top := l.top().rank
	switch {
	case l.stride > 1 && top > math.MaxUint64-l.stride:
		return math.MaxUint64
	case l.stride > 1:
		return top + l.stride
	case climbs && len(l.levels) > 0:
		return l.levels[0].rank
	}
	return top
}

// rose notes a record that a trip has stopped at, and the try before it, if there was one.
func (l *ladder) rose(after *try) {
	if l.streak++; l.streak >= longStreak && l.stride < 1<<62 {
		l.stride *= 2
	}
	if after == nil {
		return
	}
	if len(l.hints) == maxHints {
		l.hints = append(l.hints[:0], l.hints[1:]...)
	}
	l.hints = append(l.hints, *after)
}

// stalled notes that a trip has ended without another record.
func (l *ladder) stalled() { l.streak, l.stride = 0, (l.stride+1)/2 }

// pick returns the level from which to climb, or nil. It is mostly the best. The ways there may
// all be doomed, so lower levels get more once its sweep has gone round.
func (l *ladder) pick(r *mutate.RNG, rows int) *cell {
	down := 8
	if l.top().strikes > rows {
		down = 2
	}
	var c *cell
	for i := len(l.levels) - 1; i >= 0 && (c == nil || r.Intn(down) == 0); i-- {
		if l.levels[i].way() != nil {
			c = l.levels[i]
		}
	}
	return c
}

func (l *ladder) ready() bool {
	for _, c := range l.levels {
		if c.way() != nil {
			return true
		}
	}
	return l.pending != nil
}
