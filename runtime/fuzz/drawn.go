package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// A drawn is the driver of a search whose runner has a searcher, which draws each input while it runs. The
// engine only keeps the corpus, counts coverage and reports failures.
type drawn struct{ *search }

// driver returns the driver of the search.
func (s *search) driver() driver {
	if s.run.searcher != nil {
		return &drawn{s}
	}
	return s
}

func (s *drawn) next() ([]byte, bool) {
	s.adopt()
	c := &s.now
	s.run.request.Drawn = !s.over(c) && !c.again && len(s.queue) == 0 && s.run.searcher.Due()
	if !s.run.request.Drawn {
		return s.search.next()
	}
	c.begin()
	s.arms.length = -1
	s.notes.begin()
	s.notes.ancestry.from(0, anyReason)
	return nil, true
}

// adopt takes the entries that the searcher wants from the front of the queue.
func (s *drawn) adopt() {
	for ; len(s.queue) > 0 && s.queue[0].Name != ""; s.queue = s.queue[1:] {
		data, ok := s.pool.read(s.queue[0])
		if !ok {
			continue
		}
		if !s.run.searcher.Adopt(data) {
			return
		}
		e := new(entry)
		e.Data = data
		s.pool.keep(e, finds{channelArchive: 1}) // as one of the searcher's own, so that reports count it
	}
}

// done stores the searcher's finds without a second run. One that does not lead to its state is dropped
// where it is used.
func (s *drawn) done(input []byte, o *wire.Outcome) {
	if s.run.request.Drawn {
		s.now.input = append(s.now.input[:0], s.run.outcome.Input...)
		for _, f := range s.run.outcome.Finds {
			e := new(entry)
			e.Data = f.Input
			s.store(e, finds{channelArchive: 1}, []string{f.For})
		}
	}
	s.search.done(input, o)
}
