//go:build go1.27

package search

import "github.com/ijongo/ijongo/runtime/tool/probe"

// An arm is a way of making inputs.
type arm int

const (
	armRandom arm = iota
	armArchive
	armEdges
	armSet
	armMax
	numArms
)

var armNames = [numArms]string{"random", "archive", "edges", "set", "max"}

const (
	floorOfLength = 0.02
	shareOfLength = 16 // a random run costs at most this part of the cost so far, one in 16
	suffixes      = 8  // of a burst
	holePercent   = 50 // bursts of a hundred that go towards a hole
)

// leastShares are the shares of the cost that arms always get.
type leastShares struct{ random, archive, edges, other float64 }

// Where crosses are declared they are what the search is for, and the archive finds
// their bins.
var (
	sharesWithoutBins = leastShares{random: 1.0 / 3, archive: 0.05, edges: 0.05, other: 0.05}
	sharesWithBins    = leastShares{random: 0.25, archive: 0.55, edges: 0.03, other: 0.03}
)

// arms is the portfolio of the arms, and the one whose run is in hand.
type arms struct {
	*portfolio
	which  [numArms]arm // the arm of each part
	now    int          // part of the run in hand
	length int          // part of the lengths that it used; -1 if none
	burst  burst
}

// A burst is some runs that go on from the same cell of the archive.
type burst struct {
	start []byte // of their inputs
	left  int    // runs

	// Of probes:
	base   []byte // a shorter start, whose state may be saved
	undone []byte // the events from start to the cell
	moves  []byte // events that may lead from the cell to a hole
}

func newArms(guides channels, f leastShares) *arms {
	a := &arms{length: -1}
	on := [numArms]bool{armRandom: true}
	for i, k := range channelKinds {
		on[k.arm] = on[k.arm] || guides[i]
	}
	var parts []part
	floor := [numArms]float64{armRandom: f.random, armArchive: f.archive, armEdges: f.edges, armSet: f.other, armMax: f.other}
	for which := range numArms {
		if on[which] {
			a.which[len(parts)] = which
			parts = append(parts, part{name: armNames[which], floor: floor[which]})
		}
	}
	if len(parts) == 1 {
		parts[0].floor = 1
	}
	a.portfolio = newPortfolio(parts)
	return a
}

// chooseLengths returns the lengths of random inputs, and their portfolio.
func (s *search) chooseLengths(l probe.Layout) ([]int, *portfolio) {
	sizes, floor := s.maker.Lengths(), floorOfLength
	if s.Config.Length > 0 {
		sizes = []int{s.Config.Length}
	} else if len(l.Lengths) > 0 {
		sizes, floor = l.Lengths, 1/float64(len(l.Lengths))
	}
	parts := make([]part, len(sizes))
	for i := range parts {
		parts[i].floor = floor
	}
	return sizes, newPortfolio(parts)
}

// explore makes an input in the way that is next.
func (s *search) explore(c *candidate) {
	a := s.arms
	a.length = -1
	if a.burst.left > 0 {
		s.suffix(c)
		return
	}
	a.now = a.pick(s.ready())
	switch which := a.which[a.now]; which {
	case armRandom:
		s.random(c)
	case armArchive:
		s.burst(c)
	case armMax:
		if !s.repeat(c) {
			s.further(c)
		}
	default:
		s.variant(c, s.pool.byArm[which].pick(s.rng))
	}
}

// ready is the mask of the arms that have something to work on.
func (s *search) ready() (mask uint) {
	for i := range s.arms.parts {
		if which := s.arms.which[i]; which == armRandom || !s.opening.on && s.has(which) {
			mask |= 1 << i
		}
	}
	return mask
}

func (s *search) has(which arm) bool {
	switch which {
	case armArchive:
		return len(s.seen.archive.cells) > 0
	case armMax:
		return len(s.seen.max.slots) > 0
	}
	return !s.pool.byArm[which].empty()
}

