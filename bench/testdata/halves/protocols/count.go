package protocols

import (
	"fmt"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A counter counts the increments of its peers. The bug is that it also counts duplicates.
type counter struct {
	*draw
	env      *nodes.Env[increment]
	window   int
	recent   []uint64
	count    int
	distinct map[uint64]bool // only for the check
}

type increment struct{ ID uint64 }

func fuzzCount(f *testing.F, d *draw) {
	window := 1 << 30
	switch {
	case stage == withBug:
		window = 0
	case d.has("larger-window"):
		window = d.between(1, 16)
	}
	nodes.Fuzz(f, func(c *nodes.Cluster[*counter, increment]) {
		configure(c, d)
		c.Start = func(env *nodes.Env[increment]) *counter {
			return &counter{draw: d, env: env, window: window, distinct: map[uint64]bool{}}
		}
		c.Op("add", func(n *counter, r nodes.Request) { n.env.Broadcast(increment{r.ID}) })
		c.Finally("nothing is counted twice", func(up []*counter) error {
			for _, n := range up {
				if n.count != len(n.distinct) {
					return fmt.Errorf("node %d has counted %d of %d", n.env.ID, n.count, len(n.distinct))
				}
			}
			return nil
		})
	})
}

func (n *counter) Receive(_ int, m increment) {
	n.distinct[m.ID] = true
	if i := slices.Index(n.recent, m.ID); i >= 0 {
		if n.has("one-duplicate") { // it expects no further copy
			n.recent = slices.Delete(n.recent, i, i+1)
		}
		return
	}
	n.count++
	n.recent = append(n.recent, m.ID)
	n.recent = n.recent[max(len(n.recent)-n.window, 0):]
}
