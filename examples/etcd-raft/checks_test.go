package etcdraft

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// checkStatus compares raft's state with the state before, and with the disks of the other nodes.
func (n *node) checkStatus() {
	old := n.status
	now := n.raft.BasicStatus()
	n.status = now //ijon:state role = now.RaftState, len(n.writes) > 0 ; by n.id ; goal election
	//ijon:always neverGoesBack = now.GetTerm() >= old.GetTerm() && now.GetCommit() >= old.GetCommit()
	//ijon:always keepsVote = now.GetVote() == old.GetVote() ; if now.GetTerm() == old.GetTerm() && old.GetVote() != 0

	leads := now.RaftState == raft.StateLeader
	hasVoted := func(peer *node) bool {
		return peer.stored().GetVote() == n.id && n.isUpToDate(peer) || peer.stored().GetTerm() > now.GetTerm()
	}
	if leads && old.RaftState != raft.StateLeader && !n.isQuorum(hasVoted) {
		//ijon:unreachable electedWithoutQuorum
	}
	// Only an entry of the leader's own term is committed by counting. A peer may have compacted that entry.
	hasEntry := func(peer *node) bool {
		return peer.termAt(max(now.GetCommit(), must(peer.FirstIndex())-1)) >= now.GetTerm()
	}
	if leads && now.GetCommit() > old.GetCommit() && !n.isQuorum(hasEntry) {
		//ijon:unreachable committedWithoutQuorum
	}
}

// checkLog checks new entries: index and term identify a whole log, and members change one entry at a time.
func (n *node) checkLog(entries []*pb.Entry) {
	for _, e := range entries {
		//ijon:agree logsMatch = string(e.Data), n.termAt(e.GetIndex()-1) ; by e.GetIndex(), e.GetTerm() ; pure
		first := n.stored().GetCommit() + 1
		followsUncommitted := isChange(e) && first < e.GetIndex()
		if followsUncommitted && slices.ContainsFunc(must(n.Entries(first, e.GetIndex(), math.MaxUint64)), isChange) {
			//ijon:unreachable twoUncommittedChanges
		}
	}
}

func isChange(e *pb.Entry) bool { return e.GetType() != pb.EntryNormal }

// canRecover reports whether the present nodes are a quorum for n, and one of them can be elected.
func (n *node) canRecover(present []int) bool {
	isPresent := func(peer *node) bool { return slices.Contains(present, peer.env.ID) }
	canWin := func(c *node) bool {
		grants := func(peer *node) bool { return isPresent(peer) && c.isUpToDate(peer) }
		return isPresent(c) && c.isVoter(c.id) && c.isQuorum(grants)
	}
	return n.isQuorum(isPresent) && (slices.ContainsFunc(n.nodes, canWin) || !n.careful)
}

// isQuorum reports whether a condition holds for most voters, in both halves of a joint configuration.
func (n *node) isQuorum(holds func(peer *node) bool) bool {
	isMajority := func(voters []uint64) bool {
		others := slices.DeleteFunc(slices.Clone(voters), func(id uint64) bool { return holds(n.nodes[id-raftID(0)]) })
		return len(voters) == 0 || 2*len(others) < len(voters)
	}
	return isMajority(n.members.Voters) && isMajority(n.members.VotersOutgoing)
}

// isUpToDate reports whether the log of n is at least as new as that of peer.
func (n *node) isUpToDate(peer *node) bool {
	own := must(n.LastIndex())
	other := must(peer.LastIndex())
	return n.termAt(own) > peer.termAt(other) || n.termAt(own) == peer.termAt(other) && own >= other
}

// termAt returns the term of an entry, or 0 if the entry is not on disk.
func (n *node) termAt(index uint64) uint64 {
	term, _ := n.Term(index)
	return term
}

func (n *node) isVoter(id uint64) bool {
	return slices.Contains(n.members.Voters, id) || slices.Contains(n.members.VotersOutgoing, id)
}
