package protocols

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type gossip struct{ Live, Dead []uint64 }

type gossiper struct {
	Set
	removed map[uint64]bool // what the check remembers
}

func (n *gossiper) Receive(from int, m gossip) {
	for _, id := range m.Dead {
		n.Remove(id)
	}
	for _, id := range m.Live {
		n.Add(id)
	}
}

func FuzzSet(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*gossiper, gossip]) {
		c.Nodes = 2
		c.Faults &^= nodes.Crash
		c.Start = func(env *nodes.Env[gossip]) *gossiper {
			n := &gossiper{Set{map[uint64]bool{1: true}, map[uint64]time.Time{}}, map[uint64]bool{}}
			env.Every(time.Second, func() {
				n.Collect()
				env.Broadcast(gossip{slices.Sorted(maps.Keys(n.Live)), slices.Sorted(maps.Keys(n.Dead))})
			})
			return n
		}
		c.Op("remove", func(n *gossiper, _ nodes.Request) {
			if n.Live[1] {
				n.Remove(1)
				n.removed[1] = true
			}
		})
		c.Converge(func(n *gossiper) string { return fmt.Sprint(n.Live) })
		c.Always("removed elements stay away", func(up []*gossiper) error {
			for _, n := range up {
				if n.removed[1] && n.Live[1] {
					return fmt.Errorf("element 1 is back")
				}
			}
			return nil
		})
	})
}
