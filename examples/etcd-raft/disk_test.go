package etcdraft

// This file has what a node stores: a file of records, and its content in memory, from which raft reads.

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A record is one atomic write to the log on disk.
type record struct {
	Snapshot  *pb.Snapshot
	Entries   []*pb.Entry
	State     *pb.HardState
	Compacted *pb.SnapshotMetadata
}

func (r record) isEmpty() bool {
	return r.Snapshot == nil && len(r.Entries) == 0 && raft.IsEmptyHardState(r.State) && r.Compacted == nil
}

// openDisk loads the records that have survived.
func (n *node) openDisk() {
	n.MemoryStorage = raft.NewMemoryStorage()
	n.wal = nodes.Open[record](n.env, "wal")
	if slices.Contains(n.voters, n.id) {
		n.load(n.firstRecord())
	}
	for _, r := range n.wal.Records() {
		n.load(r)
	}
	n.wal.Sync() // raft relies on all that it loads
}

// firstRecord is the state with which the first voters begin: a committed snapshot that names them.
func (c *cluster) firstRecord() record {
	return record{
		Snapshot: snapshot(1, 1, &pb.ConfState{Voters: c.voters}),
		State:    &pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))},
	}
}

// save writes a record. A power cut can lose it until the next sync.
func (n *node) save(r record) {
	if r.isEmpty() {
		return
	}
	n.wal.Append(r)
	n.load(r)
	n.checkLog(r.Entries)
}

// load makes a record visible to raft.
func (n *node) load(r record) {
	if r.Snapshot != nil {
		check(n.ApplySnapshot(r.Snapshot))
	}
	check(n.Append(r.Entries))
	if !raft.IsEmptyHardState(r.State) {
		check(n.SetHardState(r.State))
	}
	if r.Compacted != nil {
		must(n.CreateSnapshot(r.Compacted.GetIndex(), r.Compacted.ConfState, nil))
		check(n.Compact(r.Compacted.GetIndex()))
	}
}

// stored returns the term, the vote and the commit index that are on disk.
func (n *node) stored() *pb.HardState {
	state, _, err := n.InitialState()
	check(err)
	return state
}

// termAt returns the term of an entry, or 0 if the entry is not on disk.
func (n *node) termAt(index uint64) uint64 {
	term, _ := n.Term(index)
	return term
}