// random is a fresh input of the length that is next.
func (s *search) random(c *candidate) {
	s.arms.length = s.lengths.pick(s.affordable())
	if r := s.drawRecipe(); r != nil {
		c.Input = s.maker.Like(c.Input, *r, s.sizes[s.arms.length])
	} else {
		c.Input = s.maker.Fresh(c.Input, s.sizes[s.arms.length])
	}
	s.notes.ancestry.from(0, anyReason)
}

// affordable is the mask of the lengths that a random run may have now. In a guided
// search these are the shortest one, and those that are a small part of the cost so
// far: it begins with many situations, in as many configurations, and not with a
// long run in one of them. Random search by itself gains nothing from that.
func (s *search) affordable() (mask uint) {
	for i, n := range s.sizes {
		if i == 0 || !s.guides.any() || s.notes.aimed || s.opening.on || shareOfLength*float64(n) <= s.total {
			mask |= 1 << i
		}
	}
	return mask
}

// burst goes to a rare cell, or to one that is near to a hole.
func (s *search) burst(c *candidate) {
	b := &s.arms.burst
	*b = burst{moves: b.moves[:0]}
	cell := s.goTo()
	if cell == nil {
		s.random(c)
		return
	}
	s.notes.ancestry.from(cell.number, int32(cell.id))
	switch {
	case s.probing():
		s.beginProbes(c, cell)
	case cell.unverified:
		b.start, b.left, c.back = cell.input, suffixes, cell
	default:
		b.start, b.left = cell.drawExample(s.rng).prefix, suffixes
	}
	s.suffix(c)
}

// goTo is the cell from which to explore. If it is near to a hole, the burst gets the moves to that.
func (s *search) goTo() (c *cell) {
	a, b := s.seen.archive, &s.arms.burst
	var i *item
	var hole int32
	switch {
	case s.probing() && s.rng.Intn(100) < frontierPercent:
		c, i, hole = a.frontier(s.rng)
	case a.items.declared && s.rng.Intn(100) < s.holes:
		c, i, hole = a.towards(s.rng)
	}
	if c == nil {
		return a.pick(s.rng)
	}
	i.between(c.element-binElements-int32(i.first), hole, func(m *moves) { b.moves = append(b.moves, m.events...) })
	return c
}

// suffix goes on from the cell of the burst.
func (s *search) suffix(c *candidate) {
	b := &s.arms.burst
	b.left--
	s.goOn(c, b.start, b.base)
	c.Input = append(c.Input[:0], b.start...)
	if s.probing() {
		s.probe(c)
	} else {
		c.Input = s.maker.Extend(c.Input)
	}
}

// variant is a changed entry of the corpus.
func (s *search) variant(c *candidate, parent *entry) {
	s.notes.ancestry.from(parent.number, anyReason)
	s.change(c, parent)
}

func (s *search) change(c *candidate, parent *entry) {
	c.Input = s.maker.Mutate(append(c.Input[:0], parent.Data...), &parent.Parent, s.pool.any(s.rng))
}

// A climb is how the run with the best value of a slot is used. One in variants runs
// changes it; the others go on from that value, and one in long of them for long.
type climb struct{ variants, long int }

// Where the value can be loaded, many short steps cost less than a few long
// ones, and lead further.
var (
	onFoot  = climb{variants: 2, long: 1}
	byState = climb{variants: 8, long: 4}
)

// further changes the run with the best value of a slot, or goes on from that value.
func (s *search) further(c *candidate) {
	best := s.seen.max.pick(s.rng)
	if best == nil {
		s.random(c)
		return
	}
	s.notes.ancestry.from(best.from.number, int32(best.id))
	how := onFoot
	if s.states != nil {
		how = byState
	}
	if s.rng.Intn(how.variants) == 0 {
		s.change(c, best.from)
		return
	}
	start := s.maker.Prefix(best.from.Data, best.events)
	s.goOn(c, start, best.from.base)
	c.Input = s.maker.Extend(append(c.Input[:0], start...))
	if s.rng.Intn(how.long) == 0 {
		c.Input = s.maker.Grow(c.Input, s.rng.Intn(s.sizes[s.rng.Intn(len(s.sizes))]))
	}
}
