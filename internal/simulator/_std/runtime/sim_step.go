package runtime

// A simStep is where a goroutine is: how many points it has passed, and how
// often it has had the turn since the last one. What is drawn there follows from
// the seed and the step, and not from what others have done before. So a
// disturbance that is left out leaves the others where they are.
type simStep struct {
	name      uint32 // follows from the step of who has started it
	points    uint32
	turns     uint32
	disturbed bool // the next turn is one that was taken away, or began late
}

// point goes on to the next point.
func (s *simStep) point() {
	s.points++
	s.turns = 0
}

// turn goes on to the next turn. It reports false if that is the same one again.
func (s *simStep) turn() bool {
	if s.disturbed {
		s.disturbed = false
		return false
	}
	s.turns++
	return true
}

// start returns the first step of a goroutine that is started here.
func (s *simStep) start() simStep {
	s.point()
	return simStep{name: uint32(s.random(0))}
}

// random is a number that follows from the key and the step.
//
//go:nosplit
func (s *simStep) random(key uint64) uint64 {
	x := key ^ uint64(s.name)<<32 ^ uint64(s.points)
	x += uint64(s.turns) * 0xd1342543de82ef95
	return simMix(&x)
}
