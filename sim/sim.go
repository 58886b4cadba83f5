// Package sim forwards to [github.com/ijongo/ijongo/runtime/sim].
//
// Deprecated: Import that package. Its module has no dependencies and builds with Go 1.17.
package sim

import (
	"math/rand"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
)

// The types of package runtime/sim.
type (
	Event     = sim.Event
	Format    = sim.Format
	Harness   = sim.Harness
	Network   = sim.Network
	Player    = sim.Player
	Saver     = sim.Saver
	T         = sim.T
	Violation = sim.Violation
)

// The constants of package runtime/sim.
const (
	MaxNodes = sim.MaxNodes
	MaxQueue = sim.MaxQueue
)

// NewPlayer calls [sim.NewPlayer].
func NewPlayer(f *Format, h Harness) *Player { return sim.NewPlayer(f, h) }

// Random calls [sim.Random].
func Random(rng *rand.Rand, l ijon.Layout, events int, buf []byte) []byte {
	return sim.Random(rng, l, events, buf)
}

// Run calls [sim.Run].
func Run(t T, p *Player, data []byte) {
	t.Helper()
	sim.Run(t, p, data)
}
