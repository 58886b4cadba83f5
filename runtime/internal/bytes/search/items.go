//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// items is the channel of functional coverage: the bins of the program, and
// which of them have been seen. New is a bin that was never hit.
type items struct {
	notes      *notes
	bins       []bin // by number
	all        []item
	situations []int // the indexes of those that may have cells
	declared   bool  // there are situations that the user has declared
	archived   bool  // and the archive looks after them
}

// A bin is what the search knows of one of the program's.
type bin struct {
	item   int32
	wanted bool   // a hit counts for coverage
	cell   bool   // it is a situation, to which the archive remembers the way
	seen   bool   // at least once
	hole   int32  // place among the holes of its item, plus 1; 0 if it is none
	beside int32  // of a cell in an aimed search: how many holes are beside it
	hits   uint64 // while it is a hole
}

func newItems(n *notes) *items {
	l := &items{notes: n}
	l.load()
	return l
}

// load takes up the items that have been declared since.
func (l *items) load() {
	all := probe.Items()
	for n := len(l.all); n < len(all); n++ {
		l.add(&all[n])
	}
}

func (l *items) add(declared *probe.Item) {
	i := newItem(len(l.all), declared)
	for k := range declared.Bins {
		b := bin{item: int32(len(l.all)), wanted: declared.Bins[k].Kind == probe.Wanted}
		b.cell = b.wanted && feedback.IsSituation(i.kind)
		if b.cell && !l.notes.Muted(i.id) {
			l.declared = true
			i.holes = append(i.holes, int32(k))
			b.hole = int32(len(i.holes))
		}
		l.bins = append(l.bins, b)
	}
	if feedback.IsSituation(i.kind) {
		l.situations = append(l.situations, len(l.all))
	}
	l.all = append(l.all, i)
}

// bin is what is known of a bin that a run has hit.
func (l *items) bin(number uint64) *bin {
	if int(number) >= len(l.bins) {
		l.load()
	}
	return &l.bins[number]
}

// look adds the hits of a run to those of the holes, and finds bins that were
// never hit. What a muted item reports is remembered and is no news, and so are
// bins that need no hit, and those that the archive looks after.
func (l *items) look(f *feedback.Run, n *news) {
	touches := f.Maps[probe.Bins]
	for i := range touches {
		t := &touches[i]
		b := l.bin(t.Element)
		if b.hole != 0 {
			if b.hits += t.Value; b.hits >= l.all[b.item].atLeast {
				l.cover(&l.all[b.item], b)
			}
		}
		switch {
		case b.seen:
		case !b.wanted || b.cell && l.archived && f.During(t) || l.notes.Muted(t.ID):
			b.seen = true
		default:
			n.add(*t)
		}
	}
}

func (l *items) learn(t probe.Touch, _ *entry) {
	b := l.bin(t.Element)
	if b.seen {
		return
	}
	b.seen = true
	if b.wanted {
		l.notes.admit(channelBins, t.ID)
	}
}

func (l *items) ignore(m probe.Map, t probe.Touch) {
	if m == probe.Bins {
		l.learn(t, nil)
	}
}

// describe does nothing: a campaign counts bins by itself.
func (l *items) describe(*wire.Stats) {}

// reach notes that the archive knows the way to a bin.
func (l *items) reach(bin int) {
	i := &l.all[l.bins[bin].item]
	i.cells = append(i.cells, int32(bin-i.first))
	if l.notes.aimed {
		l.bins[bin].beside = int32(len(i.holesBeside(int32(bin - i.first))))
	}
}

// cover ends a hole; the last one of its item takes its place.
func (l *items) cover(i *item, b *bin) {
	for _, cell := range i.cells {
		if c := &l.bins[i.first+int(cell)]; c.beside > 0 && i.beside(i.holes[b.hole-1], cell) {
			c.beside--
		}
	}
	last := i.holes[len(i.holes)-1]
	i.holes[b.hole-1] = last
	i.holes = i.holes[:len(i.holes)-1]
	l.bins[i.first+int(last)].hole = b.hole
	b.hole = 0
}
