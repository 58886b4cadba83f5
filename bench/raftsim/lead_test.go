package etcdraft

import (
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/sim"
	"go.etcd.io/raft/v3"
)

// leadsAndVotes are the combinations of role, leader and vote that a node of raft
// can have after it has handled a message.
//
// A follower can have any vote: for itself if it lost an election, for another node,
// or none. A pre-candidate keeps its vote and forgets its leader. Candidates and
// leaders have voted for themselves.
//
// The cross node.role*lead*vote of cover.ijon counts the same. The tests of raft
// reach three more, because TestRecvMsgBeat and TestRecvMsgVote set fields by hand.
var leadsAndVotes = []string{
	"StateFollower*none*none", "StateFollower*none*self", "StateFollower*none*other",
	"StateFollower*other*none", "StateFollower*other*self", "StateFollower*other*other",
	"StateCandidate*none*self",
	"StateLeader*self*self",
	"StatePreCandidate*none*none", "StatePreCandidate*none*self", "StatePreCandidate*none*other",
}

// TestLeadsAndVotes plays random schedules and asks raft after each message: all of
// these combinations occur, and no others.
func TestLeadsAndVotes(t *testing.T) {
	c := newCluster()
	seen := map[string]bool{}
	c.stepped = func(n *node) {
		s := n.raw.BasicStatus()
		seen[fmt.Sprintf("%v*%s*%s", s.RaftState, n.whom(s.Lead), n.whom(s.HardState.GetVote()))] = true
	}
	rng := rand.New(rand.NewSource(1))
	for range 100 {
		c.playEvents(sim.Random(rng, format.Layout(), 400, nil))
	}
	got, want := slices.Sorted(maps.Keys(seen)), slices.Sorted(slices.Values(leadsAndVotes))
	if !slices.Equal(got, want) {
		t.Errorf("got\n%q, want\n%q", got, want)
	}
}

// whom says which node an ID is: none, this one, or another.
func (n *node) whom(id uint64) string {
	switch id {
	case raft.None:
		return "none"
	case n.id:
		return "self"
	}
	return "other"
}
