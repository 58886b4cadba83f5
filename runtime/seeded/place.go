//go:build go1.26

package seeded

import (
	mathrand "math/rand"
	"math/rand/v2"

	"github.com/ijongo/ijongo/runtime/internal/draw"
)

// A Place is one expression or loop of the code under test.
type Place struct {
	stream *draw.Stream
	cause  draw.Cause // runs if the place cannot be deterministic after all
	rand1  *mathrand.Rand
	rand2  *rand.Rand
}

// NewPlace returns the place at a position. Its numbers depend on the key and not on the position, which
// changes with every edit.
func NewPlace(key uint64, pos string) *Place {
	p := &Place{stream: draw.NewStream(key), cause: draw.Cause{Pos: pos}}
	p.rand1 = mathrand.New(globalSource1{p})
	p.rand2 = rand.New(globalSource2{p})
	return p
}

// inRun reports whether a run is in progress. If not, the caller returns a real value, on which later runs may depend.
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
