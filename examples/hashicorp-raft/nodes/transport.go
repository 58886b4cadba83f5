package raftnode

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"reflect"
	"time"

	"github.com/hashicorp/raft"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// server returns raft's names for a node: a, b, c and so on.
func server(id int) raft.Server {
	name := string(rune('a' + id))
	return raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)}
}

func number(id raft.ServerID) int { return int(id[0] - 'a') }

// A message is a request or its response.
type message struct {
	call       uint64 // random, so that no response matches a call after a restart
	isResponse bool
	body       any
	snapshot   []byte
	err        string
}

// A transport is a raft.Transport. It needs no lock, because ijongo runs one goroutine at a time.
type transport struct {
	env       *nodes.Env[message]
	requests  chan raft.RPC
	calls     map[uint64]chan message
	settings  settings
	installs  map[install]int // how often each has succeeded
	heartbeat func(raft.RPC)
}

type install struct {
	to          raft.ServerID
	term, index uint64
}

func newTransport(env *nodes.Env[message], s settings) *transport {
	return &transport{env: env, requests: make(chan raft.RPC), calls: map[uint64]chan message{}, settings: s, installs: map[install]int{}}
}

// Receive has a goroutine for each message, so it may wait for raft.
func (t *transport) Receive(from int, m message) {
	if m.isResponse {
		if caller, ok := t.calls[m.call]; ok {
			caller <- m
		}
		return
	}
	done := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: m.body, Reader: bytes.NewReader(m.snapshot), RespChan: done}
	if t.settings.fastPath && m.isHeartbeat() {
		t.heartbeat(rpc)
	} else {
		t.requests <- rpc
	}
	result := <-done
	response := message{call: m.call, isResponse: true, body: result.Response}
	if result.Error != nil {
		response.err = result.Error.Error()
	}
	t.env.Send(from, response)
}

// call sends a request, and waits for its response.
func call[R any](t *transport, to raft.ServerID, request message, response *R) error {
	request.call = rand.Uint64()
	done := make(chan message, 1)
	t.calls[request.call] = done
	defer delete(t.calls, request.call)
	t.env.Send(number(to), request)
	select {
	case m := <-done:
		if m.err != "" {
			return errors.New(m.err)
		}
		*response = *m.body.(*R)
		return nil
	case <-time.After(t.settings.callTimeout):
		return os.ErrDeadlineExceeded
	}
}

func (t *transport) AppendEntries(to raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return call(t, to, message{body: req}, resp)
}

func (t *transport) RequestVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	return call(t, to, message{body: req}, resp)
}

func (t *transport) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	return call(t, to, message{body: req}, resp)
}

func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	return call(t, to, message{body: req}, resp)
}

func (t *transport) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	snapshot, err := io.ReadAll(data)
	if err == nil {
		err = call(t, to, message{body: req, snapshot: snapshot}, resp)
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

func (m message) isHeartbeat() bool {
	req, ok := m.body.(*raft.AppendEntriesRequest)
	return ok && req.PrevLogEntry == 0 && len(req.Entries) == 0 && req.LeaderCommitIndex == 0
}

// String shortens the message for diagrams. An entry is written as index/term.
func (m message) String() string {
	switch b := m.body.(type) {
	case *raft.AppendEntriesRequest:
		if m.isHeartbeat() {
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
	return reflect.TypeOf(m.body).Elem().Name()
}
