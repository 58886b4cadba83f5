//go:build go1.27

package search

import (
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// checkEvery is the part of the cost that second runs may have: one in 10. A young
// search finds something new in most of its runs, and to make each of them twice would
// take half of its time.
const checkEvery = 10

// early is the cost up to which nothing that a search finds is rare.
const early = 1 << 17

// mayCheck reports whether there is time for a second run. Later in a search there
// always is for an edge or a property that no run has reached before: those are few,
// and may not come again.
func (s *search) mayCheck(c *candidate) bool {
	if s.checking*checkEvery <= s.total || !leads() {
		return true
	}
	return s.total > early && (c.news[channelBins].finds > 0 || s.seen.edges.never(&c.news[channelEdges]))
}

// leads reports whether the start of the input in hand leads to its cells, whatever
// follows. If not, no later run can be its second run, and each find has one of its
// own.
func leads() bool { return probe.Declared().Record > 0 && probe.Event() > 0 }

// keepUnverified takes up the cells and the best values of a run when there is no time
// for a second one. The first run that goes back to such a cell is its second run: only
// then does it enter the corpus. A best value does when a better one is checked. What
// else was new has to be found again. It returns what counts as found.
func (s *search) keepUnverified(c *candidate) finds {
	all := c.finds()
	found := finds{channelArchive: all[channelArchive]}
	until := c.until()
	if s.states != nil && all[channelMax] > 0 { // a step that is lost is one that was not taken
		found[channelMax] = all[channelMax]
		until = s.maker.Units(c.Input)
	}
	switch {
	case until == 0:
		return found
	case s.unsteady():
		s.bar(c)
		return found
	}
	s.notes.keep(false)
	defer s.notes.kept()
	kept := s.entry(c, s.maker.Prefix(c.Input, until))
	kept.unverified, kept.resumed = true, c.Resumed > 0
	if found[channelMax] > 0 {
		s.learnIn(channelMax, c, kept)
	}
	s.learnIn(channelArchive, c, kept)
	return found
}

// verify compares the first run that goes back to an unverified cell with the one
// that found it.
func (s *search) verify(c *candidate) {
	a, back := s.seen.archive, c.back
	same := a.verifies(&s.Feedback, back)
	s.compared(same, back.resumed)
	if !same {
		s.notes.UnstableID(back.id)
		a.drop(back)
		c.news[channelArchive].drop(uint64(back.element))
		s.arms.burst.left = 0
		return
	}
	back.unverified = false
	if s.pool.roomForCells() {
		s.CoverUntil(back.events)
		s.ReportCovered(back.input)
		kept := &entry{Data: back.input, NewAt: []int{back.events}, Operands: compared(), number: back.number}
		s.admit(kept, finds{channelArchive: 1}, []string{s.notes.Source(back.id).String()})
	}
}
