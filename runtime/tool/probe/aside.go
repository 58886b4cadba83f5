//go:build go1.27

package probe

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// aside calls f, which serves only a reader of the run. It takes no time and draws
// no random number, so that a run with a timeline is the same as one without.
func aside(f func()) {
	if world != nil && world.Aside != nil {
		world.Aside(f)
		return
	}
	draw.BeginAside()
	defer draw.EndAside()
	f()
}

// asideUncounted is aside for an f that calls instrumented code, such as a String method. A run in this process
// with a timeline then has the same coverage as one without.
func asideUncounted(f func()) {
	if Tracing() && draw.On() {
		before := slices.Clone(Counters())
		defer copy(Counters(), before)
	}
	aside(f)
}

// asideUnlessHeard is aside for taking notes. Those that a listener needs are part of the run.
func asideUnlessHeard(f func()) {
	if wanted.texts {
		f()
	} else {
		aside(f)
	}
}
