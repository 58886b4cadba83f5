package etcdraft

// This file has the invariants that need the node's history or the other nodes. Those inside raft are in raft.ijon.

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// checkStatus compares raft's state with the state before.
func (n *node) checkStatus() {
	old := n.status
	now := n.raft.BasicStatus()
	n.status = now //ijon:state role = now.RaftState, len(n.writes) > 0 ; by n.id ; goal election
	//ijon:always neverGoesBack = now.GetTerm() >= old.GetTerm() && now.GetCommit() >= old.GetCommit()
	//ijon:always keepsVote = now.GetVote() == old.GetVote() ; if now.GetTerm() == old.GetTerm() && old.GetVote() != 0
	if now.RaftState == raft.StateLeader {
		n.checkLeader(old)
	}
}

// checkLeader checks that the disks of a quorum justify an election or a commit.
func (n *node) checkLeader(old raft.BasicStatus) {
	isNewLeader := old.RaftState != raft.StateLeader
	if isNewLeader && !n.isQuorum(n.hasVoteOf) {
		//ijon:unreachable electedWithoutQuorum
	}
	hasCommitted := n.status.GetCommit() > old.GetCommit()
	if hasCommitted && !n.isQuorum(n.hasCommitOn) {
		//ijon:unreachable committedWithoutQuorum
	}
}

// hasVoteOf reports whether peer can have voted for n. A peer in a later term no longer stores that vote.
func (n *node) hasVoteOf(peer *node) bool {
	hasVoted := peer.stored().GetVote() == n.id && n.isUpToDate(peer)
	isInLaterTerm := peer.stored().GetTerm() > n.status.GetTerm()
	return hasVoted || isInLaterTerm
}

// hasCommitOn reports whether peer stores the entry that n has committed last. That entry has to be of n's own term,
// since no other is committed by counting. If peer has compacted it, the term of its snapshot counts.
func (n *node) hasCommitOn(peer *node) bool {
	snapshotIndex := must(peer.FirstIndex()) - 1
	index := max(n.status.GetCommit(), snapshotIndex)
	return peer.termAt(index) >= n.status.GetTerm()
}

// checkLog checks new entries: index and term identify a whole log, and members change one entry at a time.
func (n *node) checkLog(entries []*pb.Entry) {
	for _, e := range entries {
		//ijon:agree logsMatch = string(e.Data), n.termAt(e.GetIndex()-1) ; by e.GetIndex(), e.GetTerm() ; pure
		if isChange(e) && n.hasUncommittedChangeBefore(e.GetIndex()) {
			//ijon:unreachable twoUncommittedChanges
		}
	}
}

func (n *node) hasUncommittedChangeBefore(index uint64) bool {
	firstUncommitted := n.stored().GetCommit() + 1
	if firstUncommitted >= index {
		return false
	}
	uncommitted := must(n.Entries(firstUncommitted, index, math.MaxUint64))
	return slices.ContainsFunc(uncommitted, isChange)
}

func isChange(e *pb.Entry) bool { return e.GetType() != pb.EntryNormal }

// checkReceived checks that neither a message of an earlier term nor a pre-vote has changed the role or the leader.
func (n *node) checkReceived(m *pb.Message) {
	hasTerm := m.GetTerm() != 0
	isOutdated := hasTerm && m.GetTerm() < n.status.GetTerm()
	if isOutdated || m.GetType() == pb.MsgPreVote {
		//ijon:always changesNothing = n.raft.BasicStatus().SoftState == n.status.SoftState ; pure
	}
}

// checkMembers checks that all nodes have the same members at an index.
func (n *node) checkMembers() {
	//ijon:agree members = raft.DescribeConfState(n.members) ; by n.applied ; pure
}
