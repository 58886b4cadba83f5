//go:build go1.26

package seeded

import (
	mathrand "math/rand"
	"math/rand/v2"

	"github.com/ijongo/ijongo/runtime/internal/draw"
)

// Generators returns a value whose methods replace the functions that make generators. Lasting says that the
// place makes one for all later runs, as under a sync.Once.
func (p *Place) Generators(lasting bool) generators { return generators{p, lasting} }

type generators struct {
	place   *Place
	lasting bool
}

// A source is the source of a generator that the code under test has made.
//
// In the run that has seeded it, it gives its real numbers: the seed follows from the input, and a protocol may
// rely on equal numbers from equal seeds. In any other run its state would depend on the runs before, so there
// it gives the numbers of its place.
type source struct {
	real     rand.Source
	place    *Place
	seededIn uint64 // a run, or 0
}

func (g generators) source(real rand.Source) source {
	s := source{real: real, place: g.place}
	if !g.lasting {
		s.seededIn = draw.Run()
	}
	return s
}

func (s *source) isReplaced() bool {
	run := draw.Run()
	isFromSnapshot := s.seededIn != 0 && draw.Resumed()
	return run != 0 && run != s.seededIn && !isFromSnapshot
}

func (s *source) Uint64() uint64 {
	if !s.isReplaced() {
		return s.real.Uint64()
	}
	if s.seededIn != 0 { // in a new process, this run would have seeded it
		s.place.cause.Ran()
	}
	return s.place.stream.Next()
}

// New2 replaces the function New of math/rand/v2, for a source that nothing else can reach.
func (g generators) New2(real rand.Source) *rand.Rand {
	return rand.New(new(g.source(real)))
}

// A source1 is a source of math/rand.
type source1 struct {
	source
	flush     func() // makes its Rand forget the bytes that Read has left over; nil without a Rand
	flushedIn uint64 // the latest run that calls flush at its end
}

// NewSource replaces the function of math/rand.
func (g generators) NewSource(seed int64) mathrand.Source {
	return &source1{source: g.source(mathrand.NewSource(seed).(mathrand.Source64))}
}

// New replaces the function of math/rand.
func (generators) New(src mathrand.Source) *mathrand.Rand {
	r := mathrand.New(src)
	if s, ok := src.(*source1); ok && s.seededIn == 0 {
		fresh := *r
		s.flush = func() { *r = fresh }
	}
	return r
}

func (s *source1) Seed(seed int64) {
	s.seededIn = draw.Run()
	s.real.(mathrand.Source).Seed(seed)
}

// Int63 is also what Rand.Read calls.
func (s *source1) Int63() int64 {
	if s.flush != nil && s.isReplaced() && s.flushedIn != draw.Run() {
		s.flushedIn = draw.Run()
		draw.AtEnd(s.flush)
	}
	return int63(s.Uint64())
}
