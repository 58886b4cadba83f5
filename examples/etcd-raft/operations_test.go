package etcdraft

// This file has the operations: what clients and operators ask of a node.

import (
	"encoding/binary"
	"slices"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// write proposes entries that begin with the request's ID. Padding and repetition make them reach raft's limits.
func (n *node) write(r nodes.Request) {
	data := make([]byte, 8+r.Int("padding"))
	binary.BigEndian.PutUint64(data, r.ID)
	for range r.Int("times") {
		n.finish(r, n.raft.Propose(data))
	}
}

// finish ends an operation. Raft refuses a proposal if it knows no leader, for example.
func (n *node) finish(r nodes.Request, err error) {
	if err != nil {
		n.env.Reject(r.ID)
	}
	n.work()
}

// read asks raft for an index as of which a read is linearizable. The answer has to come to the node that asked.
func (n *node) read(r nodes.Request) {
	if n.readsTooEarly() {
		return
	}
	if n.careful && n.leadsJointAlone() {
		n.leaveJoint(r)
		return
	}
	//ijon:agree reader = n.id ; by r.ID
	n.raft.ReadIndex(binary.BigEndian.AppendUint64(nil, r.ID))
	n.work()
}

// readsTooEarly reports whether n is a sole voter with no commit in its term. Raft would answer with an old index.
func (n *node) readsTooEarly() bool {
	leadsAlone := n.status.RaftState == raft.StateLeader && len(n.members.Voters) == 1
	return n.careful && leadsAlone && !n.hasCommittedInTerm()
}

// leadsJointAlone reports whether n is the only voter in both halves of a joint configuration. Raft then holds each read
// until a heartbeat is answered, and there may be no node to answer one.
func (n *node) leadsJointAlone() bool {
	isAlone := len(n.members.Voters) == 1 && slices.Equal(n.members.Voters, n.members.VotersOutgoing)
	return n.status.RaftState == raft.StateLeader && isAlone
}

func (n *node) hasCommittedInTerm() bool {
	return n.termAt(n.status.GetCommit()) == n.status.GetTerm()
}

// changeMember returns an operation that adds or removes one node, or makes it a learner.
func changeMember(kind pb.ConfChangeType) func(*node, nodes.Request) {
	return func(n *node, r nodes.Request) {
		change := &pb.ConfChange{Type: &kind, NodeId: new(raftID(r.Int("node")))}
		n.finish(r, n.raft.ProposeConfChange(change))
	}
}

// enterJoint makes several changes at once. If they name the same node, the last change counts.
func (n *node) enterJoint(r nodes.Request) {
	change := &pb.ConfChangeV2{Changes: []*pb.ConfChangeSingle{
		{Type: new(pb.ConfChangeAddLearnerNode), NodeId: new(raftID(r.Int("learner")))},
		{Type: new(pb.ConfChangeRemoveNode), NodeId: new(raftID(r.Int("remove")))},
		{Type: new(pb.ConfChangeAddNode), NodeId: new(raftID(r.Int("add")))},
	}}
	if r.Text("leave") == "manual" {
		change.Transition = new(pb.ConfChangeTransitionJointExplicit)
	}
	n.finish(r, n.raft.ProposeConfChange(change))
}

// leaveJoint ends a joint configuration that raft does not end by itself. An empty change does that.
func (n *node) leaveJoint(r nodes.Request) {
	isJoint := len(n.members.VotersOutgoing) > 0
	if isJoint && !n.members.GetAutoLeave() {
		n.finish(r, n.raft.ProposeConfChange(&pb.ConfChangeV2{}))
	}
}

// compact drops the applied entries, once both raft and the disk know of them.
func (n *node) compact(nodes.Request) {
	hasAppliedEntries := must(n.FirstIndex()) <= n.applied
	raftKnows := n.applied <= n.status.Applied
	diskKnows := n.applied <= n.stored().GetCommit()
	if hasAppliedEntries && raftKnows && diskKnows {
		n.save(record{Compacted: must(n.Snapshot()).Metadata})
	}
}

func (n *node) transfer(r nodes.Request) {
	n.raft.TransferLeader(raftID(r.Int("node")))
	n.work()
}

func (n *node) campaign(r nodes.Request) {
	n.finish(r, n.raft.Campaign())
}

func (n *node) forgetLeader(r nodes.Request) {
	n.finish(r, n.raft.ForgetLeader())
}

// reconnect tells raft what a transport would after a broken connection: all was sent, but may not have arrived.
func (n *node) reconnect(nodes.Request) {
	for _, peer := range n.nodes {
		if peer != n {
			n.raft.ReportSnapshot(peer.id, raft.SnapshotFinish)
			n.raft.ReportUnreachable(peer.id)
		}
	}
}
