//go:build go1.27

package mutate

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Recipe is the distribution of a random schedule: its header, which holds the
// harness's configuration, and the frequency of each kind of event. Schedules from the
// same recipe tend to reach the same states.
type Recipe struct {
	header  []byte
	mixture []byte // factor of each kind; nil if it is not known
}

// varied is how much of a recipe is drawn again: one part in 6.
const varied = 6

// Recipe is that of an input, which is the one that was made last, or was read.
func (s *scheduler) Recipe(input []byte, read bool) Recipe {
	r := Recipe{header: slices.Clone(ordered.Head(input, s.header))}
	if !read {
		r.mixture = slices.Clone(s.swarm.mixture)
	}
	return r
}

func (s *scheduler) Like(buf []byte, r Recipe, n int) []byte {
	s.used = 0
	buf = buf[:s.header]
	s.rng.Fill(buf)
	for i := range r.header {
		if s.rng.Intn(varied) != 0 {
			buf[i] = r.header[i]
		}
	}
	s.swarm.renew(s.rng, r.mixture)
	return s.Grow(buf, n)
}

// Recipe is empty: of bytes without a layout nobody knows what they are for.
func (s *byteMutator) Recipe([]byte, bool) Recipe { return Recipe{} }

func (s *byteMutator) Like(buf []byte, _ Recipe, n int) []byte { return s.Fresh(buf, n) }
