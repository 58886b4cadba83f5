//go:build go1.27

package search

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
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

func (e *edges) look(f *feedback.Run, n *news) {
	for at, count := range feedback.Counted(f.Counters) {
		if class := feedback.CountClass(uint64(count)); class&^e.class[at] != 0 {
			n.add(probe.Touch{ID: probe.EdgesID, Element: uint64(at), Value: uint64(class)})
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

func (e *edges) learn(t probe.Touch, _ *entry) {
	e.take(int(t.Element), byte(t.Value))
	e.notes.because(probe.EdgesID)
}

func (e *edges) take(at int, class byte) {
	if e.class[at] == 0 {
		e.hit++
	}
	e.class[at] |= class
}

// ignore does nothing: the counters are not in a map, see differ.
func (e *edges) ignore(probe.Map, probe.Touch) {}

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
		if a, b := feedback.CountClass(uint64(first[i])), feedback.CountClass(uint64(second[i])); a != b {
			e.notes.Unstable(fmt.Sprintf("counter %d", i))
			e.take(i, a|b)
			differ = 1
		}
	}
	e.notes.Source(probe.EdgesID).Unstable += differ
}
