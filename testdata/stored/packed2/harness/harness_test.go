// Package harness tests example.com/gossip on ijongo's simulated network.
package harness

import (
	"fmt"
	"testing"

	"example.com/gossip"
	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzNodes(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*gossip.Node, uint64]) {
		forgetful := c.Option("memory", "sound", "forgetful") == "forgetful"
		c.Goroutines = true
		c.Start = func(env *nodes.Env[uint64]) *gossip.Node { return gossip.Start(env.Broadcast, forgetful) }
		c.Op("propose", func(n *gossip.Node, r nodes.Request) { n.Receive(0, r.ID) })
		c.Converge(func(n *gossip.Node) string { return fmt.Sprint(n.Highest()) })
	})
}
