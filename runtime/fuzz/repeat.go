package fuzz

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
)

// periods is the number of lengths that a repeated part may have: 1, 2, 4 and so on events.
const periods = 8

// repeat appends copies of the last events of a schedule that ends with a record, and reports
// whether it has. What raised a value tends to raise it again, while random events mostly end the
// state in which it can grow: a partition heals, or a leader crashes.
//
// It at most doubles the schedule, and leaves alone those that are longer than any random one.
// Otherwise a value without a bound would take all the time, in ever slower runs.
func (s *search) repeat(c *candidate) bool {
	n := s.maker.Units(c.input)
	if ijon.Declared().Record == 0 || n == 0 || n >= s.sizes[len(s.sizes)-1] {
		return false
	}
	period := least(n, 1<<uint(s.rng.Intn(periods)))
	part := c.input[len(s.maker.Prefix(c.input, n-period)):]
	end := least(n+mutate.BurstMax+s.rng.Intn(n), s.maker.Limit())
	for i := n + period; i <= end; i += period {
		c.input = append(c.input, part...)
	}
	return n+period <= end
}
