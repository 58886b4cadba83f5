//go:build go1.26

package worker

import (
	"encoding/binary"
	"fmt"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// edges is the channel of the counters of the code. New is an edge, or a class
// of its count that it never had.
type edges struct {
	class []byte // those seen of each counter
	hit   int
	aim   map[int]bool // those of the functions that have changed; nil without a goal
	notes *notes
}

func newEdges(counters int, n *notes) *edges { return &edges{class: make([]byte, counters), notes: n} }

// look compares the counters, eight at a time where they are zero.
func (e *edges) look(f *feedback, n *news) {
	counters, known := f.counters, e.class
	for i := 0; i < len(counters); i += 8 {
		word := counterWord(counters, i)
		for at := i; word != 0; at, word = at+1, word>>8 {
			if class := classes[byte(word)]; class&^known[at] != 0 {
				n.add(ijon.Touch{ID: edgesID, Element: uint64(at), Value: uint64(class)})
			}
		}
	}
}

// aimAt makes some counters the aim.
func (e *edges) aimAt(counters []int) {
	e.aim = make(map[int]bool)
	for _, at := range counters {
		e.aim[at] = true
	}
}

// far reports whether there is an aim, and all of the news is outside of it.
func (e *edges) far(n *news) bool {
	for _, t := range n.touches {
		if e.aim[int(t.Element)] {
			return false
		}
	}
	return e.aim != nil
}

// narrow takes what is outside of the aim out of the news, and makes it known.
func (e *edges) narrow(n *news) {
	all := n.touches
	n.clear()
	for _, t := range all {
		if e.aim[int(t.Element)] {
			n.add(t)
		} else {
			e.take(int(t.Element), byte(t.Value))
		}
	}
}

func (e *edges) learn(t ijon.Touch, _ *entry) {
	e.take(int(t.Element), byte(t.Value))
	e.notes.because(edgesID)
}

func (e *edges) take(at int, class byte) {
	if e.class[at] == 0 {
		e.hit++
	}
	e.class[at] |= class
}

// ignore does nothing: the counters are not in a map, see differ.
func (e *edges) ignore(ijon.Map, ijon.Touch) {}

func (e *edges) describe(r *wire.Stats) { r.Edges = e.hit }

// never reports whether some edge of n was not taken before.
func (e *edges) never(n *news) bool {
	for _, t := range n.touches {
		if e.class[t.Element] == 0 {
			return true
		}
	}
	return false
}

// differ makes known which edges are not the same in two runs of an input, and
// notes them by name.
func (e *edges) differ(first, second []byte) {
	differ := uint64(0)
	for i := range second {
		if a, b := classes[first[i]], classes[second[i]]; a != b {
			e.notes.unstable(fmt.Sprintf("counter %d", i))
			e.take(i, a|b)
			differ = 1
		}
	}
	e.notes.sources[edgesID].yield.Unstable += differ
}

// classes maps a hit count to AFL's eight classes, one bit each.
var classes = func() (class [256]byte) {
	for c, least := range classLeast {
		for n := int(least); n < 256; n++ {
			class[n] = 1 << uint(c)
		}
	}
	return class
}()

// classLeast is the least count of each class.
var classLeast = [8]byte{1, 2, 3, 4, 8, 16, 32, 128}

// countClass is the class of a count that may exceed a byte.
func countClass(n uint64) byte { return classes[byteOf(n)] }

// byteOf is a count as far as a byte reaches.
func byteOf(n uint64) byte {
	if n > 255 {
		return 255
	}
	return byte(n)
}

// counterWord is eight counters; there may be fewer at the end.
func counterWord(counters []byte, i int) uint64 {
	if i+8 <= len(counters) {
		return binary.LittleEndian.Uint64(counters[i:])
	}
	var word [8]byte
	copy(word[:], counters[i:])
	return binary.LittleEndian.Uint64(word[:])
}
