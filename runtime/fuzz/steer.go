package fuzz

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// A Steerer is a search of the target's own, which decides during a run how that goes on. It takes
// turns with the engine, and is for package cluster.
type Steerer interface {
	// Due reports whether the next run is the steerer's. That run ignores its input.
	Due() bool
	// Played returns the input that makes the steerer's last run, and those that it has found worth keeping.
	Played() (input []byte, ways []Way)
	// Adopt offers an entry of the corpus. If it reports true, the entry is not run.
	Adopt(input []byte) bool
	// Describe adds to a report.
	Describe(*wire.Stats)
}

// A Way is an input that leads to a state.
type Way struct {
	State string
	Input []byte
}

// Steer makes a steerer part of the search. Call it before [Hook].
func Steer(s Steerer) { exchange.steerer = s }

// Alive says that the run in progress has got further, so that its timeout begins again. If the
// input is not nil, it is now that of the run.
func Alive(input []byte) { exchange.shared.Beat(input) }

// A steered is the driver of a search that takes turns with a Steerer.
type steered struct {
	*search
	steerer Steerer
	its     bool // is the run in progress
}

func (s *steered) next() ([]byte, bool) {
	s.adopt()
	c := &s.now
	if s.its = !s.over(c) && !c.again && len(s.queue) == 0 && s.steerer.Due(); !s.its {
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
		if !s.steerer.Adopt(data) {
			return
		}
		e := new(entry)
		e.Data = data
		s.pool.keep(e, finds{channelArchive: 1}) // as the steerer's own, so that reports count it
	}
}

// done stores the steerer's ways without a second run: one that does not lead to its state is
// dropped where it is used.
func (s *steered) done(input []byte, o *wire.Outcome) {
	if s.its {
		played, ways := s.steerer.Played()
		s.now.input = append(s.now.input[:0], played...)
		for _, w := range ways {
			e := new(entry)
			e.Data = w.Input
			s.store(e, finds{channelArchive: 1}, []string{w.State})
		}
	}
	s.search.done(input, o)
}
