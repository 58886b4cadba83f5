package steer

import (
	"math"
	"sort"
)

// want chooses the states that may claim the next step. That of the step before may not: other
// machines can still be reporting it.
func (t *trip) want(p phase, after *cell) {
	w := &t.wants
	t.wantNothing()
	w.novel = t.climbs == nil && !t.scatters()
	for _, topic := range t.topics {
		l := topic.ladder
		switch {
		case l == nil:
		case t.scatters() && p == seeking && t.RNG.Intn(len(t.topics)) == 0:
			w.topics[topic.slot].bar = 0
		case !t.scatters() && (t.climbs == nil || t.climbs == l):
			w.topics[topic.slot].bar = l.bar(t.climbs == l)
		}
	}
	for _, c := range t.wanted(p) {
		switch {
		case c == after:
		case c.topic.Call:
			w.Calls |= 1 << uint(c.slot)
		default:
			w.states[c.slot].wanted = true
		}
	}
}

// scatters reports whether the trip chooses its states at random.
func (t *trip) scatters() bool { return t.arm == armScatter }

func (t *trip) wantNothing() {
	w := &t.wants
	w.novel, w.Calls = false, 0
	for _, c := range t.cells {
		if !c.topic.Call {
			w.states[c.slot].wanted = false
		}
	}
	for _, topic := range t.topics {
		if topic.Ranked {
			w.topics[topic.slot].bar = math.MaxUint64
		}
	}
}

// wanted returns the rare states that have had less effort than most and, when the trip seeks,
// the common ones that have had least.
func (t *trip) wanted(p phase) (list []*cell) {
	switch {
	case t.scatters() && p == seeking:
		for n := 1 + len(t.cells)/8; n > 0 && len(t.cells) > 0; n-- {
			list = append(list, t.cells[t.RNG.Intn(len(t.cells))])
		}
		return list
	case t.scatters() || t.left <= 0:
		return nil
	}
	all := t.byLoad()
	// The limit is set by states that are likely to come.
	limit, setters := math.Inf(1), 1+len(all)/8
	for i, c := range all {
		switch {
		case t.rare(c.cell):
			if 2*i <= len(all) {
				list = append(list, c.cell)
			}
		case p == seeking && c.load <= limit:
			if list = append(list, c.cell); c.lastIn != t.trips && 3*c.met < t.trips || c.topic.Call {
				continue
			}
			if setters--; setters == 0 {
				limit = 1.25 * c.load
			}
		}
	}
	return list
}

type loaded struct {
	*cell
	load float64
}

// byLoad returns the states, those with the least effort first.
func (a *atlas) byLoad() []loaded {
	all := make([]loaded, len(a.cells))
	for i, c := range a.cells {
		all[i] = loaded{c, c.load()}
	}
	sort.SliceStable(all, func(i, j int) bool { return all[i].load < all[j].load })
	return all
}
