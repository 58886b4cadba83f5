package steer

import (
	"math"
	"sort"
	"strconv"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
)

// The levels are the best records of a ranked topic, from which chains start.
type levels struct {
	topic *topic
	cells []*cell // the best last
	account

	// A counter sets a record in every run, whatever is tried. Stopping at each would use up
	// the steps of a scenario, so the stride grows with a streak of records.
	stride uint64
	streak int

	hints   []try     // that have led to records, the latest last
	pending []*prefix // from the corpus, the best last; a rank is known only when its prefix has been played

	// Of all runs, also the random ones:
	best    string
	rank    uint64
	retired bool // the until of some instance has been true
}

const (
	maxLevels  = 3 // all prefixes of the best may be bound to fail
	maxHints   = 3
	maxPending = maxLevels * maxPrefixes
	longStreak = 4 // records in a row, from which on the stride doubles
	maxStride  = 1 << 62

	// A topic with more than manyRecords is probably endless, as a term is. It still gets
	// its turns, but its records no longer take effort from the sweep.
	manyRecords = 32

	// A chain starts a level lower once in downOneIn, or in sweptDownOneIn when the sweep of the best
	// has gone round.
	downOneIn      = 8
	sweptDownOneIn = 2

	// spentDivisor weighs all that an account has spent against what it has since its last find.
	spentDivisor = 8

	// levelsWeight is that of a ranked topic among the starts of chains; a rare cover has 1.
	levelsWeight = 8
)

// An account is what chains from a ranked topic or a rare state have cost.
type account struct{ spent, sinceFind float64 }

// turn orders accounts: the one that has spent least since its last find goes first, but one
// that always finds something does not keep the others waiting for ever.
func (a *account) turn(weight float64) float64 {
	return (a.sinceFind + a.spent/spentDivisor + branchCost) / weight
}

func (a *account) charge(cost float64, found bool) {
	if a.spent, a.sinceFind = a.spent+cost, a.sinceFind+cost; found {
		a.sinceFind = 0
	}
}

func (l *levels) endless() bool { return l.topic.states > manyRecords }

var noLevel cell

func (l *levels) top() *cell {
	if len(l.cells) == 0 {
		return &noLevel
	}
	return l.cells[len(l.cells)-1]
}

// level returns the cell of a rank, and whether that is a record. It is nil for a lower rank
// that is no level.
func (l *levels) level(value string, s score) (c *cell, record bool) {
	for _, c := range l.cells {
		if c.rank == s.rank {
			return c, false
		}
	}
	if s.rank <= l.top().rank {
		return nil, false
	}
	if len(l.cells) == maxLevels {
		l.cells = append(l.cells[:0], l.cells[1:]...)
	}
	c = &cell{topic: l.topic, value: value, score: s}
	if l.cells = append(l.cells, c); !l.endless() {
		l.sinceFind = 0
	}
	l.topic.values[valueOn{value: value}] = nil // it is known, for Adopt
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
func (l *levels) better(a, b string) bool {
	x, errX := strconv.ParseFloat(a, 64)
	y, errY := strconv.ParseFloat(b, 64)
	if l.topic.Falls {
		x, y = y, x
	}
	return errX == nil && errY == nil && x > y
}

// adopt adds a prefix from the corpus, if it promises a record. The best one may no longer lead
// there, so some others are kept.
func (l *levels) adopt(p *prefix) {
	if _, known := l.topic.values[valueOn{value: p.value()}]; known || p.value() == "" || l.better(l.top().value, p.value()) {
		return
	}
	l.pending, l.sinceFind = append(l.pending, p), 0
	sort.SliceStable(l.pending, func(i, j int) bool { return l.better(l.pending[j].value(), l.pending[i].value()) })
	if len(l.pending) > maxPending {
		l.pending = l.pending[1:]
	}
}

// nextPending removes the best prefix from the corpus, and returns it.
func (l *levels) nextPending() *prefix {
	p := l.pending[len(l.pending)-1]
	l.pending = l.pending[:len(l.pending)-1]
	return p
}

// Note takes the best value that an instance of a ranked topic has had in a run, steered or not.
func (s *Search) Note(v ijon.Visit) {
	t := s.named[v.Name]
	if t == nil || !t.Ranked {
		return
	}
	if l := t.levels; v.Rank >= l.rank {
		l.best, l.rank = v.Value, v.Rank
	}
	s.retire(t, scoreOf(&v, false))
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
	l := t.levels
	left := l.cells[:0]
	for _, c := range l.cells {
		if w.guides(t.slot, c.by) {
			left = append(left, c)
			continue
		}
		for _, p := range c.prefixes {
			s.cluster.Drop(p.key)
		}
		c.prefixes = nil // which ends a burst
	}
	l.cells, l.retired = left, true
	w.topics[t.slot].best = l.top().rank
}

// threshold returns the least rank at which a run is to stop. One of their chains stops at
// each level, as it may have begun below.
func (l *levels) threshold(ownChain bool) uint64 {
	top := l.top().rank
	switch {
	case l.stride > 1 && top > math.MaxUint64-l.stride:
		return math.MaxUint64
	case l.stride > 1:
		return top + l.stride
	case ownChain && len(l.cells) > 0:
		return l.cells[0].rank
	}
	return top
}

// rose notes a record that a run has stopped at, and the try before it, if there was one.
func (l *levels) rose(after *try) {
	if l.streak++; l.streak >= longStreak && l.stride < maxStride {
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

// stalled notes that a run has ended without another record.
func (l *levels) stalled() { l.streak, l.stride = 0, (l.stride+1)/2 }

// pick returns the level from which a chain starts, or nil. It is mostly the best.
func (l *levels) pick(r *mutate.RNG, rows int) *cell {
	down := downOneIn
	if l.top().injections > rows {
		down = sweptDownOneIn
	}
	var c *cell
	for i := len(l.cells) - 1; i >= 0 && (c == nil || r.Intn(down) == 0); i-- {
		if l.cells[i].nextPrefix() != nil {
			c = l.cells[i]
		}
	}
	return c
}

func (l *levels) ready() bool {
	for _, c := range l.cells {
		if c.nextPrefix() != nil {
			return true
		}
	}
	return len(l.pending) > 0
}
