package etcdraft

import "testing"

// backlog is the most entries that a node may still have to get and apply. One message may hold
// one entry, and one message may be in flight, so the quiet phase allows a round trip for each.
func (c *cluster) backlog() int {
	last, applied := uint64(0), c.nodes[0].app.index
	for i := range c.nodes {
		n := &c.nodes[i]
		last, applied = max(last, n.log.last()), min(applied, n.app.index)
	}
	return int(last) - int(applied)
}

// A cluster that works through a long backlog is live, whether the quorum lacks it or one follower.
func TestABacklogIsNoFailure(t *testing.T) {
	for _, cutOff := range []uint32{0b110, 0b100} {
		c := newCluster()
		slowest := script(format.Header(1, 0, 0, 0, 0, 0, 0, 0, 0)) // three voters, with the smallest limits
		if v := c.playEvents(slowest.do(campaign, node1, 0, 0).rounds(10)); v != nil {
			t.Fatal(v)
		}
		leader := &c.nodes[0]
		c.net.Partition(0b001, cutOff)
		for range 5000 {
			c.propose(leader, 8)
			leader.drain()
			c.deliverAll()
		}
		if c.backlog() < 5000 {
			t.Fatalf("the backlog is only %d:%s", c.backlog(), c.states())
		}
		if v := c.Settle(); v != nil {
			t.Errorf("with nodes %03b cut off: %v", cutOff, v)
		}
	}
}
