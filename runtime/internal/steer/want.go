package steer

import (
	"math"
	"sort"
)

// want chooses the states that may claim the next step. That of the step before may not: other
// machines can still be reporting it.
func (r *run) want(p phase, after *cell) {
	w := &r.wants
	if r.wantNothing(); r.wantInterleavings() || p == calling {
		return
	}
	w.novel = r.raises == nil && !r.scatters()
	for _, topic := range r.topics {
		switch l := topic.levels; {
		case l == nil:
		case r.scatters():
			if p == seeking && r.RNG.Intn(len(r.topics)) == 0 {
				w.topics[topic.slot].threshold = 0
			}
		case r.raises == nil || r.raises == l:
			w.topics[topic.slot].threshold = l.threshold(r.raises == l)
		}
	}
	for _, c := range r.wanted(p) {
		switch {
		case c == after:
		case c.topic.Call:
			w.Calls |= 1 << uint(c.slot)
		default:
			w.states[c.slot].wanted = true
		}
	}
}

// scatters reports whether the run chooses its states at random.
func (r *run) scatters() bool { return r.arm == armScatter }

func (r *run) wantNothing() {
	w := &r.wants
	w.novel, w.Calls, w.numSites = false, 0, 0
	for _, c := range r.cells {
		if !c.topic.Call {
			w.states[c.slot].wanted = false
		}
	}
	for _, topic := range r.topics {
		if topic.Ranked {
			w.topics[topic.slot].threshold = math.MaxUint64
		}
	}
}

const (
	// A run seeks one state in seekOneIn: with fewer it mostly waits in vain, and with more it gets
	// only the most frequent.
	seekOneIn = 8

	// loadMargin lets it also seek those that have had little more effort than these.
	loadMargin = 1.25

	// likelyOneIn runs, or more, visit a state that is likely to come.
	likelyOneIn = 3
)

// likely reports whether a state will probably come in this run. Nothing counts the visits of calls.
func (r *run) likely(c *cell) bool {
	return !c.topic.Call && (c.lastIn == r.runs || likelyOneIn*c.visitors >= r.runs)
}

// wanted returns the rare states that have had less effort than most and, when the run seeks,
// the common ones that have had least.
func (r *run) wanted(p phase) (list []*cell) {
	switch {
	case r.scatters() && p == seeking:
		cells := r.candidates(p)
		for n := 1 + len(cells)/seekOneIn; n > 0 && len(cells) > 0; n-- {
			list = append(list, cells[r.RNG.Intn(len(cells))])
		}
		return list
	case r.scatters() || r.left <= 0:
		return nil
	}
	all := byLoad(r.candidates(p))
	// The limit is set by states that are likely to come.
	limit, setters := math.Inf(1), 1+len(all)/seekOneIn
	for i, c := range all {
		switch {
		case r.rare(c.cell):
			if 2*i <= len(all) {
				list = append(list, c.cell)
			}
		case p == seeking && c.load <= limit:
			if list = append(list, c.cell); !r.likely(c.cell) {
				continue
			}
			if setters--; setters == 0 {
				limit = loadMargin * c.load
			}
		}
	}
	return list
}

type loaded struct {
	*cell
	load float64
}

// byLoad returns some states, those with the least effort first.
func byLoad(cells []*cell) []loaded {
	all := make([]loaded, len(cells))
	for i, c := range cells {
		all[i] = loaded{c, c.load()}
	}
	sort.SliceStable(all, func(i, j int) bool { return all[i].load < all[j].load })
	return all
}
