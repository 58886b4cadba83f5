package etcdraft

// This file counts members and quorums independently of raft, for the checks.

import (
	"slices"

	"go.etcd.io/raft/v3"
)

func (n *node) isVoter(id uint64) bool {
	return slices.Contains(n.members.Voters, id) || slices.Contains(n.members.VotersOutgoing, id)
}

func (n *node) isMember(id uint64) bool {
	return n.isVoter(id) || slices.Contains(n.members.Learners, id)
}

// isQuorum reports whether a condition holds for most voters, in both halves of a joint configuration.
func (n *node) isQuorum(holds func(peer *node) bool) bool {
	return n.isMajority(n.members.Voters, holds) && n.isMajority(n.members.VotersOutgoing, holds)
}

// isMajority is true without voters, because a configuration that is not joint has no second half.
func (c *cluster) isMajority(voters []uint64, holds func(peer *node) bool) bool {
	count := 0
	for _, id := range voters {
		if holds(c.nodes[nodeIndex(id)]) {
			count++
		}
	}
	return len(voters) == 0 || count > len(voters)/2
}

// needNotStepDown reports whether n may stay as it is without its peers. Raft restarts its election timeout at each
// request for a transfer.
func (n *node) needNotStepDown() bool {
	isItself := func(peer *node) bool { return peer == n }
	return n.status.RaftState != raft.StateLeader || n.status.LeadTransferee != raft.None || n.isQuorum(isItself)
}

// canRecover reports whether the present nodes are a quorum for n, and one of them can be elected.
func (n *node) canRecover(present []int) bool {
	isPresent := func(peer *node) bool { return slices.Contains(present, peer.env.ID) }
	if !n.isQuorum(isPresent) {
		return false
	}
	if !n.careful {
		return true
	}
	// A removed leader can leave voters of which none can be elected.
	return slices.ContainsFunc(n.nodes, func(candidate *node) bool { return candidate.canWin(isPresent) })
}

// canWin reports whether n can be elected with the votes of the present nodes.
func (n *node) canWin(isPresent func(peer *node) bool) bool {
	wouldVote := func(peer *node) bool { return isPresent(peer) && n.isUpToDate(peer) }
	return isPresent(n) && n.isVoter(n.id) && n.isQuorum(wouldVote)
}

// isUpToDate reports whether the log of n is at least as new as that of peer.
func (n *node) isUpToDate(peer *node) bool {
	ownIndex := must(n.LastIndex())
	peerIndex := must(peer.LastIndex())
	ownTerm := n.termAt(ownIndex)
	peerTerm := peer.termAt(peerIndex)
	if ownTerm != peerTerm {
		return ownTerm > peerTerm
	}
	return ownIndex >= peerIndex
}
