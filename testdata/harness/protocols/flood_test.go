package protocols

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type listener struct{ Flooder }

func (n *listener) Receive(from int, id uint64) { n.Hear(id) }

func FuzzFlood(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*listener, uint64]) {
		c.Faults = nodes.Reordering | nodes.Duplication | nodes.Pause
		c.Start = func(env *nodes.Env[uint64]) *listener { return &listener{Flooder{Broadcast: env.Broadcast}} }
		c.Op("tell", func(n *listener, r nodes.Request) { n.Hear(r.ID) })
		c.Converge(func(n *listener) string { return fmt.Sprint(n.Max) })
	})
}
