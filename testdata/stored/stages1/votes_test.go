package m

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

func FuzzVotes(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, Ask]) {
		c.Start = start
		c.Op("campaign", func(n *node, r nodes.Request) { n.Broadcast(Ask{Term: r.Int("term")}) }, nodes.Between("term", 1, 2))
		c.Op("transfer", func(n *node, r nodes.Request) { n.Broadcast(Ask{r.Int("term"), true}) }, nodes.Between("term", 1, 2))
	})
}
