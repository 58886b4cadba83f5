//go:build go1.27

package search

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A repeater raises the values that accumulate in a schedule, such as a term or the length of a
// queue, by repeating the events that raised them. Random events mostly end the state in which a
// value can grow: a partition heals, or a leader crashes.
//
// The overall record is a poor start. It is usually a long run in which the value grows slowly,
// and each attempt costs its length. So a slot has a record for each length: 200 events, 400, 800
// and so on. Repetitions are tried on the short ones. One that sets the record of its length is
// tried at twice the length, and so on while it wins, as in successive halving.
type repeater struct {
	of      map[uint64]*records // by slotKey
	all     []*records
	longest int     // only shorter schedules are doubled, or a value without a bound would take all the time
	owed    float64 // cost that the max arm has yet to spend on repetitions
}

// records are those of one slot, by length.
type records struct {
	id      probe.ID
	within  [recordLengths]record // the best value in at most shortestRecord<<i events; unset if a shorter one is as good
	spent   float64
	retired bool
}

type record struct {
	value  uint64
	run    *recordRun
	events int // until the value was reached
}

// A recordRun is an input that has set records. It is not verified, since it is only copied from.
type recordRun struct {
	input []byte
	made  repetition // until that has been tried at twice the length
}

// A repetition inserts copies of some events into a schedule.
type repetition struct {
	from, period int // the events that are copied; none if period is 0
	at           int // events before the first copy
}

const (
	shortestRecord = 200
	recordLengths  = 7
	periods        = 8    // a repeated part has 1, 2, 4 … 128 events
	repeatShare    = 0.75 // of the max arm's cost
)

// see notes the records that the run in hand has set.
func (r *repeater) see(c *candidate, f *feedback.Run) {
	var run *recordRun
	for _, t := range f.Maps[probe.Slots] {
		slot := r.of[feedback.SlotKey(t)]
		if slot == nil {
			slot = &records{id: t.ID}
			r.of[feedback.SlotKey(t)], r.all = slot, append(r.all, slot)
		}
		slot.retired = slot.retired || t.Retired
		if k := slot.beaten(t); k >= 0 {
			if run == nil {
				run = &recordRun{input: slices.Clone(c.Input), made: c.repetition}
			}
			slot.set(k, record{value: t.Value, run: run, events: int(t.Event) + 1})
		}
	}
}

// beaten returns the index of the record that a value beats, or -1.
func (s *records) beaten(t probe.Touch) int {
	for k := range s.within {
		if t.Value <= s.within[k].value {
			break
		}
		if int(t.Event) <= shortestRecord<<k { // the quiet phase has the number after the last event
			return k
		}
	}
	return -1
}

func (s *records) set(k int, r record) {
	for i := k; i < len(s.within); i++ {
		if s.within[i].value <= r.value {
			s.within[i] = record{}
		}
	}
	s.within[k] = r
}

// pick returns the slot that has cost least, of four drawn ones; nil if none of them guides.
func (r *repeater) pick(rng *mutate.RNG, n *notes) (best *records) {
	for i := 0; i < 4 && len(r.all) > 0; i++ {
		s := r.all[rng.Intn(len(r.all))]
		if !s.retired && !n.Muted(s.id) && (best == nil || s.spent < best.spent) {
			best = s
		}
	}
	return best
}

// start returns the index of the record to go on from, or -1: one that a repetition has just set,
// or else mostly the shortest.
func (s *records) start(rng *mutate.RNG, longest int) int {
	drawn := -1
	for k, r := range s.within {
		switch {
		case r.run == nil || k > 0 && shortestRecord<<k >= longest:
		case r.run.made.period > 0 && r.run.made.at < r.events:
			return k
		case drawn < 0 || drawn == k-1 && rng.Intn(4) == 0:
			drawn = k
		}
	}
	return drawn
}

// drawRepetition returns one near the end of n events. The copies often come before the last
// events, as many values are only sampled when they stop growing: a queue as it is drained, or a
// term as an election is won.
func drawRepetition(rng *mutate.RNG, n int) repetition {
	near := func(most int) int { return min(most, 1<<rng.Intn(periods)) }
	at := n
	if rng.Intn(2) == 0 {
		at -= min(n-1, 1+rng.Intn(near(n)))
	}
	period := near(at)
	return repetition{from: at - period - rng.Intn(near(at-period+1)), period: period, at: at}
}

// repeat fills a record with a repetition, up to the next length. It reports whether it has.
func (s *search) repeat(c *candidate) bool {
	r := s.repeater
	if r == nil || r.owed < 0 {
		return false
	}
	slot := r.pick(s.rng, s.notes)
	if slot == nil {
		return false
	}
	k := slot.start(s.rng, r.longest)
	if k < 0 {
		return false
	}
	run := slot.within[k].run
	input := s.maker.Prefix(run.input, slot.within[k].events)
	n, how := s.maker.Units(input), run.made
	if run.made = (repetition{}); n == 0 {
		return false
	}
	if how.period == 0 || how.at > n {
		how = drawRepetition(s.rng, n)
	}
	copies := (min(shortestRecord<<(k+1), s.maker.Limit()) - n) / how.period
	if copies <= 0 {
		return false
	}
	offset := func(events int) int { return len(s.maker.Prefix(input, events)) }
	part, at := input[offset(how.from):offset(how.from+how.period)], offset(how.at)
	for c.Input = append(c.Input[:0], input[:at]...); copies > 0; copies-- {
		c.Input = append(c.Input, part...)
	}
	c.Input, c.repeats, c.repetition = append(c.Input, input[at:]...), slot, how
	s.notes.ancestry.from(0, int32(slot.id))
	return true
}

// charge books a run of the max arm.
func (r *repeater) charge(c *candidate, cost float64) {
	r.owed += repeatShare * cost
	if c.repeats != nil {
		r.owed -= cost
		c.repeats.spent += cost
	}
}
