// Package raftnode runs unmodified hashicorp/raft, with its goroutines and timers, as a node of ijongo.
package raftnode

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/nodes"
)

// A node is a server and its raft.FSM.
type node struct {
	nodes.NoMessages
	*transport
	env   *nodes.Env[any]
	raft  *raft.Raft
	state state
}

// settings are the same for all nodes of a run.
type settings struct {
	preVote      bool
	fastPath     bool // heartbeats bypass raft's main loop, as with raft.NetworkTransport
	atomicVotes  bool // the store joins the two writes of a vote
	snapshots    bool
	callTimeout  time.Duration
	trailingLogs int
	batch        int
}

func (s settings) start(env *nodes.Env[any]) *node {
	n := &node{transport: newTransport(env, s), env: env}
	store := openStore(env, s.atomicVotes)

	config := raft.DefaultConfig()
	config.LocalID = server(env.ID).ID
	config.Logger = logger{hclog.NewNullLogger(), env}
	config.CommitTimeout = 300 * time.Millisecond
	config.LeaderLeaseTimeout = time.Second
	config.ShutdownOnRemove = false
	config.NoLegacyTelemetry = true
	config.PreVoteDisabled = !s.preVote
	config.TrailingLogs = uint64(s.trailingLogs)
	config.MaxAppendEntries = s.batch
	if s.snapshots {
		config.SnapshotInterval = 10 * time.Second
		config.SnapshotThreshold = 4
	}

	var all raft.Configuration
	for id := range env.Nodes {
		all.Servers = append(all.Servers, server(id))
	}
	err := raft.BootstrapCluster(config, store, store, store, n.transport, all)
	if err == nil || errors.Is(err, raft.ErrCantBootstrap) {
		n.raft, err = raft.NewRaft(config, n, store, store, store, n.transport)
	}
	if err != nil {
		panic(err)
	}
	env.Serve(n.serve)
	return n
}

func (n *node) String() string {
	return fmt.Sprintf("%v, term %d", n.raft.State(), n.raft.CurrentTerm())
}

// hasQuorum reports whether most voters are present.
func (n *node) hasQuorum(present []int) bool {
	lead := 0
	for _, s := range n.raft.GetConfiguration().Configuration().Servers {
		switch {
		case s.Suffrage != raft.Voter:
		case slices.Contains(present, nodes.ID(string(s.ID))):
			lead++
		default:
			lead--
		}
	}
	return lead > 0
}

// Each operation has a goroutine of its own, so it may wait.

func (n *node) write(r nodes.Request) {
	n.respond(r, n.raft.Apply(binary.BigEndian.AppendUint64(nil, r.ID), time.Second))
}

func (n *node) read(r nodes.Request) { n.respond(r, n.raft.Barrier(time.Second)) }

func (n *node) respond(r nodes.Request, f raft.Future) {
	if err := f.Error(); err != nil {
		ijon.Logf("node %s gets the error %q", n.LocalAddr(), err)
		n.env.Reject(r.ID)
		return
	}
	n.env.Answer(r.ID, n.state.Index)
}

func (n *node) snapshot(nodes.Request) { n.raft.Snapshot() }

func (n *node) transfer(r nodes.Request) {
	s := server(r.Int("target"))
	n.raft.LeadershipTransferToServer(s.ID, s.Address)
}

func (n *node) promote(r nodes.Request) {
	s := server(r.Int("node"))
	n.raft.AddVoter(s.ID, s.Address, 0, time.Second)
}

func (n *node) demote(r nodes.Request) { n.raft.DemoteVoter(server(r.Int("node")).ID, 0, time.Second) }

// A logger discards its lines, but can block as a full pipe does.
type logger struct {
	hclog.Logger
	env *nodes.Env[any]
}

func (l logger) Info(string, ...any) { l.env.MayStall("logger") }

// A state has the index of the latest write, and a checksum of all writes.
type state struct{ Index, Sum uint64 }

func (n *node) Apply(entry *raft.Log) any {
	n.state = state{entry.Index, 31*n.state.Sum + binary.BigEndian.Uint64(entry.Data)}
	n.env.Decide(entry.Index, n.state.Sum)
	return nil
}

func (n *node) Snapshot() (raft.FSMSnapshot, error) { return n.state, nil }

func (n *node) Restore(snapshot io.ReadCloser) error {
	if err := binary.Read(snapshot, binary.BigEndian, &n.state); err != nil {
		return err
	}
	n.env.Restored(n.state.Index)
	return nil
}

func (s state) Persist(sink raft.SnapshotSink) error { return binary.Write(sink, binary.BigEndian, s) }

func (state) Release() {}
