package raft

import (
	"encoding/binary"
	"io"
	"log"
	"slices"
	"testing"

	"example.com/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

func FuzzRaft(f *testing.F) {
	nodes.Fuzz(f, nodes.System[*node]{Nodes: 5, New: newNode, Crashes: true, Settle: 600,
		Clone:  func(m any) any { return proto.Clone(m.(*pb.Message)) },
		Member: func(n *node, id int) bool { return slices.Contains(n.members.Voters, uint64(id+1)) },
		Ops: []nodes.Op[*node]{
			{Name: "propose", Do: func(n *node, a, _ int) { n.raw.Propose([]byte{byte(a)}); n.work() }},
			{Name: "read", Do: func(n *node, _, _ int) { n.raw.ReadIndex(binary.BigEndian.AppendUint64(nil, n.Decided())); n.work() }},
			{Name: "transfer", Do: func(n *node, a, _ int) { n.raw.TransferLeader(uint64(a%5 + 1)); n.work() }},
			{Name: "reconfigure", Do: (*node).reconfigure},
			{Name: "compact", Do: (*node).compact},
		}})
}

type node struct {
	*nodes.Env
	disk    *raft.MemoryStorage
	raw     *raft.RawNode
	applied uint64
	members *pb.ConfState
}

var logger = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}

func newNode(e *nodes.Env) *node {
	n := &node{Env: e, disk: raft.NewMemoryStorage()}
	one := new(uint64(1))
	must(n.disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: one, Term: one, ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}}}}))
	must(n.disk.SetHardState(&pb.HardState{Term: one, Commit: one}))
	return n
}

func (n *node) Start() {
	s, err := n.disk.Snapshot()
	must(err)
	n.applied, n.members = s.Metadata.GetIndex(), s.Metadata.ConfState
	c := &raft.Config{ID: uint64(n.ID + 1), ElectionTick: 10, HeartbeatTick: 3, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 4,
		Storage: n.disk, Applied: n.applied, Logger: logger, PreVote: n.Setting(0), CheckQuorum: n.Setting(1), StepDownOnRemoval: true}
	if n.Setting(2) {
		c.MaxSizePerMsg = 1
	}
	n.raw, err = raft.NewRawNode(c)
	must(err)
	n.work()
}

func (n *node) Tick()                { n.raw.Tick(); n.work() }
func (n *node) Receive(_ int, m any) { n.raw.Step(m.(*pb.Message)); n.work() }

func (n *node) reconfigure(who, how int) {
	kind := []pb.ConfChangeType{pb.ConfChangeAddNode, pb.ConfChangeRemoveNode, pb.ConfChangeAddLearnerNode}[how%3]
	n.raw.ProposeConfChange(&pb.ConfChangeV2{Transition: new(pb.ConfChangeTransition(how / 3 % 2)),
		Changes: []*pb.ConfChangeSingle{{Type: &kind, NodeId: new(uint64(who%5 + 1))}}})
	n.work()
}

func (n *node) compact(_, _ int) {
	n.disk.CreateSnapshot(n.applied, n.members, nil) // both fail if nothing is new
	n.disk.Compact(n.applied)
}

func (n *node) work() {
	for n.raw.HasReady() {
		rd := n.raw.Ready()
		if !raft.IsEmptySnap(rd.Snapshot) {
			must(n.disk.ApplySnapshot(rd.Snapshot))
			n.applied, n.members = rd.Snapshot.Metadata.GetIndex(), rd.Snapshot.Metadata.ConfState
		}
		must(n.disk.Append(rd.Entries))
		if !raft.IsEmptyHardState(rd.HardState) {
			must(n.disk.SetHardState(rd.HardState))
		}
		if rd.GetVote() != raft.None {
			n.Agree("vote", rd.GetTerm()*10+uint64(n.ID), rd.GetVote())
		}
		if rd.SoftState != nil && rd.Lead != raft.None {
			n.Agree("leader", n.raw.BasicStatus().GetTerm(), rd.Lead)
		}
		for _, e := range rd.CommittedEntries {
			n.apply(e)
		}
		for _, r := range rd.ReadStates {
			n.Fresh(binary.BigEndian.Uint64(r.RequestCtx), r.Index)
		}
		n.raw.Advance(rd)
		for _, m := range rd.Messages {
			n.Send(int(m.GetTo())-1, m)
			if m.GetType() == pb.MsgSnap {
				n.raw.ReportSnapshot(m.GetTo(), raft.SnapshotFinish)
			}
		}
	}
}

func (n *node) apply(e *pb.Entry) {
	n.applied = e.GetIndex()
	n.Decide(e.GetIndex(), e.GetTerm())
	if e.GetType() != pb.EntryConfChangeV2 {
		return
	}
	var cc pb.ConfChangeV2
	must(proto.Unmarshal(e.Data, &cc))
	for _, c := range cc.Changes {
		if c.GetType() != pb.ConfChangeAddNode && len(n.members.Voters) <= 3 && slices.Contains(n.members.Voters, c.GetNodeId()) {
			return // keep three voters
		}
	}
	n.members = n.raw.ApplyConfChange(&cc)
	n.disk.CreateSnapshot(n.applied, n.members, nil) // a new member needs a snapshot that has it
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
