//go:build go1.27

package custom

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Mutator makes inputs from the entries of a queue that another fuzzer keeps.
type Mutator struct {
	layout wire.Layout
	rng    *mutate.RNG
	maker  mutate.Maker
	maxLen int // of the inputs that maker makes, in bytes

	methods account // the cost of each method so far
	lengths account // the cost of the fresh inputs of each size
	sizes   []int   // those sizes, in events

	buf           []byte // the latest input
	method        method // that has made it
	parent, other mutate.Parent
}

// A method is a way to make an input.
type method int

const (
	variant method = iota // change an entry of the queue
	fresh                 // ignore the entry, and draw a random input
	longer                // append random events to the entry
)

// shares are the parts of the cost that the methods get. Fresh inputs get much, because random schedules are hard to
// beat. All their sizes get equal parts, because the mutator never learns which inputs have found something.
//
// These are shares of the cost, and not of the number of inputs. With equal numbers nearly all events would belong to
// the longest inputs, and a find would take twice as many events.
var shares = []float64{variant: 0.4, fresh: 0.4, longer: 0.2}

// Room returns the size of the buffer that [New] needs.
func Room(l *wire.Layout) int { return wire.MaxInput + l.Header + l.Record }

// New returns a mutator for a layout. It writes each input to buf, which needs [Room] bytes.
func New(l wire.Layout, seed uint64, buf []byte) *Mutator {
	m := &Mutator{layout: l, rng: mutate.NewRNG(seed, 0, 0), methods: newAccount(shares), buf: buf[:0]}
	m.setMaxLen(wire.MaxInput)
	return m
}

// setMaxLen replaces the maker if the limit has changed.
func (m *Mutator) setMaxLen(maxLen int) {
	maxLen = min(maxLen, wire.MaxInput)
	if m.maxLen == maxLen {
		return
	}
	m.maxLen = maxLen
	m.maker = mutate.New(m.rng, m.layout.Declared(), maxLen, mutate.Vocabulary{Words: m.layout.Words})
	m.sizes = m.maker.Lengths()
	m.lengths = newAccount(slices.Repeat([]float64{1}, len(m.sizes)))
}

// Fuzz returns an input of at most maxLen bytes. It may use the entry in, and parts of the entry other, which may be
// empty. The result is valid until the next call.
func (m *Mutator) Fuzz(in, other []byte, maxLen int) []byte {
	m.setMaxLen(maxLen)
	in = ordered.Head(in, m.maxLen)
	m.buf = append(m.buf[:0], in...)
	m.method = variant
	if hasEvents := m.layout.Record > 0; hasEvents { // AFL++ itself is as good at making plain bytes
		m.method = method(m.methods.next())
	}
	switch m.method {
	case variant:
		m.parent.Data, m.other.Data = in, other
		m.buf = m.maker.Mutate(m.buf, &m.parent, &m.other)
	case fresh:
		n := m.lengths.next()
		m.buf = m.maker.Fresh(m.buf, m.sizes[n])
		m.lengths.charge(n, m.cost())
	case longer:
		m.buf = m.maker.Extend(m.buf)
	}
	m.methods.charge(int(m.method), m.cost())
	return m.buf
}

// cost returns the cost of a run of the latest input.
func (m *Mutator) cost() float64 { return m.maker.Cost(m.maker.Units(m.buf)) }

// AppendName appends how the latest input was made, as in "op:fresh" or "op:swap+splice". AFL++ puts that in the
// name of the input's file.
func (m *Mutator) AppendName(to []byte) []byte {
	to = append(to, "op:"...)
	switch m.method {
	case fresh:
		return append(to, "fresh"...)
	case longer:
		return append(to, "longer"...)
	}
	return m.maker.AppendNames(to)
}
