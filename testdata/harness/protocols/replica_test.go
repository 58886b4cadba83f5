package protocols

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

type proposer struct{ Replica }

func (n *proposer) Receive(from int, id uint64) { n.Commit(id) }

func FuzzRecovers(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*proposer, uint64]) {
		c.Start = func(env *nodes.Env[uint64]) *proposer {
			return &proposer{Replica{Send: env.Broadcast, Commit: func(id uint64) { env.Decide(id, id) }}}
		}
		c.Op("propose", func(n *proposer, r nodes.Request) { n.Propose(r.ID) })
	})
}
