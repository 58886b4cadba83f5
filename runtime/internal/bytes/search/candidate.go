//go:build go1.27

package search

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// A candidate is an input from when it is made, or read from a queue, until it is
// known whether to keep it.
type candidate struct {
	worker.Attempt
	base  []byte // start of the input, of which the state may be saved; nil if it is new from the beginning
	start int    // if positive, only so many units from its start are worth keeping

	repeats    *records // of the slot for which it has a repetition, or nil
	repetition repetition

	hasty bool  // its run ends without the quiet phase
	back  *cell // unverified, to which the run in hand goes back
	room  int   // state that the second run of a start saves

	first  feedback.Run // of the first run
	loaded bool         // which went on from a state
	news   [maxChannels]news
}

// begin makes room for the next input.
func (c *candidate) begin() {
	*c = candidate{Input: c.Input, first: c.first, news: c.news}
	for i := range c.news {
		c.news[i].clear()
	}
}

// finds is how much of the first run was new.
func (c *candidate) finds() (f finds) {
	for i := range c.news {
		f[i] = c.news[i].finds
	}
	return f
}

// until is how many units it takes to get to the last cell that is new, or to
// which there is a much shorter way; 0 if there is none.
func (c *candidate) until() (units int) {
	for _, t := range c.news[channelArchive].touches {
		units = max(units, int(t.Event)+1)
	}
	return units
}

// An entry is an input that is kept.
type entry struct {
	mutate.Parent
	number int32  // among the ancestors
	base   []byte // the start that its run went on from; nil if all of it is new

	far        bool // it is new in no edge of the aim
	unverified bool // there was no second run
	resumed    bool // and the first one went on from a state
}

// maxNewAt bounds the units that an entry remembers; the last ones are kept.
const maxNewAt = 8

// newAt is the units of the run up to each event in which something was new.
func (c *candidate) newAt() (list []int) {
	for i := range c.news {
		switch i {
		case channelEdges: // nobody knows when
		case channelArchive:
			if until := c.until(); until > 0 {
				list = append(list, until)
			}
		default:
			for _, t := range c.news[i].touches {
				list = append(list, int(t.Event)+1)
			}
		}
	}
	slices.Sort(list)
	list = slices.Compact(list)
	return slices.Clone(list[max(len(list)-maxNewAt, 0):])
}

// entry is what to keep of the candidate: that input, which is all of it or its
// start.
func (s *search) entry(c *candidate, input []byte) *entry {
	return &entry{
		Data: append([]byte(nil), input...), NewAt: c.newAt(), Operands: compared(),
		number: s.notes.ancestry.current(),
		base:   c.base,
		far:    s.seen.edges.far(&c.news[channelEdges]),
	}
}

// learn makes known what is new in the candidate, which is kept as from.
func (s *search) learn(c *candidate, from *entry) {
	for i := range s.seen.channels {
		s.learnIn(i, c, from)
	}
}

// learnIn is learn in one channel.
func (s *search) learnIn(channel int, c *candidate, from *entry) {
	for _, t := range c.news[channel].touches {
		s.seen.channels[channel].learn(t, from)
	}
}

// bar keeps the new situations of the candidate out of the archive.
func (s *search) bar(c *candidate) {
	n := &c.news[channelArchive]
	for _, t := range n.touches {
		s.seen.archive.bar(int(t.Element))
	}
	n.clear()
}

// differ makes known what was not the same in the second run of the candidate,
// so that it is not new in every run, and names it. It returns how much that was,
// but for the edges.
func (s *search) differ(c *candidate) int {
	if c.start == 0 {
		s.seen.edges.differ(c.first.Counters, s.Feedback.Counters)
	}
	ids := make(map[probe.ID]bool)
	list := feedback.Differing(&c.first, &s.Feedback)
	for _, d := range list {
		ids[d.ID] = true
		for _, ch := range s.seen.channels {
			ch.ignore(d.Of, d.Touch)
		}
	}
	for id := range ids {
		s.notes.UnstableID(id)
	}
	return len(list)
}

// maxComparisons bounds the pairs that an entry keeps.
const maxComparisons = 16

// compared is what the run in hand has compared, if that was noted. Of too many pairs
// it takes some from the whole run.
func compared() []probe.Operands {
	all := probe.Run{}.Operands(nil)
	step := (len(all) + maxComparisons - 1) / maxComparisons
	if step < 2 {
		return all
	}
	var some []probe.Operands
	for i := 0; i < len(all); i += step {
		some = append(some, all[i])
	}
	return some
}
