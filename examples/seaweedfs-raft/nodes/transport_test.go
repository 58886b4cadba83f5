package nodes

import (
	"bytes"
	"io"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/seaweedfs/raft"
)

func (n *node) serve(_ int, request any) (any, error) {
	switch r := request.(type) {
	case *raft.RequestVoteRequest:
		return wired(n.server.RequestVote(r)), nil
	case *raft.AppendEntriesRequest:
		response := n.server.AppendEntries(r)
		n.founded = n.founded || !n.server.IsLogEmpty()
		return wired(response), nil
	case *raft.SnapshotRequest:
		return wired(n.server.RequestSnapshot(r)), nil
	default:
		return wired(n.server.SnapshotRecoveryRequest(r.(*raft.SnapshotRecoveryRequest))), nil
	}
}

// A message is a pointer to a request or a response.
type message[T any] interface {
	*T
	Encode(io.Writer) (int, error)
	Decode(io.Reader) (int, error)
}

// wired returns what the wire keeps of a message, which loses its pointers into the server.
func wired[T any, M message[T]](m M) M {
	if m == nil {
		return nil
	}
	var wire bytes.Buffer
	_, err := m.Encode(&wire)
	must(err)
	decoded := M(new(T))
	_, err = decoded.Decode(&wire)
	must(err)
	return decoded
}

// call returns nil after a timeout, as the library expects.
func call[R, T any, M message[T]](n *node, to *raft.Peer, request M) *R {
	response, _ := nodes.Call[*R](n.env, nodes.ID(to.Name), wired(request), n.patience)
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

func must(err error) {
	if err != nil {
		panic(err)
	}
}
