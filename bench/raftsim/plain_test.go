package etcdraft

import (
	"io"
	"log"
	"slices"
	"testing"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// The tests of this file show two findings with nothing but raft. If one fails, raft was fixed.

// A plainNode uses AsyncStorageWrites as raft's documentation says.
type plainNode struct {
	*raft.RawNode
	config   raft.Config
	disk     *raft.MemoryStorage
	applied  map[uint64]string // by index
	slowDisk bool              // no write completes until the node restarts
	isolated bool
}

type plainCluster []*plainNode

// newPlainCluster returns some nodes, of which the first three are the voters.
func newPlainCluster(size uint64, preVote bool) (c plainCluster) {
	for id := uint64(1); id <= size; id++ {
		n := &plainNode{disk: raft.NewMemoryStorage(), applied: map[uint64]string{}}
		one := new(uint64(1))
		voters := &pb.ConfState{Voters: []uint64{1, 2, 3}}
		must(n.disk.ApplySnapshot(&pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: one, Term: one, ConfState: voters}}))
		must(n.disk.SetHardState(&pb.HardState{Term: one, Commit: one}))
		n.config = raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: n.disk, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
			AsyncStorageWrites: true, StepDownOnRemoval: true, PreVote: preVote,
			Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		}
		n.restart()
		c = append(c, n)
	}
	return c
}

func (n *plainNode) restart() {
	raw, err := raft.NewRawNode(&n.config)
	must(err)
	n.RawNode = raw
	n.slowDisk = false
}

// work lets the nodes do all that there is to do.
func (c plainCluster) work() {
	for slices.ContainsFunc(c, (*plainNode).HasReady) {
		c.round()
	}
}

func (c plainCluster) round() {
	for _, n := range c {
		c.route(n, n.Ready().Messages)
	}
}

func (c plainCluster) route(n *plainNode, messages []*pb.Message) {
	for _, m := range messages {
		switch to := m.GetTo(); {
		case to == raft.LocalAppendThread && n.slowDisk:
		case to == raft.LocalAppendThread:
			must(n.disk.Append(m.Entries))
			if m.Term != nil {
				must(n.disk.SetHardState(&pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}))
			}
			c.route(n, m.Responses)
		case to == raft.LocalApplyThread:
			n.apply(m.Entries)
			c.route(n, m.Responses)
		case c[to-1] == n || !n.isolated && !c[to-1].isolated:
			_ = c[to-1].Step(proto.CloneOf(m)) // it refuses the responses of a removed node
		}
	}
}

func (n *plainNode) apply(entries []*pb.Entry) {
	for _, e := range entries {
		n.applied[e.GetIndex()] = string(e.Data)
		if e.GetType() == pb.EntryConfChange {
			change := new(pb.ConfChange)
			must(proto.Unmarshal(e.Data, change))
			n.ApplyConfChange(change)
		}
	}
}

// tick lets time pass for all nodes.
func (c plainCluster) tick(times int) {
	for range times {
		for _, n := range c {
			n.Tick()
		}
		c.work()
	}
}

// TestTwoEntriesAtOneIndex elects a node twice in one term, because its disk has not got the term before a crash.
func TestTwoEntriesAtOneIndex(t *testing.T) {
	all := newPlainCluster(3, false)
	a, b, c := all[0], all[1], all[2]
	a.slowDisk = true
	must(a.Campaign())
	all.round()
	c.isolated = true
	must(a.Propose([]byte("first")))
	all.work()

	a.restart()
	c.isolated = false
	must(a.Campaign())
	all.work()
	must(a.Propose([]byte("second")))
	all.work()
	if a.applied[3] != "second" || b.applied[3] != "first" {
		t.Errorf("at index 3, a applies %q and b %q", a.applied[3], b.applied[3])
	}
}

// TestStaleMemberStaysBehind replaces both peers of an isolated voter. Only with PreVote does it catch up.
func TestStaleMemberStaysBehind(t *testing.T) {
	for _, preVote := range []bool{false, true} {
		all := newPlainCluster(5, preVote)
		first, stale, successor := all[0], all[2], all[3]
		change := func(kind pb.ConfChangeType, id uint64) {
			must(first.ProposeConfChange(&pb.ConfChange{Type: &kind, NodeId: &id}))
			all.work()
		}
		stale.isolated = true
		must(first.Campaign())
		all.work()
		change(pb.ConfChangeAddNode, 4)
		change(pb.ConfChangeAddNode, 5)
		change(pb.ConfChangeRemoveNode, 2)
		change(pb.ConfChangeRemoveNode, 1)
		must(successor.Campaign())
		all.tick(100)

		stale.isolated = false
		all.tick(1000)
		if caughtUp := len(stale.applied) == len(successor.applied); caughtUp != preVote {
			t.Errorf("PreVote %v: the voter has applied %d entries of %d", preVote, len(stale.applied), len(successor.applied))
		}
	}
}
