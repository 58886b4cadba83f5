package protocols

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// The outcome of a transaction of two-phase commit.
type (
	Committed uint64
	Aborted   uint64
)

type participant struct {
	env  *nodes.Env[any]
	done map[uint64]bool
}

type prepare uint64

func (n *participant) begin(r nodes.Request) {
	n.env.Broadcast(prepare(r.ID))
	n.env.Broadcast(Committed(r.ID))
	n.env.Decide(r.ID, Committed(r.ID))
}

func (n *participant) Receive(from int, m any) {
	switch m := m.(type) {
	case prepare:
		n.env.After(time.Second, func() {
			if !n.done[uint64(m)] { // BUG: a prepared participant must not abort by itself
				n.env.Decide(uint64(m), Aborted(m))
			}
		})
	case Committed:
		n.done[uint64(m)] = true
		n.env.Decide(uint64(m), m)
	}
}

func FuzzCommit(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*participant, any]) {
		c.Start = func(env *nodes.Env[any]) *participant { return &participant{env, map[uint64]bool{}} }
		c.Op("begin", (*participant).begin)
	})
}
