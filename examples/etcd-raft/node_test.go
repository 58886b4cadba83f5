package etcdraft

// This file has the node, and the loop that does what raft asks for.

import (
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const tick = 200 * time.Millisecond

// A node is an application of raft. Its state is the index that it has applied, and the members as of that index.
type node struct {
	*cluster
	*raft.MemoryStorage // the content of wal

	id       uint64
	env      *nodes.Env[*pb.Message]
	wal      *nodes.File[record]
	raft     *raft.RawNode
	status   raft.BasicStatus // as of the latest check
	members  *pb.ConfState
	applied  uint64
	restored uint64 // the index of the latest snapshot that it has loaded

	writes  queue
	applies queue
	acks    queue // an ack tells raft what has been written or applied
}

// Raft prints IDs in hexadecimal. So if they begin at 0xa, it calls the nodes a, b and c, as scenarios do.
const firstID = 0xa

func raftID(node int) uint64  { return firstID + uint64(node) }
func nodeIndex(id uint64) int { return int(id - firstID) }

// start starts a node from its disk, also after a crash.
func (c *cluster) start(env *nodes.Env[*pb.Message]) *node {
	n := &node{cluster: c, id: raftID(env.ID), env: env}
	c.nodes[env.ID] = n
	n.openDisk()
	n.restore(must(n.MemoryStorage.Snapshot()))

	config := c.config
	config.ID = n.id
	config.Storage = n
	config.Applied = n.applied
	n.raft = must(raft.NewRawNode(&config))
	n.status.HardState = n.stored()

	env.Every(tick, func() {
		n.raft.Tick()
		n.work()
	})
	n.work()
	return n
}

func (n *node) Receive(_ int, m *pb.Message) {
	if m.GetType() == pb.MsgReadIndex && n.readsTooEarly() {
		return
	}
	_ = n.raft.Step(m) // it refuses the responses of a removed node, for example
	n.checkReceived(m)
	n.work()
}

// work does all that raft asks for, except the jobs of stalled queues.
func (n *node) work() {
	for {
		n.checkStatus()
		awaitsAdvance := !n.config.AsyncStorageWrites && len(n.acks) > 0
		if !awaitsAdvance && n.raft.HasReady() {
			n.handle(n.raft.Ready())
		}
		if !n.runJob() {
			return
		}
	}
}

// handle follows raft's documentation: write, send, apply, advance.
func (n *node) handle(rd raft.Ready) {
	if !raft.IsEmptySnap(rd.Snapshot) {
		n.restore(rd.Snapshot) //ijon:cover installsSnapshot ; goal recovery
	}
	n.answerReads(rd.ReadStates)
	if n.config.AsyncStorageWrites {
		n.route(rd.Messages) // they also say what to write and to apply
		return
	}
	n.save(record{Snapshot: rd.Snapshot, Entries: rd.Entries, State: rd.HardState})
	if rd.MustSync || rd.Snapshot != nil {
		n.wal.Sync()
	}
	n.route(rd.Messages)
	n.apply(rd.CommittedEntries)
	n.acks.add(func() { n.raft.Advance(rd) })
}

func (n *node) answerReads(reads []raft.ReadState) {
	for _, read := range reads {
		request := binary.BigEndian.Uint64(read.RequestCtx)
		//ijon:agree reader = n.id ; by request
		n.env.Answer(request, read.Index)
	}
}

// route passes each message to a queue or to the network.
func (n *node) route(messages []*pb.Message) {
	for _, m := range messages {
		switch {
		case m.GetTo() == raft.LocalAppendThread:
			n.writes.add(func() { n.writeAndRespond(m) })
		case m.GetTo() == raft.LocalApplyThread:
			n.applies.add(func() { n.applyAndRespond(m) })
		case m.GetTo() == n.id:
			n.acks.add(func() { _ = n.raft.Step(m) })
		case n.waitsForDisk(m):
			// The write comes later among these messages, so defer puts the send behind it in the queue.
			defer n.writes.add(func() { n.send(m) })
		default:
			n.send(m)
		}
	}
}

// waitsForDisk reports whether m must not leave before the pending writes have ended. A node that asks for votes
// before its term is on disk can be elected twice in that term.
func (n *node) waitsForDisk(m *pb.Message) bool {
	return m.GetType() == pb.MsgVote && n.careful && n.config.AsyncStorageWrites
}

// writeAndRespond is a write of asynchronous storage. Its responses promise that it is durable.
func (n *node) writeAndRespond(m *pb.Message) {
	state := &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}
	n.save(record{Snapshot: m.Snapshot, Entries: m.Entries, State: state})
	if len(m.Responses) > 0 {
		n.wal.Sync()
	}
	n.route(m.Responses)
}

func (n *node) applyAndRespond(m *pb.Message) {
	n.apply(m.Entries)
	n.route(m.Responses)
}

func (n *node) send(m *pb.Message) {
	n.env.Send(nodeIndex(m.GetTo()), m)
	if m.GetType() == pb.MsgSnap {
		// Raft sends nothing more until it gets a report, and the snapshot may be lost.
		n.env.After(3*tick, func() { n.raft.ReportSnapshot(m.GetTo(), raft.SnapshotFailure) })
	}
}

// String gives a node its text in diagrams.
func (n *node) String() string {
	role := strings.TrimPrefix(n.status.RaftState.String(), "State")
	return fmt.Sprintf("%s in term %d, voters %x", role, n.status.GetTerm(), n.members.GetVoters())
}
