//go:build go1.27

package seeded

import (
	mathrand "math/rand"
	"math/rand/v2"

	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A Place is an expression or a loop of the code under test that has been rewritten to be deterministic, such as a call
// of time.Now. Each place has its own stream of random numbers.
type Place struct {
	stream *draw.Stream
	cause  draw.Cause // cause.Ran reports that the place has been nondeterministic after all
	rand1  *mathrand.Rand
	rand2  *rand.Rand
}

// Concurrent marks a statement that stays as it is, and starts a goroutine, sets a timer or selects.
type Concurrent = background.Place

// NewPlace returns the place at a position. Its stream depends on the key and not on the position, which
// changes with every edit.
func NewPlace(key uint64, pos string) *Place {
	p := &Place{stream: draw.NewStream(key), cause: draw.Cause{Pos: pos}}
	p.rand1 = mathrand.New(globalSource1{p})
	p.rand2 = rand.New(globalSource2{p})
	return p
}

// inRun reports whether a run is in progress. Outside a run the caller uses the real clock or real randomness. Later
// runs may depend on that value, so inRun then reports the place as a cause of nondeterminism.
func (p *Place) inRun() bool {
	if draw.On() {
		return true
	}
	p.cause.Ran()
	return false
}

// BeginAside precedes code that runs only for a timeline. What that code draws does not change the run.
func (*Place) BeginAside() { draw.BeginAside() }

// EndAside follows that code.
func (*Place) EndAside() { draw.EndAside() }
