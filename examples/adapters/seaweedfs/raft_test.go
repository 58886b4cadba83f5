// Package seaweedfs tests github.com/seaweedfs/raft, which keeps real files and makes blocking calls.
//
// A search finds these failures:
//
//   - A term has two leaders.
//   - The cluster stalls.
//   - Overlapping snapshots panic.
//   - A read beyond the end of the log panics.
package seaweedfs

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/seaweedfs/raft"
)

func FuzzRaft(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Goroutines = true
		c.Timeout = 3 * time.Second
		c.Recovery = 2 * time.Minute
		c.Tolerated = 1
		c.Faults &^= nodes.Duplication // calls travel over gRPC
		if !c.ChooseBool("crashes") {
			c.Faults &^= nodes.Crash
		}
		patience := time.Duration(c.ChooseInt("patience", 5, 1)) * time.Second
		c.Start = func(env *nodes.Env[any]) *node { return start(env, patience) }

		c.Op("write", (*node).write)
		if c.ChooseBool("snapshots") {
			c.Op("snapshot", func(n *node, _ nodes.Request) { n.server.TakeSnapshot() })
		}
		if c.ChooseBool("flushes") {
			c.Op("flush", func(n *node, _ nodes.Request) { n.server.FlushCommitIndex() })
		}

		c.Progress("write")
		c.Answers("write")
		c.Durable()
	})
}

// A node is a server, its raft.StateMachine and its raft.Transporter.
type node struct {
	nodes.NoMessages
	env      *nodes.Env[any]
	server   raft.Server
	patience time.Duration // of a call
	applied  uint64        // the index of the latest entry
}

func start(env *nodes.Env[any], patience time.Duration) *node {
	n := &node{env: env, patience: patience}
	dir := env.Dir()
	n.check(os.MkdirAll(dir+"/snapshot", 0o700))
	s, err := raft.NewServer(env.Name(), dir, n, n, n, "")
	n.check(err)
	n.server = s
	s.SetElectionTimeout(3 * time.Second)
	s.SetHeartbeatInterval(time.Second)
	s.AddEventListener(raft.CommitEventType, n.committed)
	n.check(s.LoadSnapshot())
	n.check(s.Init())
	for id := range env.Nodes {
		n.check(s.AddPeer(nodes.Name(id), ""))
	}
	n.check(s.Start())
	env.Serve(n.serve)
	if env.ID == 0 && s.IsLogEmpty() {
		go s.Do(&raft.DefaultJoinCommand{Name: "a"})
	}
	return n
}

func (n *node) check(err error) {
	if err != nil {
		t := n.env.T()
		t.Helper()
		t.Fatal(err)
	}
}

func (n *node) String() string { return fmt.Sprintf("%s, term %d", n.server.State(), n.server.Term()) }

func (n *node) write(r nodes.Request) {
	if index, err := n.server.Do(&put{r.ID}); err != nil {
		n.env.Reject(r.ID)
	} else {
		n.env.Answer(r.ID, index.(uint64))
	}
}

type put struct{ Value uint64 }

func init()                                    { raft.RegisterCommand(&put{}) }
func (*put) CommandName() string               { return "put" }
func (*put) Apply(c raft.Context) (any, error) { return c.Server().Context().(*node).applied, nil }

// committed is called for every entry, just before its Apply. Only this event tells the entry's index.
func (n *node) committed(event raft.Event) {
	e := event.Value().(*raft.LogEntry)
	n.env.MayStall("apply")
	n.env.Decide(e.Index(), fmt.Sprintf("%s%s of term %d", e.CommandName(), bytes.TrimSpace(e.Command()), e.Term()))
	n.applied = max(n.applied, e.Index()) // Save may run ahead of the snapshot's index
}

func (n *node) Save() ([]byte, error) {
	n.env.MayStall("save")
	return json.Marshal(n.applied)
}

func (n *node) Recovery(snapshot []byte) error {
	n.check(json.Unmarshal(snapshot, &n.applied))
	n.env.Restored(n.applied)
	return nil
}

func (n *node) serve(_ int, request any) (any, error) {
	switch r := request.(type) {
	case *raft.RequestVoteRequest:
		return wired(n, n.server.RequestVote(r)), nil
	case *raft.AppendEntriesRequest:
		return wired(n, n.server.AppendEntries(r)), nil
	case *raft.SnapshotRequest:
		return wired(n, n.server.RequestSnapshot(r)), nil
	default:
		return wired(n, n.server.SnapshotRecoveryRequest(r.(*raft.SnapshotRecoveryRequest))), nil
	}
}

// A message is a pointer to a request or a response.
type message[T any] interface {
	*T
	Encode(io.Writer) (int, error)
	Decode(io.Reader) (int, error)
}

// wired returns what the wire keeps of a message, which loses its pointers into the server.
func wired[T any, M message[T]](n *node, m M) M {
	if m == nil {
		return nil
	}
	var wire bytes.Buffer
	_, err := m.Encode(&wire)
	n.check(err)
	decoded := M(new(T))
	_, err = decoded.Decode(&wire)
	n.check(err)
	return decoded
}

// call returns nil after a timeout, as the library expects.
func call[R, T any, M message[T]](n *node, to *raft.Peer, request M) *R {
	response, _ := nodes.Call[*R](n.env, nodes.ID(to.Name), wired(n, request), n.patience)
	return response
}

func (n *node) SendVoteRequest(_ raft.Server, to *raft.Peer, r *raft.RequestVoteRequest) *raft.RequestVoteResponse {
	return call[raft.RequestVoteResponse](n, to, r)
}

func (n *node) SendAppendEntriesRequest(_ raft.Server, to *raft.Peer, r *raft.AppendEntriesRequest) *raft.AppendEntriesResponse {
	return call[raft.AppendEntriesResponse](n, to, r)
}

func (n *node) SendSnapshotRequest(_ raft.Server, to *raft.Peer, r *raft.SnapshotRequest) *raft.SnapshotResponse {
	return call[raft.SnapshotResponse](n, to, r)
}

func (n *node) SendSnapshotRecoveryRequest(_ raft.Server, to *raft.Peer, r *raft.SnapshotRecoveryRequest) *raft.SnapshotRecoveryResponse {
	return call[raft.SnapshotRecoveryResponse](n, to, r)
}
