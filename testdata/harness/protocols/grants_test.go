package protocols

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// Node a grants leases for a second. A holder gives up its lease 500ms after it has asked for it.
type holder struct {
	env   *nodes.Env[uint64]
	until time.Time // on a: when the latest lease ends
	asked uint64
	holds bool
}

func (n *holder) acquire(r nodes.Request) {
	if n.env.ID != 0 && n.asked == 0 {
		n.asked = r.ID
		n.env.After(500*time.Millisecond, func() { n.asked, n.holds = 0, false })
		n.env.Send(0, r.ID)
	}
}

func (n *holder) Receive(from int, id uint64) {
	if n.env.ID != 0 {
		n.holds = n.holds || id == n.asked
		n.env.Decide(id, id)
		return
	}
	time.Sleep(time.Until(n.until)) // waits until the previous lease is over
	n.until = time.Now().Add(time.Second)
	n.env.Send(from, id)
}

func FuzzGrants(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*holder, uint64]) {
		c.Faults &^= nodes.Drift | nodes.Pause | nodes.Crash
		c.Start = func(env *nodes.Env[uint64]) *holder { return &holder{env: env} }
		c.Op("acquire", (*holder).acquire)
		c.Always("one holder", func(up []*holder) error {
			if up[1].holds && up[2].holds {
				return fmt.Errorf("b and c hold the lease")
			}
			return nil
		})
	})
}
