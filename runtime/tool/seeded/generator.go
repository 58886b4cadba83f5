//go:build go1.27

package seeded

import (
	mathrand "math/rand"
	"math/rand/v2"
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// Generators returns a value whose methods replace rand.New and rand.NewSource. If lasting is set, the generator that
// the place makes is kept for all later runs, as under a sync.Once.
func (p *Place) Generators(lasting bool) generators { return generators{place: p, lasting: lasting} }

type generators struct {
	place   *Place
	lasting bool
	fixed   bool
}

// Fixed says that the seed is a constant, so that every process would get the same numbers.
func (g generators) Fixed() generators {
	g.fixed = true
	return g
}

// noRun is the result of [draw.Run] between runs.
const noRun = 0

// A source wraps the source of a random generator that the code under test has made.
//
// In the run that has seeded it, it returns the numbers of the real source: the seed follows from the input, and a
// protocol may rely on equal numbers from equal seeds. In any other run the state of the real source would depend on
// earlier runs, so it is replaced by the random stream of the place. If its seed is fixed, it is replaced by a copy
// for each node, as each node's process would have one.
type source struct {
	real  rand.Source
	place *Place

	// seededIn is the number of the run that has last seeded the source, or noRun. A lasting source begins with noRun,
	// so that the run which makes it gets the same numbers as a later run would. Seed sets the field on any source.
	seededIn uint64

	fixed    bool
	copies   map[uint32]rand.Source // of a fixed source, by node
	copiedIn uint64                 // the run to which they belong
}

func (g generators) source(real rand.Source) source {
	s := source{real: real, place: g.place, fixed: g.fixed}
	if !g.lasting {
		s.seededIn = draw.Run()
	}
	return s
}

// isReplaced reports whether the numbers now come from the place's stream.
func (s *source) isReplaced() bool {
	run := draw.Run()
	// A run that resumes a snapshot continues an earlier run, and so inherits the sources that were seeded there.
	isFromSnapshot := s.seededIn != noRun && draw.Resumed()
	belongsToRun := run == s.seededIn || isFromSnapshot
	return run != noRun && !belongsToRun
}

func (s *source) Uint64() uint64 {
	if !s.isReplaced() {
		return s.real.Uint64()
	}
	if s.seededIn != noRun {
		// An earlier run has seeded the source. In a new process this run would seed it, and get other numbers.
		// Report that nondeterminism.
		s.place.cause.Ran()
	} else if s.fixed {
		return s.copyOfNode().Uint64()
	}
	return s.place.stream.Next()
}

// copyOfNode returns the current node's copy of the real source. No run advances the original.
func (s *source) copyOfNode() rand.Source {
	if s.copiedIn != draw.Run() {
		s.copiedIn = draw.Run()
		s.copies = map[uint32]rand.Source{}
	}
	node := draw.Node()
	if s.copies[node] == nil {
		original := reflect.ValueOf(s.real).Elem()
		clone := reflect.New(original.Type())
		clone.Elem().Set(original)
		s.copies[node] = clone.Interface().(rand.Source)
	}
	return s.copies[node]
}

// New2 replaces the function New of math/rand/v2, for a source that nothing else can reach.
func (g generators) New2(real rand.Source) *rand.Rand {
	return rand.New(new(g.source(real)))
}

// A source1 is a source for version 1 of math/rand. There, Rand.Read keeps unused bytes for its next call, so they have
// to be flushed before the next run.
type source1 struct {
	source
	flush      func() // makes its Rand forget the bytes that Read has left over; may be nil
	flushAfter uint64 // the latest run for whose end flush has been scheduled
}

// NewSource replaces the function of math/rand.
func (g generators) NewSource(seed int64) mathrand.Source {
	return &source1{source: g.source(mathrand.NewSource(seed).(mathrand.Source64))}
}

// New replaces the function of math/rand. If the source belongs to no run, many runs may share the Rand, so New gives
// the source a flush that resets the Rand.
func (generators) New(src mathrand.Source) *mathrand.Rand {
	r := mathrand.New(src)
	if s, ok := src.(*source1); ok && s.seededIn == noRun {
		fresh := *r
		s.flush = func() { *r = fresh }
	}
	return r
}

func (s *source1) Seed(seed int64) {
	s.seededIn = draw.Run()
	s.fixed = false
	s.real.(mathrand.Source).Seed(seed)
}

// Int63 also arranges the flush at the end of the run, because Rand.Read gets its bytes from this method.
func (s *source1) Int63() int64 {
	if s.flush != nil && s.isReplaced() && s.flushAfter != draw.Run() {
		s.flushAfter = draw.Run()
		draw.AtEnd(s.flush)
	}
	return int63(s.Uint64())
}
