package harness

import (
	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/ijongo/ijongo/runtime/workload"
)

type node struct{ *nodes.Env[int] }

func (n *node) Receive(int, int)       {}
func (n *node) decide(r nodes.Request) { n.Decide(0, r.ID) }

func (n *node) request(nodes.Request) {
	// TODO: ask the library.
}

var attached, work = workload.Set{}, workload.Set{}

func FuzzAttached(c *cluster.Cluster) { attached.Attach(c) }

func FuzzDraft(c *nodes.Cluster[*node, int]) {
	c.Op("request", (*node).request)
	c.Op("idle", func(*node, nodes.Request) {})
	c.Op("decide", (*node).decide)
}
