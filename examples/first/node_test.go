package first

import (
	"io"
	"log"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// Could a sole voter forget a write in a power cut, and answer a read right after its next election?
//
//ijon:seq stale: writesAlone on n ~> powercut on n ~> elected on n ~> request("read") on n

// A node connects raft to the network, the clock and the disk that ijongo simulates.
type node struct {
	env     *nodes.Env[*pb.Message]
	wal     *nodes.File[record]
	storage *raft.MemoryStorage // the content of wal
	raft    *raft.RawNode
	writing bool // the disk is busy with the latest Ready
}

type record struct {
	State   *pb.HardState
	Entries []*pb.Entry
}

// start runs at the beginning and after each crash, which only files survive.
func start(env *nodes.Env[*pb.Message]) *node {
	n := &node{env: env, wal: nodes.Open[record](env, "wal"), storage: raft.NewMemoryStorage()}
	members := &pb.SnapshotMetadata{ConfState: &pb.ConfState{Voters: []uint64{1, 2, 3}}}
	must(n.storage.ApplySnapshot(&pb.Snapshot{Metadata: members}))
	n.wal.Sync() // a killed process may have left records that are not synced
	for _, r := range n.wal.Records() {
		n.load(r)
	}
	var err error
	n.raft, err = raft.NewRawNode(&raft.Config{
		ID:                uint64(env.ID + 1), // env.ID counts from 0
		Storage:           n.storage,
		ElectionTick:      5,
		HeartbeatTick:     2,
		MaxInflightMsgs:   16,
		MaxSizePerMsg:     1000,
		StepDownOnRemoval: true,
		Logger:            &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	env.Every(200*time.Millisecond, func() {
		n.raft.Tick()
		n.work()
	})
	return n
}

func (n *node) Receive(from int, m *pb.Message) {
	_ = n.raft.Step(m) // raft may refuse a message
	n.work()
}

// work begins what raft asks for. The disk takes a millisecond, in which messages and requests still arrive.
func (n *node) work() {
	if n.writing || !n.raft.HasReady() {
		return
	}
	ready := n.raft.Ready()
	//ijon:cover elected ; if ready.SoftState != nil && ready.RaftState == raft.StateLeader
	for _, read := range ready.ReadStates {
		n.env.Answer(decode(read.RequestCtx), read.Index) // checks that the read is not stale
	}
	n.writing = true
	n.env.After(time.Millisecond, func() { n.finish(ready) })
}

// finish follows raft's documentation: write, send, apply, advance.
func (n *node) finish(ready raft.Ready) {
	if ready.HardState != nil || len(ready.Entries) > 0 {
		r := record{ready.HardState, ready.Entries}
		n.load(r)
		n.wal.Append(r)
	}
	if ready.MustSync {
		n.wal.Sync()
	}
	for _, m := range ready.Messages {
		n.env.Send(int(m.GetTo()-1), m)
	}
	for _, e := range ready.CommittedEntries {
		n.apply(e)
	}
	n.raft.Advance(ready)
	n.writing = false
	n.work()
}

func (n *node) apply(e *pb.Entry) {
	n.env.Decide(e.GetIndex(), e) // checks that all nodes apply the same entry
	if e.GetType() == pb.EntryConfChange {
		change := new(pb.ConfChange)
		must(proto.Unmarshal(e.Data, change))
		n.raft.ApplyConfChange(change)
	} else if len(e.Data) > 0 {
		//ijon:cover writesAlone ; if len(n.raft.Status().Progress) == 1 ; pure
		n.env.Answer(decode(e.Data), e.GetIndex())
	}
}

func (n *node) load(r record) {
	must(n.storage.Append(r.Entries))
	if r.State != nil {
		must(n.storage.SetHardState(r.State))
	}
}
