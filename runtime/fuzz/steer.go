package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// A steered is the driver of a search that takes turns with the steerer of its runner.
type steered struct{ *search }

// driver returns the search, in turns with a steerer if there is one.
func (s *search) driver() driver {
	if s.run.steerer != nil {
		return &steered{s}
	}
	return s
}

func (s *steered) next() ([]byte, bool) {
	s.adopt()
	c := &s.now
	due := !s.over(c) && !c.again && len(s.queue) == 0 && s.run.steerer.Due()
	if s.run.request.Steered = due; !due {
		return s.search.next()
	}
	c.begin()
	s.arms.length = -1
	s.notes.begin()
	s.notes.ancestry.from(0, anyReason)
	return nil, true
}

// adopt takes the entries that the steerer wants from the front of the queue.
func (s *steered) adopt() {
	for ; len(s.queue) > 0 && s.queue[0].Name != ""; s.queue = s.queue[1:] {
		data, ok := s.pool.read(s.queue[0])
		if !ok {
			continue
		}
		if !s.run.steerer.Adopt(data) {
			return
		}
		e := new(entry)
		e.Data = data
		s.pool.keep(e, finds{channelArchive: 1}) // as the steerer's own, so that reports count it
	}
}

// done stores the steerer's prefixes without a second run: one that does not lead to its state is
// dropped where it is used.
func (s *steered) done(input []byte, o *wire.Outcome) {
	if s.run.request.Steered {
		s.now.input = append(s.now.input[:0], s.run.outcome.Input...)
		for _, p := range s.run.outcome.Prefixes {
			e := new(entry)
			e.Data = p.Input
			s.store(e, finds{channelArchive: 1}, []string{p.State})
		}
	}
	s.search.done(input, o)
}
