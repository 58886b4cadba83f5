package hotstuff

// The tests here show bugs of the library without ijongo. Each passes as long as its bug is there.

import (
	"testing"
	"testing/synctest"

	"github.com/relab/hotstuff"
)

// TestLateTimeoutForksTheChain delays three links between honest replicas. Two of them then execute different first
// blocks, unless the signature cache is off.
func TestLateTimeoutForksTheChain(t *testing.T) {
	if one, two := firstBlocksAfterLateTimeout(t, false); one.Hash() != two.Hash() {
		t.Errorf("without the cache, replica 1 executes %s, and replica 2 %s", describeBlock(one), describeBlock(two))
	}
	if one, two := firstBlocksAfterLateTimeout(t, true); one.Hash() == two.Hash() {
		t.Errorf("replicas 1 and 2 both execute %s: the bug is gone", describeBlock(one))
	}
}

// firstBlocksAfterLateTimeout returns the first blocks that replicas 1 and 2 execute.
func firstBlocksAfterLateTimeout(t *testing.T, cache bool) (one, two *hotstuff.Block) {
	synctest.Test(t, func(t *testing.T) {
		c := startCluster(t, cache)
		timeOut()
		c.replicas[firstLeader].idle = false

		// Replica 3 has only two timeouts, and gets the aggregate of 1, 2 and 3 from replica 1. Views 2 to 4 succeed,
		// and replica 1 executes the block of view 2. Replica 2 misses the proposal that would let it do the same.
		c.links[2][3].held = true
		c.links[4][3].held = true
		c.links[1][2].held = true
		c.deliver()

		// In view 4, replica 3 gets its third timeout of view 1, and makes an aggregate "of view 4" from them. With
		// that, replica 2 proposes a child of the genesis block in view 5.
		c.links[2][3].held = false
		c.deliver()

		c.links[4][3].held = false
		c.links[1][2].held = false
		c.deliver()
		one = c.replicas[1].executed[0]
		two = c.replicas[2].executed[0]
	})
	return one, two
}

// TestMissingSignaturePanics gives a replica what the library's decoder makes of a message without a signature.
func TestMissingSignaturePanics(t *testing.T) {
	unsigned := hotstuff.NewSyncInfo().WithTC(hotstuff.NewTimeoutCert(nil, 1))
	for name, m := range map[string]any{
		"timeout":             hotstuff.TimeoutMsg{ID: 4, View: 1},
		"timeout certificate": hotstuff.NewViewMsg{ID: 4, SyncInfo: unsigned},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := startCluster(t, true)
			c.replicas[4].send(1, m)
			c.deliver()
			if c.replicas[1].panicked == nil {
				t.Errorf("replica 1 survives a %s without a signature: the bug is gone", name)
			}
		})
	}

	defer func() {
		if recover() == nil {
			t.Error("a vote without a signature is decoded: the bug is gone")
		}
	}()
	hotstuff.NewPartialCert(nil, hotstuff.Hash{}) // as in hotstuffpb.PartialCertFromProto
}

// TestOldAggregateForksTheChain lets a faulty replica send one false message, with an aggregate that it has kept.
func TestOldAggregateForksTheChain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const liar, leader = 2, 3 // of views 5 and 6
		c := startCluster(t, false)
		toLeader := &c.links[liar][leader]

		// The liar never proposes. So view 1 times out, views 2 to 4 commit the block of view 2, and all enter view 5.
		for range 2 {
			timeOut()
			c.deliver()
		}
		committed := c.replicas[1].executed[0]
		old, _ := c.replicas[liar].newViews[0].AggQC()

		// View 5 times out too. The next leader hears that first from the liar, with the aggregate of view 1.
		c.links[1][leader].held = true
		c.links[4][leader].held = true
		toLeader.held = true
		timeOut()
		c.deliver()
		newViews := c.replicas[liar].newViews
		lie := newViews[len(newViews)-1].WithAggQC(old)
		toLeader.waiting = []any{hotstuff.NewViewMsg{ID: liar, SyncInfo: lie}}
		toLeader.held = false
		c.deliver()

		executed := c.replicas[1].executed
		if len(executed) < 2 || executed[1].Parent() != committed.Parent() {
			t.Errorf("replica 1 executes %v, and no sibling of the first block: the bug is gone", executed)
		}
	})
}
