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

// steer lets the steerer have the next run, if it is its turn.
func (s *search) steer(c *candidate) bool {
	if c.steered = exchange.steerer != nil && exchange.steerer.Due(); c.steered {
		c.input = c.input[:0]
		s.notes.ancestry.from(0, anyReason)
	}
	return c.steered
}

// steered takes the results of the steerer's run. Its ways are not run a second time: one that
// does not lead to its state is dropped where it is used.
func (s *search) steered(c *candidate) {
	input, ways := exchange.steerer.Played()
	c.input = append(c.input[:0], input...)
	for _, w := range ways {
		e := new(entry)
		e.Data = w.Input
		s.store(e, finds{channelArchive: 1}, []string{w.State})
	}
}

func adopted(input []byte) bool { return exchange.steerer != nil && exchange.steerer.Adopt(input) }
