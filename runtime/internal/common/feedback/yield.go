//go:build go1.27

package feedback

import (
	"bytes"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Charge books a run, and whether it has found anything. The reasons are the annotations for which the input that it
// was made from was kept.
func (n *Notes) Charge(cost float64, found bool, reasons ...probe.ID) {
	var finds uint64
	if found {
		finds = 1
	}
	n.cost += cost
	n.finds += finds
	for _, id := range reasons {
		s := &n.sources[id]
		s.Cost += cost
		s.Runs++
		s.Led += finds
	}
}

// CreditFailure credits a failure, once each, to the annotations for which the ancestors of its input were kept.
func (n *Notes) CreditFailure(causes []probe.ID) {
	for i, id := range causes {
		if !slices.Contains(causes[:i], id) {
			n.sources[id].Failures++
		}
	}
}

// sampleEvery is how many runs there are for one whose visits are counted.
const sampleEvery = 256

// See notes what run number n, from 1, has visited. The first few runs are sampled more
// often, for slow targets.
func (n *Notes) See(f *Run, run uint64) {
	n.Reach(f)
	if run%sampleEvery == 0 || run&(run-1) == 0 {
		n.sample(f)
	}
}

// Reach notes which annotations a run has visited.
func (n *Notes) Reach(f *Run) {
	for _, m := range [...]probe.Map{probe.Values, probe.Slots, probe.Bins} {
		for i := range f.Maps[m] {
			n.Source(f.Maps[m][i].ID).Seen = true
		}
	}
}

// sample counts the visits of a run: of set and inc its hits, of an item those
// of its bins. How often a max was visited nobody has counted.
func (n *Notes) sample(f *Run) {
	n.sampled++
	if len(bytes.Trim(f.Counters, "\x00")) > 0 {
		n.Source(probe.EdgesID).Seen = true
	}
	for _, m := range [...]probe.Map{probe.Values, probe.Bins} {
		for _, t := range f.Maps[m] {
			n.Source(t.ID).Visits += t.Value
		}
	}
}

// Why returns what each annotation and item has brought.
func (n *Notes) Why() *wire.Why {
	w := &wire.Why{Cost: n.cost, Finds: n.finds, Sampled: n.sampled}
	for id := range n.sources {
		y := n.sources[id].Yield
		switch probe.Verb(y.Verb) {
		case "", probe.VerbAction, probe.VerbCtx, probe.VerbXor:
			continue // they only change what others record
		}
		y.Observe = y.Observe || n.Guides == nil || !n.Guides(probe.ID(id))
		w.Yields = append(w.Yields, y)
	}
	return w
}
