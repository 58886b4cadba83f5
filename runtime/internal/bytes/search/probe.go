//go:build go1.27

package search

// A probe is a short run from a saved state, mostly without the quiet phase. Where a goal
// declares situations, a burst is made of probes: a hole is a few events away from its
// neighbours, and two hundred random events lead far away from both.
//
//	way to the cell   a b c d e f
//	goes on           a b c d e f|x y z
//	or steps back     a b c|d x f y z      the state is saved at |
//
// Other searches make no probes, because the quiet phase finds many of the bugs.
const (
	probes      = 12 // of a burst
	probeRivals = 64 // cells that compete for a burst: most are found and never tried otherwise
	settleEvery = 16 // one of so many probes has the quiet phase
	verifyEvery = 8  // one of so many bursts at an unverified cell plays the whole way there
	leastBack   = 3  // events that a burst steps back, or 2, 4 or 8 times as many

	// settleCost is the part of the cost of a run that a probe saves, in events.
	settleCost = 80
)

// probing reports whether bursts are made of probes.
func (s *search) probing() bool { return s.notes.aimed && s.seen.items.declared && s.states != nil }

// beginProbes begins a burst at a cell, or a little before it.
func (s *search) beginProbes(c *candidate, at *cell) {
	b := &s.arms.burst
	b.left = probes
	if at.unverified && s.rng.Intn(verifyEvery) == 0 {
		b.start, c.back = at.input, at
		s.states.forget(at.input) // a state that came from another state proves nothing
		return
	}
	w := at.drawExample(s.rng)
	b.start, b.base = w.prefix, w.base
	if s.rng.Intn(2) == 0 {
		n := s.maker.Units(w.prefix)
		b.start = s.maker.Prefix(w.prefix, n-min(n, leastBack<<s.rng.Intn(4)))
		b.undone = w.prefix[len(b.start):]
	}
}

// probe continues the start of the burst, which the candidate has.
func (s *search) probe(c *candidate) {
	b := &s.arms.burst
	c.hasty = c.back == nil && s.rng.Intn(settleEvery) != 0
	c.Input = s.maker.Probe(c.Input, b.undone, b.moves)
}
