package steer

import (
	"math"
	"sort"
	"strconv"

	ijon "github.com/ijongo/ijongo/runtime"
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

	hints   []try  // that have led to records, the latest last
	pending []*way // from the corpus, the best last; a rank is known only when its way has been played

	// Of all runs, also the random ones:
	best    string
	rank    uint64
	retired bool // the until of some instance has been true
}

const (
	maxLevels  = 3
	maxHints   = 3
	maxPending = maxLevels * maxWays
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
func (l *ladder) level(value string, s score) (c *cell, record bool) {
	for _, c := range l.levels {
		if c.rank == s.rank {
			return c, false
		}
	}
	if s.rank <= l.top().rank {
		return nil, false
	}
	if len(l.levels) == maxLevels {
		l.levels = append(l.levels[:0], l.levels[1:]...)
	}
	c = &cell{topic: l.topic, value: value, score: s, tries: tries{broad: true}}
	if l.levels = append(l.levels, c); !l.endless() {
		l.fruitless = 0
	}
	l.topic.values[value] = nil // it is known, for Adopt
	l.topic.states++
	if s.rank > l.rank {
		l.best, l.rank = value, s.rank
	}
	for len(l.pending) > 0 && !l.better(l.pending[0].value(), value) {
		l.pending = l.pending[1:]
	}
	return c, true
}

// better reports whether one value is better than another. The corpus has no ranks.
func (l *ladder) better(a, b string) bool {
	x, errX := strconv.ParseFloat(a, 64)
	y, errY := strconv.ParseFloat(b, 64)
	if l.topic.Falls {
		x, y = y, x
	}
	return errX == nil && errY == nil && x > y
}

// adopt adds a way from the corpus, if it promises a record. The best one may no longer lead
// there, so some others are kept.
func (l *ladder) adopt(w *way) {
	if _, known := l.topic.values[w.value()]; known || w.value() == "" || l.better(l.top().value, w.value()) {
		return
	}
	l.pending, l.fruitless = append(l.pending, w), 0
	sort.SliceStable(l.pending, func(i, j int) bool { return l.better(l.pending[j].value(), l.pending[i].value()) })
	if len(l.pending) > maxPending {
		l.pending = l.pending[1:]
	}
}

// nextPending removes the best way from the corpus, and returns it.
func (l *ladder) nextPending() *way {
	w := l.pending[len(l.pending)-1]
	l.pending = l.pending[:len(l.pending)-1]
	return w
}

// Note takes the best value that an instance of a ranked topic has had in a run, steered or not.
func (s *Search) Note(v ijon.Visit) {
	t := s.named[v.Name]
	if t == nil || !t.Ranked {
		return
	}
	if l := t.ladder; v.Rank >= l.rank {
		l.best, l.rank = v.Value, v.Rank
	}
	s.retire(t, scoreOf(&v))
}

// retire stops the records of an instance from guiding, if its until has been true. Those of
// other instances go on, from the levels that are left.
func (s *Search) retire(t *topic, record score) {
	w := &s.wants
	if !record.last || !t.Ranked || !w.guides(t.slot, record.by) {
		return
	}
	if s.retired == retiredSlots/2 {
		w.topics[t.slot].retired = true
	} else {
		i, key := w.instance(t.slot, record.by)
		w.retired[i] = key
		s.retired++
	}
	l := t.ladder
	left := l.levels[:0]
	for _, c := range l.levels {
		if w.guides(t.slot, c.by) {
			left = append(left, c)
			continue
		}
		for _, way := range c.ways {
			s.cluster.Drop(way.key)
		}
		c.ways = nil // which ends a burst
	}
	l.levels, l.retired = left, true
	w.topics[t.slot].best = l.top().rank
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
	return len(l.pending) > 0
}
