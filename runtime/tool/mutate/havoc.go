//go:build go1.27

package mutate

import (
	"math/bits"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A mutation is one way of changing an input, in the buffer that it is given.
type mutation struct {
	name   string
	weight int // how often it is drawn
	change func(input []byte) []byte
}

// havoc makes variants by several changes on top of each other, and counts what
// variants with each of them have found.
type havoc struct {
	rng       *RNG
	mutations []mutation
	total     int       // weight
	brought   []brought // by each mutation
	used      uint      // mask of the mutations of the variant in hand; 0 if it is no variant

	parent, other *Parent // of the variant in hand
	exchange      exchange
}

// brought is the runs of variants and how many of them were finds.
type brought struct{ execs, finds uint64 }

// maxChanges bounds the changes of one variant.
const maxChanges = 16

// begin takes the mutations; there are at most as many as bits in a word.
func (h *havoc) begin(mutations []mutation) {
	h.mutations, h.brought, h.total = mutations, make([]brought, len(mutations)), 0
	for _, m := range mutations {
		h.total += m.weight
	}
}

// stack makes one to sixteen changes. Before each of them ready makes sure that there
// is something to change.
func (h *havoc) stack(input []byte, parent, other *Parent, ready func([]byte) []byte) []byte {
	h.parent, h.other, h.used = parent, other, 0
	for n := 1 << h.rng.Intn(bits.Len(maxChanges)); n > 0; n-- {
		i := h.draw()
		h.used |= 1 << i
		input = h.mutations[i].change(ready(input))
	}
	return input
}

func (h *havoc) draw() int {
	n := h.rng.Intn(h.total)
	for i, m := range h.mutations {
		if n -= m.weight; n < 0 {
			return i
		}
	}
	return 0
}

// Credit counts a run of the variant in hand, for all that have made it.
func (h *havoc) Credit(found bool) {
	for mask := h.used; mask != 0; mask &= mask - 1 {
		b := &h.brought[bits.TrailingZeros(mask)]
		b.execs++
		if found {
			b.finds++
		}
	}
}

// AppendNames appends the names of the mutations that have made the variant in
// hand, each once.
func (h *havoc) AppendNames(to []byte) []byte {
	for mask := h.used; mask != 0; mask &= mask - 1 {
		if mask != h.used {
			to = append(to, '+')
		}
		to = append(to, h.mutations[bits.TrailingZeros(mask)].name...)
	}
	return to
}

// Mixture is the mutations and what each has brought.
func (h *havoc) Mixture() []wire.Arm {
	list := make([]wire.Arm, len(h.mutations))
	for i, m := range h.mutations {
		b := h.brought[i]
		list[i] = wire.Arm{Name: m.name, Share: float64(m.weight) / float64(h.total), Execs: b.execs, Finds: b.finds}
	}
	return list
}
