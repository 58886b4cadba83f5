//go:build go1.27

package search

import (
	"math"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An archive remembers how to get to every situation of the system under
// test: for each cell the shortest known start of an input that touches it,
// and how often runs have been there. A search goes back to a rare cell and
// explores from there, as Go-Explore does.
//
// A cell is a bin of a cross, of transitions or of a sequence, or the value of
// a set annotation, which for a tuple is a cross too. Where no such bins are
// declared, a pair of values that two set annotations hold in the same event
// is one as well, unless the search has a goal.
type archive struct {
	index  []int32 // element to cells, plus one; 0 unknown, barred
	cells  []cell
	limit  int // events of the longest prefix that leaves room for more
	rivals int // cells that compete for a pick
	notes  *notes
	items  *items
	pairs  bool // pairs are cells also where bins are declared

	prefix func(input []byte, units int) []byte // cuts what leads to a cell

	// price is the cost of a run that goes to a cell after that many events, and on
	// from there; nil where nothing is declared.
	price func(events int) float64
}

// An element is the number of a hashed pair or value, or that of a bin.
const (
	setElements = 1 << 16
	binElements = 2 << 16
)

// barred is the index of an element that is no cell because it is unstable.
const barred = -1

type cell struct {
	id      probe.ID
	element int32
	number  int32  // of the input
	input   []byte // the prefix
	base    []byte // the start from which its run went on
	events  int
	visits  int // runs that touched it
	picks   int

	unverified bool // no second run has shown yet that the prefix leads here
	resumed    bool // and the first one went on from a state

	examples []example // in a search with a goal: some of the runs that came here
	offered  int       // how many there were
}

// pickPrice is what a pick weighs against a visit, tournamentSize how many
// cells compete.
const (
	pickPrice      = 10
	tournamentSize = 8
)

func newArchive(n *notes, l *items) *archive {
	return &archive{index: make([]int32, binElements+len(l.bins)), notes: n, items: l, limit: math.MaxInt32, rivals: tournamentSize}
}

// paired reports whether pairs are cells.
func (a *archive) paired() bool { return a.pairs || !a.items.declared && !a.notes.aimed }

// each calls visit for every situation of the run with its element, but for
// those that came when the system was brought to rest at the end.
func (a *archive) each(f *feedback.Run, visit func(element int, t *probe.Touch)) {
	if a.paired() {
		pairs := f.Maps[probe.Pairs]
		for i := range pairs {
			if t := &pairs[i]; f.During(t) {
				visit(int(t.Element), t)
			}
		}
	}
	values := f.Maps[probe.Values]
	for i := range values {
		if t := &values[i]; f.During(t) && a.notes.Source(t.ID).Verb == string(probe.VerbSet) {
			visit(setElements+int(t.Element), t)
		}
	}
	bins := f.Maps[probe.Bins]
	for i := range bins {
		t := &bins[i]
		if b := a.items.bin(t.Element); !f.During(t) || !b.cell && !(a.notes.aimed && b.wanted) {
			continue
		}
		for n := len(a.index); n < binElements+len(a.items.bins); n++ {
			a.index = append(a.index, 0) // declared since
		}
		visit(binElements+int(t.Element), t)
	}
}

// look counts the run among the visits of its cells, and finds new ones, and
// much shorter ways to old ones.
func (a *archive) look(f *feedback.Run, n *news) {
	a.each(f, func(element int, t *probe.Touch) {
		i := a.index[element]
		if i > 0 && int(t.Event) >= f.Known {
			a.cells[i-1].visits++
		}
		if i == barred || i > 0 && !muchShorter(int(t.Event)+1, a.cells[i-1].events) || a.notes.Muted(t.ID) {
			return
		}
		n.touches = append(n.touches, *t)
		n.touches[len(n.touches)-1].Element = uint64(element)
		if i == 0 {
			n.finds++
		}
	})
}

// muchShorter is the rule for replacing a prefix: a quarter less.
func muchShorter(events, than int) bool { return 4*events <= 3*than }

// learn takes up a cell, or the shorter way to it.
func (a *archive) learn(t probe.Touch, from *entry) {
	i := a.index[t.Element]
	if i == barred || a.notes.Muted(t.ID) {
		return
	}
	if i == 0 {
		a.cells = append(a.cells, cell{id: t.ID, element: int32(t.Element), visits: 1})
		i = int32(len(a.cells))
		a.index[t.Element] = i
		a.notes.admit(channelArchive, t.ID)
		if t.Element >= binElements {
			a.items.reach(int(t.Element - binElements))
		}
	}
	c := &a.cells[i-1]
	c.input, c.events, c.number = nil, int(t.Event)+1, a.notes.ancestry.current()
	if from != nil {
		c.input, c.base = a.prefix(from.Data, c.events), from.base
		c.unverified, c.resumed = from.unverified, from.resumed
	}
}

// ignore bars what is no situation, because a second run did not get there.
func (a *archive) ignore(m probe.Map, t probe.Touch) {
	switch m {
	case probe.Pairs:
		a.bar(int(t.Element))
	case probe.Values:
		a.bar(setElements + int(t.Element))
	case probe.Bins:
		a.bar(binElements + int(t.Element))
	}
}

func (a *archive) describe(r *wire.Stats) { r.Cells = len(a.cells) }

// verifies reports whether a run touched the cell in the same event as the run that
// found it.
func (a *archive) verifies(f *feedback.Run, c *cell) (same bool) {
	a.each(f, func(element int, t *probe.Touch) {
		same = same || element == int(c.element) && int(t.Event)+1 == c.events
	})
	return same
}

// drop bars a cell to which its prefix does not lead.
func (a *archive) drop(c *cell) {
	a.index[c.element] = barred
	c.input = nil
}

// bar keeps an unknown situation from becoming a cell.
func (a *archive) bar(element int) {
	if a.index[element] == 0 {
		a.index[element] = barred
	}
}

// pick is the first in rank of a few cells drawn at random; nil if all of them are
// of muted annotations, or leave no room to go on.
func (a *archive) pick(r *mutate.RNG) *cell {
	var best *cell
	for n := 0; n < a.rivals; n++ {
		c := &a.cells[r.Intn(len(a.cells))]
		if c.input != nil && !a.notes.Muted(c.id) && c.events <= a.limit && (best == nil || a.rank(c) < a.rank(best)) {
			best = c
		}
	}
	if best != nil {
		best.picks++
	}
	return best
}

// tries is how often the search has been at the cell, counted in visits.
func (c *cell) tries() int { return c.visits + pickPrice*c.picks }

// rank is less for a cell that is rarer. Where bins are declared it is also less for
// one that costs less to get to.
func (a *archive) rank(c *cell) float64 {
	rank := float64(c.tries())
	if a.price == nil {
		return rank
	}
	return rank * a.price(c.events)
}
