package protocols

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A peer is suspected after a minute of silence. A single call has a deadline of two seconds.
type ping struct {
	ID   uint64
	Sent time.Time
	Ack  bool
}

type caller struct{ env *nodes.Env[ping] }

func (n *caller) call(r nodes.Request) { n.env.Broadcast(ping{ID: r.ID, Sent: n.env.Now()}) }

func (n *caller) Receive(from int, m ping) {
	switch {
	case !m.Ack:
		m.Ack = true
		n.env.Send(from, m)
	case n.env.Now().Sub(m.Sent) < 2*time.Second:
		n.env.Answer(m.ID, 0)
	default:
		n.env.Reject(m.ID)
	}
}

func FuzzCalls(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*caller, ping]) {
		c.Timeout = time.Minute
		c.Start = func(env *nodes.Env[ping]) *caller { return &caller{env} }
		c.Op("call", (*caller).call)
		c.Answers("call")
	})
}
