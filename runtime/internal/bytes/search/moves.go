//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A move is an event that has given a point of a cross another value. The search does not know
// what events mean, but it sees that "down" became 2 in a crash. If a hole differs from a cell in
// just that, probes from the cell are rich in such crashes.
const (
	keptMoves = 64 // for each coordinate
	moveGap   = 4  // two bins count as one after the other if at most so many events are between
	moveAxes  = 2  // an event that changes more coordinates says little about each
)

// A coordinate is a value on an axis of a cross.
type coordinate struct{ axis, value int }

// moves are a sample of the events that have led to a coordinate.
type moves struct {
	events []byte
	seen   int
}

func (m *moves) add(r *mutate.RNG, event []byte) {
	if m.seen++; m.seen <= keptMoves {
		m.events = append(m.events, event...)
	} else if at := r.Intn(m.seen); at < keptMoves {
		copy(m.events[at*len(event):], event)
	}
}

// learnMoves notes the moves of the run in hand. A run reports only the first hit of each bin,
// so it shows some of its moves, and a few events that were none.
func (s *search) learnMoves(c *candidate) {
	l, f := s.seen.items, &s.Feedback
	for _, t := range f.Maps[probe.Bins] {
		event := int(t.Event)
		if event+1 < f.Known || !f.During(&t) {
			continue
		}
		i := &l.all[l.bin(t.Element).item]
		if i.kind != "cross" || s.notes.Muted(i.id) {
			continue
		}
		from := i.last
		i.last = firstHit{s.Counts.Execs, event, int32(t.Element) - int32(i.first)}
		if from.run == i.last.run && event-from.event <= moveGap && i.distance(i.last.bin, from.bin) <= moveAxes {
			before, with := s.maker.Prefix(c.Input, event), s.maker.Prefix(c.Input, event+1)
			i.between(from.bin, i.last.bin, func(m *moves) { m.add(s.rng, with[len(before):]) })
		}
	}
}

// A firstHit says when a run came to a bin of an item.
type firstHit struct {
	run   uint64
	event int
	bin   int32
}

// between visits the moves for each coordinate of a bin that another bin does not have. Only
// a cross has any.
func (i *item) between(from, to int32, visit func(*moves)) {
	if i.kind != "cross" {
		return
	}
	for axis, value := range i.places[to] {
		if value == i.places[from][axis] {
			continue
		}
		at := coordinate{axis, value}
		if i.moves[at] == nil {
			i.moves[at] = new(moves)
		}
		visit(i.moves[at])
	}
}
