package etcdraft

// This file has the replicated state machine, which applies entries and snapshots.

import (
	"encoding/binary"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

func (n *node) apply(entries []*pb.Entry) {
	for _, e := range entries {
		overtakenBySnapshot := e.GetIndex() <= n.restored
		if !overtakenBySnapshot {
			n.applyEntry(e)
		}
	}
}

func (n *node) applyEntry(e *pb.Entry) {
	//ijon:always appliesInOrder = e.GetIndex() == n.applied+1
	//ijon:always appliesFromDisk = e.GetTerm() == n.termAt(e.GetIndex()) ; pure
	n.applied = e.GetIndex()
	n.env.Decide(n.applied, e)
	switch {
	case e.GetType() == pb.EntryConfChange:
		change := new(pb.ConfChange)
		check(proto.Unmarshal(e.Data, change))
		n.reconfigure(change)
	case e.GetType() == pb.EntryConfChangeV2:
		change := new(pb.ConfChangeV2)
		check(proto.Unmarshal(e.Data, change))
		n.reconfigure(change)
	case len(e.Data) > 0: // the first entry of a leader is empty
		request := binary.BigEndian.Uint64(e.Data)
		n.env.Answer(request, n.applied)
	}
}

func (n *node) reconfigure(change pb.ConfChangeI) {
	if n.changesLastVoter(change) {
		return // raft panics without a voter, so the application has to skip the change
	}
	n.members = n.raft.ApplyConfChange(change) //ijon:cover reconfigures ; goal membership
	n.checkMembers()
	n.checkStatus() // the change may have committed entries
}

// changesLastVoter is false for a joint change, because enterJoint always adds a voter.
func (n *node) changesLastVoter(change pb.ConfChangeI) bool {
	single, isSingle := change.AsV1()
	return isSingle && slices.Equal(n.members.Voters, []uint64{single.GetNodeId()})
}

// Snapshot gives a peer the current state, as etcd does. The snapshot on disk may not have the peer as a member.
func (n *node) Snapshot() (*pb.Snapshot, error) {
	return snapshot(n.applied, must(n.Term(n.applied)), n.members), nil
}

func snapshot(index, term uint64, members *pb.ConfState) *pb.Snapshot {
	return &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &index, Term: &term, ConfState: members}}
}

func (n *node) restore(s *pb.Snapshot) {
	n.members = s.Metadata.ConfState
	n.applied = s.Metadata.GetIndex()
	n.restored = n.applied
	n.env.Restored(n.applied)
}
