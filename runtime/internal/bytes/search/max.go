//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// maxima is the channel of max and its like. New is a better value of a slot.
type maxima struct {
	of    map[uint64]int // annotation and key to slots
	slots []slotBest
	notes *notes
}

func newMaxima(n *notes) *maxima { return &maxima{of: make(map[uint64]int), notes: n} }

// A slotBest is the best value of a slot, and the input of the run that reached
// it.
type slotBest struct {
	id     probe.ID
	by     uint64
	value  uint64
	from   *entry
	events int // of the input, until the value was reached
	picks  int

	retired bool // the clause until was true: it guides no more
}

func (m *maxima) better(t probe.Touch) bool {
	i, ok := m.of[feedback.SlotKey(t)]
	return !ok || !m.slots[i].retired && (t.Value > m.slots[i].value || t.Retired)
}

func (m *maxima) look(f *feedback.Run, n *news) {
	for _, t := range f.Maps[probe.Slots] {
		switch {
		case !m.better(t):
		case m.notes.Muted(t.ID):
			m.learn(t, nil)
		default:
			n.add(t)
		}
	}
}

func (m *maxima) learn(t probe.Touch, from *entry) {
	i, ok := m.of[feedback.SlotKey(t)]
	if !ok {
		i = len(m.slots)
		m.of[feedback.SlotKey(t)] = i
		m.slots = append(m.slots, slotBest{id: t.ID, by: t.Element})
	}
	b := &m.slots[i]
	b.value = max(b.value, t.Value)
	b.picks, b.retired = 0, t.Retired
	if from != nil {
		b.from, b.events = from, int(t.Event)+1
	}
	m.notes.admit(channelMax, t.ID)
}

func (m *maxima) ignore(of probe.Map, t probe.Touch) {
	if of == probe.Slots && m.better(t) {
		m.learn(t, nil)
	}
}

func (m *maxima) describe(r *wire.Stats) {
	for _, b := range m.slots {
		if b.by == 0 {
			value := m.notes.Annotation(b.id).Format(b.value)
			r.Best = append(r.Best, wire.Best{ID: int32(b.id), Value: value})
		}
	}
}

// pick is the slot that has been picked least since it was raised, of four
// drawn ones; nil if there is none with an entry.
func (m *maxima) pick(r *mutate.RNG) *slotBest {
	var best *slotBest
	for n := 0; n < 4 && len(m.slots) > 0; n++ {
		b := &m.slots[r.Intn(len(m.slots))]
		if b.from != nil && !b.retired && !m.notes.Muted(b.id) && (best == nil || b.picks < best.picks) {
			best = b
		}
	}
	if best != nil {
		best.picks++
	}
	return best
}
