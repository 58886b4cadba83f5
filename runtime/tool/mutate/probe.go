//go:build go1.27

package mutate

const (
	leastProbe  = 24 // new events of a probe, or 2 or 4 times as many
	movePercent = 60 // of a hundred of them, those that are moves if the probe has any
)

func (s *scheduler) Probe(input, undone, moves []byte) []byte {
	s.used = 0
	s.swarm.renew(s.rng, nil)
	input = s.redo(s.whole(input), undone)
	at := len(input)
	input = s.Grow(input, leastProbe<<s.rng.Intn(3))
	if len(moves) == 0 || s.rng.Intn(2) == 0 {
		return input
	}
	for ; at < len(input); at += s.record {
		if s.rng.Intn(100) < movePercent {
			copy(input[at:at+s.record], moves[s.rng.Intn(len(moves)/s.record)*s.record:])
		}
	}
	return input
}

// redo appends most of some events, in their order, with random ones between them.
func (s *scheduler) redo(input, events []byte) []byte {
	every := 2 << s.rng.Intn(3)
	for ; len(events) >= s.record; events = events[s.record:] {
		if s.rng.Intn(every) == 0 {
			input = s.Grow(input, 1+s.rng.Intn(3))
		}
		if s.rng.Intn(2*every) != 0 && s.room(input) > 0 {
			input = append(input, events[:s.record]...)
		}
	}
	return input
}

// Probe is Extend: bytes without a layout have no events.
func (s *byteMutator) Probe(input, _, _ []byte) []byte { return s.Extend(input) }
