//go:build go1.27

package seeded

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// longestWait is the most real time that a harness sleeps. A longer sleep is only meant to let time pass.
const longestWait = time.Second

// Sleep replaces time.Sleep. For the harness it advances the clock, and takes only as much real time as other
// goroutines and timers need. Any other goroutine really sleeps, or a loop in the background would spin.
func (p *Place) Sleep(d time.Duration) {
	if !draw.KeepsTime() || !background.IsHarness() {
		draw.Early(d)
		time.Sleep(p.Timer(d))
		return
	}
	end := time.Now().Add(min(d, longestWait))
	background.Await(end)
	if d <= longestWait && draw.TimerWithin(time.Until(end)) {
		// A real timer is due during this sleep. Once it has fired, the run's clock follows real time.
		time.Sleep(d)
		return
	}
	if draw.NodeSleeps == nil || !draw.NodeSleeps(d) {
		draw.Advance(d)
	}
}
