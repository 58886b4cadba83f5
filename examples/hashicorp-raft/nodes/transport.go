package raftnode

import (
	"bytes"
	"fmt"
	"io"
	"reflect"

	"github.com/hashicorp/raft"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// server returns raft's names for a node: a, b, c and so on.
func server(id int) raft.Server {
	name := nodes.Name(id)
	return raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)}
}

// An installation is a request together with its snapshot.
type installation struct {
	Request  any // a *raft.InstallSnapshotRequest
	Snapshot []byte
}

// A transport is a raft.Transport. It needs no lock, because ijongo runs one goroutine at a time.
type transport struct {
	env       *nodes.Env[any]
	requests  chan raft.RPC
	settings  settings
	installs  map[install]int // how often each has succeeded
	heartbeat func(raft.RPC)
}

type install struct {
	to          raft.ServerID
	term, index uint64
}

func newTransport(env *nodes.Env[any], s settings) *transport {
	return &transport{env: env, requests: make(chan raft.RPC), settings: s, installs: map[install]int{}}
}

// serve has a goroutine for each call, so it may wait for raft.
func (t *transport) serve(_ int, request any) (any, error) {
	done := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: request, RespChan: done}
	if i, ok := request.(installation); ok {
		rpc.Command = i.Request
		rpc.Reader = bytes.NewReader(i.Snapshot)
	}
	if t.settings.fastPath && isHeartbeat(request) {
		t.heartbeat(rpc)
	} else {
		t.requests <- rpc
	}
	result := <-done
	return result.Response, result.Error
}

func call[R any](t *transport, to raft.ServerID, request any, response *R) error {
	got, err := nodes.Call[*R](t.env, nodes.ID(string(to)), request, t.settings.callTimeout)
	if err == nil {
		*response = *got
	}
	return err
}

func (t *transport) AppendEntries(to raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return call(t, to, req, resp)
}

func (t *transport) RequestVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	return call(t, to, req, resp)
}

func (t *transport) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	return call(t, to, req, resp)
}

func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	return call(t, to, req, resp)
}

func (t *transport) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	snapshot, err := io.ReadAll(data)
	if err == nil {
		err = call(t, to, installation{req, snapshot}, resp)
	}
	if resp.Success {
		this := install{to, req.Term, req.LastLogIndex}
		t.installs[this]++
		//ijon:always snapshotHelps = t.installs[this] < 20
	}
	return err
}

func (*transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) Consumer() <-chan raft.RPC                             { return t.requests }
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC))             { t.heartbeat = handle }
func (t *transport) LocalAddr() raft.ServerAddress                         { return server(t.env.ID).Address }
func (*transport) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (*transport) DecodePeer(b []byte) raft.ServerAddress                  { return raft.ServerAddress(b) }

func isHeartbeat(m any) bool {
	req, ok := m.(*raft.AppendEntriesRequest)
	return ok && req.PrevLogEntry == 0 && len(req.Entries) == 0 && req.LeaderCommitIndex == 0
}

// describe shortens a message for diagrams. An entry is written as index/term.
func describe(m any) string {
	switch b := m.(type) {
	case installation:
		return describe(b.Request)
	case *raft.AppendEntriesRequest:
		if isHeartbeat(m) {
			return fmt.Sprintf("Heartbeat term=%d", b.Term)
		}
		return fmt.Sprintf("Append term=%d after=%d/%d entries=%d commit=%d", b.Term, b.PrevLogEntry, b.PrevLogTerm, len(b.Entries), b.LeaderCommitIndex)
	case *raft.AppendEntriesResponse:
		return fmt.Sprintf("AppendResp term=%d %t", b.Term, b.Success)
	case *raft.RequestVoteRequest:
		return fmt.Sprintf("Vote term=%d last=%d/%d", b.Term, b.LastLogIndex, b.LastLogTerm)
	case *raft.RequestVoteResponse:
		return fmt.Sprintf("VoteResp term=%d %t", b.Term, b.Granted)
	case *raft.RequestPreVoteResponse:
		return fmt.Sprintf("PreVoteResp term=%d %t", b.Term, b.Granted)
	case *raft.InstallSnapshotRequest:
		return fmt.Sprintf("Snapshot term=%d last=%d/%d", b.Term, b.LastLogIndex, b.LastLogTerm)
	}
	return reflect.TypeOf(m).Elem().Name()
}
