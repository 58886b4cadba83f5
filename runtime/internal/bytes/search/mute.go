//go:build go1.27

package search

import (
	"cmp"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

const (
	maxValues  = 256  // distinct values of a set without a cap of its own before it only observes
	muteWindow = 2048 // runs
	muteShare  = 4    // one in 4 runs may be new for one annotation
)

// notes adds to the worker's notes what only this search needs: which annotations are new too often to guide, and
// which inputs were kept for each.
type notes struct {
	*feedback.Notes
	guides   channels // nothing is muted that does not guide
	aimed    bool     // the search has a goal, and all that has it leads to cells
	ancestry ancestry

	run      uint64                 // the number of inputs that the search has made
	admitted map[probe.ID]admission // in this window
	warm     bool                   // the first window is over
}

// An admission counts the runs that were new because of an annotation.
type admission struct{ runs, latest uint64 }

func newNotes(shared *feedback.Notes, guides channels) *notes {
	n := &notes{Notes: shared, guides: guides, admitted: map[probe.ID]admission{}}
	n.ancestry.init()
	shared.Guides = n.guided
	return n
}

// guided reports whether a channel in which the annotation is seen guides.
func (n *notes) guided(id probe.ID) bool {
	switch g := &n.guides; {
	case id == probe.EdgesID:
		return g[channelEdges]
	case id > probe.EdgesID:
		return g[channelBins] || g[channelArchive]
	}
	switch probe.Verb(n.Source(id).Verb) {
	case probe.VerbSet, probe.VerbInc, probe.VerbState:
		return n.guides[channelSet] || n.guides[channelArchive]
	}
	return n.guides[channelMax]
}

// value notes a value of a set that has not been seen before.
func (n *notes) value(id probe.ID) {
	s := n.Source(id)
	s.Values++
	if s.Values > cmp.Or(s.Cap, maxValues) && (n.guides[channelSet] || n.guides[channelArchive]) {
		s.Muted = true
	}
}

// admit notes that the run in hand is new in a channel because of the annotation.
func (n *notes) admit(channel int, id probe.ID) {
	if !n.guides[channel] {
		return
	}
	if a := n.admitted[id]; a.latest != n.run {
		n.admitted[id] = admission{a.runs + 1, n.run}
	}
	n.because(id)
}

// begin notes that a run starts. At the end of a window it mutes the annotations that
// too many runs were kept for, except after the first one, in which everything is
// new. The bins of an item come to an end, so an item is muted for one window only.
func (n *notes) begin() {
	if n.run++; n.run%muteWindow != 0 {
		return
	}
	for id, a := range n.admitted {
		loud := n.warm && a.runs > muteWindow/muteShare
		if loud || id >= probe.FirstItem {
			n.Source(id).Muted = loud
		}
		n.admitted[id] = admission{latest: a.latest}
	}
	n.warm = true
}
