// Package inmemory runs hashicorp/raft with its own stores and transport for tests, which are
// in memory. That is a small system: all machines share a process, and so do the runs.
package inmemory

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A node is a machine. Its stores and its transport outlast a crash.
type node struct {
	name      string
	cluster   *cluster.Cluster
	log       *raft.InmemStore
	snapshots *raft.InmemSnapshotStore
	*raft.InmemTransport

	raft     *raft.Raft
	state    state
	restored int // snapshots since the last entry
}

// connect returns nodes that know each other.
func connect(c *cluster.Cluster, names ...string) (nodes []*node) {
	for _, name := range names {
		n := &node{name: name, cluster: c, log: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
		_, n.InmemTransport = raft.NewInmemTransport(raft.ServerAddress(name))
		for _, other := range nodes {
			n.Connect(other.LocalAddr(), other.InmemTransport)
			other.Connect(n.LocalAddr(), n.InmemTransport)
		}
		nodes = append(nodes, n)
	}
	return nodes
}

func (n *node) main(nodes []*node, snapshots bool) {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(n.name)
	config.Logger = hclog.New(&hclog.LoggerOptions{Level: hclog.Info, DisableTime: true})
	if snapshots {
		config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = time.Second, 8, 4
	}
	var all raft.Configuration
	for _, other := range nodes {
		all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(other.name), Address: other.LocalAddr()})
	}
	n.state = state{}
	err := raft.BootstrapCluster(config, n.log, n.log, n.snapshots, n, all)
	if err == nil || errors.Is(err, raft.ErrCantBootstrap) {
		n.raft, err = raft.NewRaft(config, n, n.log, n.log, n.snapshots, n)
	}
	if err != nil {
		panic(err)
	}
	select {}
}

// A state is the last entry that was applied, and a checksum of all.
type state struct{ index, sum uint64 }

func (n *node) Apply(entry *raft.Log) any {
	n.state, n.restored = state{entry.Index, 31*n.state.sum + uint64(entry.Data[0])}, 0
	//ijon:agree applied = n.state.sum ; by entry.Index
	return nil
}

func (n *node) Snapshot() (raft.FSMSnapshot, error) { return n.state, nil }

func (n *node) Restore(snapshot io.ReadCloser) error {
	if n.restored++; n.restored == 100 {
		n.cluster.Violated("no snapshot is restored again and again", "%s restores the 100th", n.name)
	}
	_, err := fmt.Fscan(snapshot, &n.state.index, &n.state.sum)
	return err
}

func (s state) Persist(sink raft.SnapshotSink) error {
	_, err := fmt.Fprintln(sink, s.index, s.sum)
	return errors.Join(err, sink.Close())
}

func (state) Release() {}

// call makes a call to another node. The request and the answer take their time, and may be lost.
func (n *node) call(to raft.ServerAddress, do func() error) error {
	if n.cluster.Carry(n.name, string(to)) {
		if err := do(); err != nil || n.cluster.Carry(string(to), n.name) {
			return err
		}
	}
	time.Sleep(500 * time.Millisecond)
	return errors.New("no answer")
}

func (n *node) AppendEntries(id raft.ServerID, to raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	return n.call(to, func() error { return n.InmemTransport.AppendEntries(id, to, q, a) })
}

func (n *node) RequestVote(id raft.ServerID, to raft.ServerAddress, q *raft.RequestVoteRequest, a *raft.RequestVoteResponse) error {
	return n.call(to, func() error { return n.InmemTransport.RequestVote(id, to, q, a) })
}

func (n *node) RequestPreVote(id raft.ServerID, to raft.ServerAddress, q *raft.RequestPreVoteRequest, a *raft.RequestPreVoteResponse) error {
	return n.call(to, func() error { return n.InmemTransport.RequestPreVote(id, to, q, a) })
}

func (n *node) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, data io.Reader) error {
	return n.call(to, func() error { return n.InmemTransport.InstallSnapshot(id, to, q, a, data) })
}

func (*node) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}
