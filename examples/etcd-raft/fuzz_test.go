// Package etcdraft tests the unmodified library go.etcd.io/raft/v3. Read this file first, and then node_test.go.
package etcdraft

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A cluster is what the nodes of one run have in common.
type cluster struct {
	config  raft.Config
	voters  []uint64 // at the start; the other nodes wait to be added
	careful bool     // avoid the known problems that README.md lists
	nodes   []*node  // for checks; a node that has crashed stays until it starts again
}

func FuzzRaft(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, *pb.Message]) {
		c.Nodes = c.ChooseInt("nodes", 3, 4, 5)
		run := &cluster{
			voters:  []uint64{0xa, 0xb, 0xc, 0xd, 0xe}[:min(c.ChooseInt("voters", 2, 3, 5), c.Nodes)],
			config:  chooseConfig(c),
			careful: c.Option("careful", "yes", "no") == "yes",
			nodes:   make([]*node, c.Nodes),
		}
		c.Start = run.start
		c.Describe = describe

		peer := nodes.AnyNode("node")
		c.Op("write", (*node).write, nodes.OneOf("padding", "0", "30"), nodes.Between("times", 1, 3))
		c.Op("read", (*node).read)
		c.Op("add", change(pb.ConfChangeAddNode), peer)
		c.Op("remove", change(pb.ConfChangeRemoveNode), peer)
		c.Op("learner", change(pb.ConfChangeAddLearnerNode), peer)
		c.Op("joint", (*node).enterJoint,
			nodes.AnyNode("learner"), nodes.AnyNode("remove"), nodes.AnyNode("add"), nodes.OneOf("leave", "auto", "manual"))
		c.Op("leave", (*node).leaveJoint)
		c.Op("compact", (*node).compact)
		c.Op("transfer", (*node).transfer, peer)
		c.Op("campaign", func(n *node, r nodes.Request) { n.finish(r, n.raft.Campaign()) })
		c.Op("forget", func(n *node, r nodes.Request) { n.finish(r, n.raft.ForgetLeader()) })
		c.Op("reconnect", (*node).reconnect)

		// Without these two options, a node that is no longer a voter can stop the others for ever.
		if run.config.PreVote && run.config.StepDownOnRemoval || !run.careful {
			c.Progress("write", "leave")
			c.Answers("read")
			c.Durable()
			c.Converge(func(n *node) string { return fmt.Sprint("index ", n.applied) })
		}
		c.Tolerated = (c.Nodes - 1) / 2
		c.Member = func(n *node, id int) bool {
			return n.isVoter(raftID(id)) || slices.Contains(n.members.Learners, raftID(id))
		}
		c.Quorum = (*node).canRecover
	})
}

// chooseConfig lets the search vary raft's options. Small limits make short runs reach them.
func chooseConfig(c *nodes.Cluster[*node, *pb.Message]) raft.Config {
	size := uint64(c.ChooseInt("bytes", 1000, 40, 1))
	return raft.Config{
		ElectionTick:              5,
		HeartbeatTick:             2,
		StepDownOnRemoval:         c.Choose("stepdown", "off", "on") == "on",
		PreVote:                   c.ChooseBool("prevote"),
		CheckQuorum:               c.ChooseBool("checkquorum"),
		AsyncStorageWrites:        c.ChooseBool("async"),
		MaxInflightMsgs:           c.ChooseInt("inflight", 16, 2),
		MaxUncommittedEntriesSize: uint64(c.ChooseInt("uncommitted", 0, 100, 20)),
		MaxSizePerMsg:             size,
		MaxInflightBytes:          10 * size,
		Logger:                    &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
}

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

func (n *node) read(r nodes.Request) {
	if !n.readsTooEarly() {
		//ijon:agree reader = n.id ; by r.ID
		n.raft.ReadIndex(binary.BigEndian.AppendUint64(nil, r.ID))
		n.work()
	}
}

// readsTooEarly reports whether n is a sole voter with no commit in its term. Raft would answer with an old index.
func (n *node) readsTooEarly() bool {
	leadsAlone := n.status.RaftState == raft.StateLeader && len(n.members.Voters) == 1
	return n.careful && leadsAlone && n.termAt(n.status.GetCommit()) != n.status.GetTerm()
}

// change returns an operation that changes the role of one node.
func change(kind pb.ConfChangeType) func(*node, nodes.Request) {
	return func(n *node, r nodes.Request) {
		n.finish(r, n.raft.ProposeConfChange(&pb.ConfChange{Type: &kind, NodeId: new(raftID(r.Int("node")))}))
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

func (n *node) leaveJoint(r nodes.Request) {
	if len(n.members.VotersOutgoing) > 0 && !n.members.GetAutoLeave() {
		n.finish(r, n.raft.ProposeConfChange(&pb.ConfChangeV2{}))
	}
}

// compact drops the applied entries, once both raft and the disk know of them.
func (n *node) compact(nodes.Request) {
	if must(n.FirstIndex()) <= n.applied && n.applied <= min(n.status.Applied, n.stored().GetCommit()) {
		n.save(record{Compacted: must(n.Snapshot()).Metadata}, false)
	}
}

func (n *node) transfer(r nodes.Request) {
	n.raft.TransferLeader(raftID(r.Int("node")))
	n.work()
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
