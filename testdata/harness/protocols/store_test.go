package protocols

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A store stores each value in one file, and its position in another.
type store struct {
	env    *nodes.Env[int]
	data   *nodes.File[uint64]
	index  *nodes.File[int]
	values []uint64
}

func startStore(env *nodes.Env[int]) *store {
	n := &store{env: env, data: nodes.Open[uint64](env, "data"), index: nodes.Open[int](env, "index")}
	n.data.Sync()
	n.index.Sync()
	n.values = n.data.Records()
	for _, at := range n.index.Records() {
		if at >= len(n.values) {
			panic(fmt.Sprintf("the index points to record %d of %d", at, len(n.values)))
		}
		env.Decide(uint64(at), n.values[at])
	}
	return n
}

func (n *store) Receive(int, int) {}

func (n *store) put(r nodes.Request) {
	at := len(n.values)
	n.values = append(n.values, r.ID)
	n.data.Append(r.ID)
	n.index.Append(at) // BUG: the data is not synced yet, so the index can reach the disk alone
	n.data.Sync()
	n.index.Sync()
	n.env.Decide(uint64(at), r.ID)
}

func FuzzStore(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*store, int]) {
		c.Nodes = 1
		c.Start = startStore
		c.Op("put", (*store).put)
		c.Progress("put")
		c.Durable()
	})
}
