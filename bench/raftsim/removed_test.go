package etcdraft

import (
	"io"
	"log"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// TestRemovedLeaderAnswers shows with nothing but raft what FuzzRaft finds. Node 1 leads nodes 1
// and 2, and is removed. Node 2 goes on alone. Asked for a read, node 1 sees a configuration with
// one voter, takes itself for that one, and answers from its own log. If this fails, raft was
// fixed.
func TestRemovedLeaderAnswers(t *testing.T) {
	must := func(err error) {
		if err != nil {
			t.Helper()
			t.Fatal(err)
		}
	}
	var nodes [3]*raft.RawNode // there is no node 0
	var disks [3]*raft.MemoryStorage
	var applied, read [3]uint64
	connected := true
	for id := 1; id <= 2; id++ {
		disks[id] = raft.NewMemoryStorage()
		first := &pb.SnapshotMetadata{Index: proto.Uint64(1), Term: proto.Uint64(1), ConfState: &pb.ConfState{Voters: []uint64{1, 2}}}
		must(disks[id].ApplySnapshot(&pb.Snapshot{Metadata: first}))
		must(disks[id].SetHardState(&pb.HardState{Term: proto.Uint64(1), Commit: proto.Uint64(1)}))
		n, err := raft.NewRawNode(&raft.Config{
			ID: uint64(id), ElectionTick: 10, HeartbeatTick: 1, Storage: disks[id], MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
			Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		})
		must(err)
		nodes[id] = n
	}
	// work lets the nodes do all that there is to do.
	work := func() {
		for nodes[1].HasReady() || nodes[2].HasReady() {
			for id := 1; id <= 2; id++ {
				if !nodes[id].HasReady() {
					continue
				}
				ready := nodes[id].Ready()
				must(disks[id].Append(ready.Entries))
				for _, m := range ready.Messages {
					if connected {
						nodes[m.GetTo()].Step(m) // who was removed ignores some
					}
				}
				for _, e := range ready.CommittedEntries {
					applied[id] = e.GetIndex()
					if e.GetType() == pb.EntryConfChange {
						var c pb.ConfChange
						must(proto.Unmarshal(e.GetData(), &c))
						nodes[id].ApplyConfChange(&c)
					}
				}
				for _, r := range ready.ReadStates {
					read[id] = r.Index
				}
				nodes[id].Advance(ready)
			}
		}
	}

	must(nodes[1].Campaign())
	work()
	must(nodes[1].ProposeConfChange(&pb.ConfChange{Type: pb.ConfChangeRemoveNode.Enum(), NodeId: proto.Uint64(1)}))
	work()
	connected = false
	must(nodes[2].Campaign())
	work()
	must(nodes[2].Propose([]byte("new")))
	work()
	nodes[1].ReadIndex([]byte("read"))
	work()
	if read[1] == 0 || read[1] >= applied[2] {
		t.Errorf("node 1 answers with index %d, where %d is committed", read[1], applied[2])
	}
}
