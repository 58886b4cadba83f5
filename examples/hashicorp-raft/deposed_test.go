package kv_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// A fastPath hands heartbeats to raft beside its main loop, as the transport for TCP does.
type fastPath struct {
	raft.Transport
	heartbeat func(raft.RPC)
}

func (f *fastPath) SetHeartbeatHandler(h func(raft.RPC)) { f.heartbeat = h }

// TestDeposedLeaderWrites shows in plain Go what FuzzServers finds if it is aimed at dispatchLogs. A
// heartbeat of a newer leader deposes one whose main loop waits. That one then makes an entry of the
// term of the other, which has its own at that index. If this fails, raft was fixed.
func TestDeposedLeaderWrites(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, inMemory := raft.NewInmemTransport("a")
		transport, log := &fastPath{Transport: inMemory}, raft.NewInmemStore()
		r := leadAlone(t, log, transport)
		synctest.Wait()

		const termOfB = 7
		from := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("b"), Addr: []byte("b")}
		transport.heartbeat(raft.RPC{Command: &raft.AppendEntriesRequest{RPCHeader: from, Term: termOfB}, RespChan: make(chan raft.RPCResponse, 1)})
		r.Apply([]byte("of a"), time.Second)
		synctest.Wait()

		var last raft.Log
		if err := log.GetLog(r.LastIndex(), &last); err != nil || last.Term != termOfB || string(last.Data) != "of a" {
			t.Errorf("the last entry is %q of term %d: %v", last.Data, last.Term, err)
		}
	})
}
