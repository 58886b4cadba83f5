//go:build go1.27

package clock

import (
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// Never is later than any run lasts. Adding a clock's time to it does not overflow.
const Never = time.Duration(math.MaxInt64 / 2)

// Clocks show the time since the start of a run.
//
// The network's clock moves only while a step waits. The short work of a node, such as a send, moves the clocks of all
// nodes at once while the network stands still, so no other event can come in between. The next wait lets the network
// catch up.
type Clocks struct {
	network time.Duration
	nodes   []time.Duration
	ahead   time.Duration // by how much work has moved the nodes' clocks beyond the network's
	read    time.Duration // how much of that the nodes have spent by reading the time

	seed  uint64
	drawn uint64 // how many times have been drawn
}

// Reset sets all clocks to 0.
func (c *Clocks) Reset(nodes int, seed uint64) {
	*c = Clocks{nodes: append(c.nodes[:0], make([]time.Duration, nodes)...), seed: seed}
}

// Now returns the time on the network's clock.
func (c *Clocks) Now() time.Duration { return c.network }

// Of returns the time on the clock of a node.
func (c *Clocks) Of(node int) time.Duration { return c.nodes[node] }

// After returns what the clock of a node shows when d has passed.
func (c *Clocks) After(node int, d time.Duration) time.Duration {
	return c.nodes[node] + min(max(d, 0), Never)
}

// Ahead returns the time of the work that the network has yet to catch up with.
func (c *Clocks) Ahead() time.Duration { return c.ahead }

// Tick advances the clocks of some nodes alone.
func (c *Clocks) Tick(nodes course.Set, d time.Duration) {
	for id := range nodes.Each {
		c.nodes[id] += d
	}
}

// Spend advances the clocks of all nodes by the time of some work.
func (c *Clocks) Spend(d time.Duration) {
	for id := range c.nodes {
		c.nodes[id] += d
	}
	c.ahead += d
}

// Pass lets time pass for the network and all nodes until a timer is due, but at most limit, and returns that time. The
// nodes' clocks already have the time of their work, so that passes first, and for the network alone. A timer that is
// due now comes before that, unless the work has taken a whole latency.
func (c *Clocks) Pass(limit, untilTimer, latency time.Duration) time.Duration {
	if untilTimer == 0 && c.ahead < latency {
		return 0
	}
	worked := min(c.ahead, limit)
	rest := min(untilTimer, limit-worked)
	c.ahead -= worked
	for id := range c.nodes {
		c.nodes[id] += rest
	}
	c.network += worked + rest
	return worked + rest
}

// TakeRead returns the part of the time that nodes have spent by reading the clock, which no earlier call has returned.
func (c *Clocks) TakeRead(total time.Duration) time.Duration {
	d := total - c.read
	c.read = total
	return d
}

// WithoutRead returns the time of a node without what TakeRead has returned, which package draw adds by itself.
func (c *Clocks) WithoutRead(node int) time.Duration { return c.nodes[node] - c.read }

// Draw returns a time from a nanosecond to longest, which follows from the seed.
func (c *Clocks) Draw(longest time.Duration) time.Duration {
	c.drawn++
	d, _ := bits.Mul64(hashing.Fold(c.seed, c.drawn), uint64(longest))
	return 1 + time.Duration(d)
}

// Furthest returns the first node whose clock is behind no other.
func (c *Clocks) Furthest() int { return slices.Index(c.nodes, slices.Max(c.nodes)) }

// HaveDrifted reports whether the clocks of any two nodes differ.
func (c *Clocks) HaveDrifted() bool { return slices.Min(c.nodes) != slices.Max(c.nodes) }
