package etcdraft

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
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

	writes, applies, acks queue // an ack tells raft what has been written or applied
}

// A queue has the work that a server would leave to another goroutine.
type queue []func()

func (q *queue) add(job func()) { *q = append(*q, job) }

// runNext reports whether it has done a job of a queue. The search can stall the queue by its name.
func (n *node) runNext(q *queue, name string) bool {
	if len(*q) == 0 || n.env.Stalled(name) {
		return false
	}
	job := (*q)[0]
	*q = (*q)[1:]
	job()
	return true
}

// raftID returns 0xa for node 0. Raft prints IDs in hexadecimal, so it calls the nodes a, b, c, as scenarios do.
func raftID(node int) uint64 { return 0xa + uint64(node) }

// start starts a node from its disk, also after a crash.
func (c *cluster) start(env *nodes.Env[*pb.Message]) *node {
	n := &node{cluster: c, MemoryStorage: raft.NewMemoryStorage(), id: raftID(env.ID), env: env}
	c.nodes[env.ID] = n
	n.wal = nodes.Open[record](env, "wal")
	if slices.Contains(c.voters, n.id) {
		check(n.ApplySnapshot(snapshot(1, 1, &pb.ConfState{Voters: c.voters})))
		check(n.SetHardState(&pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))}))
	}
	for _, r := range n.wal.Records() {
		n.load(r)
	}
	n.wal.Sync() // raft relies on all that it loads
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
	isOutdated := 0 < m.GetTerm() && m.GetTerm() < n.status.GetTerm()
	if isOutdated || m.GetType() == pb.MsgPreVote {
		//ijon:always changesNothing = n.raft.BasicStatus().SoftState == n.status.SoftState ; pure
	}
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
		if !n.runNext(&n.acks, "acks") && !n.runNext(&n.writes, "writes") && !n.runNext(&n.applies, "applies") {
			return
		}
	}
}

// handle follows raft's documentation: write, send, apply, advance. With asynchronous storage, all is in messages.
func (n *node) handle(rd raft.Ready) {
	if !raft.IsEmptySnap(rd.Snapshot) {
		n.restore(rd.Snapshot) //ijon:cover installsSnapshot ; goal recovery
	}
	for _, read := range rd.ReadStates {
		request := binary.BigEndian.Uint64(read.RequestCtx) //ijon:agree reader = n.id ; by request
		n.env.Answer(request, read.Index)
	}
	if n.config.AsyncStorageWrites {
		n.route(rd.Messages)
		return
	}
	n.save(record{Snapshot: rd.Snapshot, Entries: rd.Entries, State: rd.HardState}, rd.MustSync || rd.Snapshot != nil)
	n.route(rd.Messages)
	n.apply(rd.CommittedEntries)
	n.acks.add(func() { n.raft.Advance(rd) })
}

// route passes each message to a queue or to the network.
func (n *node) route(messages []*pb.Message) {
	for _, m := range messages {
		switch {
		case m.GetTo() == raft.LocalAppendThread:
			n.writes.add(func() {
				state := &pb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}
				n.save(record{Snapshot: m.Snapshot, Entries: m.Entries, State: state}, len(m.Responses) > 0)
				n.route(m.Responses)
			})
		case m.GetTo() == raft.LocalApplyThread:
			n.applies.add(func() {
				n.apply(m.Entries)
				n.route(m.Responses)
			})
		case m.GetTo() == n.id:
			n.acks.add(func() { _ = n.raft.Step(m) })
		case m.GetType() == pb.MsgVote && n.careful && n.config.AsyncStorageWrites:
			// A node that asks for votes before its term is on disk can be elected twice in that term.
			defer n.writes.add(func() { n.send(m) }) // after the write of this Ready
		default:
			n.send(m)
		}
	}
}

func (n *node) send(m *pb.Message) {
	n.env.Send(int(m.GetTo()-raftID(0)), m)
	if m.GetType() == pb.MsgSnap { // raft waits for a report, in case the snapshot is lost
		n.env.After(3*tick, func() { n.raft.ReportSnapshot(m.GetTo(), raft.SnapshotFailure) })
	}
}

// String and describe give diagrams their words.
func (n *node) String() string {
	role := strings.TrimPrefix(n.status.RaftState.String(), "State")
	return fmt.Sprintf("%s in term %d, voters %x", role, n.status.GetTerm(), n.members.GetVoters())
}

func describe(m *pb.Message) string {
	return fmt.Sprintf("%v term=%d index=%d commit=%d", m.GetType(), m.GetTerm(), m.GetIndex(), m.GetCommit())
}

// A record is one atomic write to the log on disk.
type record struct {
	Snapshot  *pb.Snapshot
	Entries   []*pb.Entry
	State     *pb.HardState
	Compacted *pb.SnapshotMetadata
}

func (n *node) save(r record, sync bool) {
	if r.Snapshot != nil || len(r.Entries) > 0 || !raft.IsEmptyHardState(r.State) || r.Compacted != nil {
		n.wal.Append(r)
		n.load(r)
		n.checkLog(r.Entries)
	}
	if sync {
		n.wal.Sync()
	}
}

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

func (n *node) stored() *pb.HardState {
	state, _, err := n.InitialState()
	check(err)
	return state
}

// Snapshot gives a peer the current state, as etcd does. The snapshot on disk may not have the peer as a member.
func (n *node) Snapshot() (*pb.Snapshot, error) {
	return snapshot(n.applied, must(n.Term(n.applied)), n.members), nil
}

func snapshot(index, term uint64, members *pb.ConfState) *pb.Snapshot {
	return &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &index, Term: &term, ConfState: members}}
}

func (n *node) restore(s *pb.Snapshot) {
	n.members = s.Metadata.ConfState
	n.applied = s.Metadata.GetIndex()
	n.restored = n.applied
	n.env.Restored(n.applied)
}

func (n *node) apply(entries []*pb.Entry) {
	for _, e := range entries {
		if e.GetIndex() <= n.restored { // a snapshot has overtaken the entry
			continue
		}
		//ijon:always appliesInOrder = e.GetIndex() == n.applied+1
		//ijon:always appliesFromDisk = e.GetTerm() == n.termAt(e.GetIndex()) ; pure
		n.applied = e.GetIndex()
		n.env.Decide(n.applied, e)
		switch {
		case e.GetType() == pb.EntryConfChange:
			n.reconfigure(e.Data, &pb.ConfChange{})
		case e.GetType() == pb.EntryConfChangeV2:
			n.reconfigure(e.Data, &pb.ConfChangeV2{})
		case len(e.Data) > 0:
			n.env.Answer(binary.BigEndian.Uint64(e.Data), n.applied)
		}
	}
}

func (n *node) reconfigure(data []byte, change pb.ConfChangeI) {
	check(proto.Unmarshal(data, change.(proto.Message)))
	c, isSimple := change.AsV1()
	if isSimple && slices.Equal(n.members.Voters, []uint64{c.GetNodeId()}) {
		return // the application must keep the last voter
	}
	n.members = n.raft.ApplyConfChange(change) //ijon:cover reconfigures ; goal membership
	//ijon:agree members = raft.DescribeConfState(n.members) ; by n.applied ; pure
	n.checkStatus() // the change may have committed entries
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
