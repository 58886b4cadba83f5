package protocols

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type receiver struct {
	env             *nodes.Env[uint64]
	seen, delivered map[uint64]bool
}

func (n *receiver) Receive(from int, id uint64) {
	if isEdited("duplicates") && n.seen[id] {
		return
	}
	n.seen[id] = true
	if n.delivered[id] {
		n.env.Violated("no number comes twice", "%s gets %d again", n.env.Name(), id)
	}
	n.delivered[id] = true
	n.env.Decide(id, id)
}

func FuzzOwn(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*receiver, uint64]) {
		c.Start = func(env *nodes.Env[uint64]) *receiver { return &receiver{env, map[uint64]bool{}, map[uint64]bool{}} }
		c.Op("tell", func(n *receiver, r nodes.Request) { n.env.Broadcast(r.ID) })
	})
}
