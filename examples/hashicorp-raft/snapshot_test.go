package kv_test

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// TestSnapshotBringsNothing shows in plain Go what FuzzServers finds. A follower has entries that a
// new leader does not have. It gets a snapshot that ends among them, keeps them, and compares what
// follows with them: it refuses it, and the leader sends the snapshot again. If this fails, raft
// was fixed.
func TestSnapshotBringsNothing(t *testing.T) {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = "follower", io.Discard
	config.HeartbeatTimeout, config.ElectionTimeout = time.Hour, time.Hour
	log, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	address, transport := raft.NewInmemTransport("follower")
	_, leader := raft.NewInmemTransport("leader")
	leader.Connect(address, transport)
	servers := raft.Configuration{Servers: []raft.Server{{ID: "follower", Address: "follower"}, {ID: "leader", Address: "leader"}}}
	if err := raft.BootstrapCluster(config, log, log, snapshots, transport, servers); err != nil {
		t.Fatal(err)
	}
	r, err := raft.NewRaft(config, empty{}, log, log, snapshots, transport)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Shutdown()

	header := raft.RPCHeader{ProtocolVersion: 3, ID: []byte("leader"), Addr: []byte("leader")}
	// send sends entries of a term that follow an entry, and reports whether they are taken.
	send := func(term, after, afterTerm, last uint64) bool {
		request := raft.AppendEntriesRequest{RPCHeader: header, Term: term, PrevLogEntry: after, PrevLogTerm: afterTerm}
		for i := after + 1; i <= last; i++ {
			request.Entries = append(request.Entries, &raft.Log{Index: i, Term: term})
		}
		var answer raft.AppendEntriesResponse
		if err := leader.AppendEntries("follower", address, &request, &answer); err != nil {
			t.Fatal(err)
		}
		return answer.Success
	}
	if !send(1, 1, 1, 20) {
		t.Fatal("the entries of term 1 are refused")
	}
	for range 5 {
		request := raft.InstallSnapshotRequest{
			RPCHeader: header, SnapshotVersion: 1, Term: 2, LastLogIndex: 10, LastLogTerm: 2, Configuration: raft.EncodeConfiguration(servers), ConfigurationIndex: 1,
		}
		var answer raft.InstallSnapshotResponse
		if err := leader.InstallSnapshot("follower", address, &request, &answer, strings.NewReader("")); err != nil || !answer.Success {
			t.Fatalf("the snapshot is refused: %v", err)
		}
		if send(2, 10, 2, 11) {
			t.Error("what follows the snapshot is taken after all")
		}
	}
}

// empty is a state without data.
type empty struct{}

func (empty) Apply(*raft.Log) any                 { return nil }
func (empty) Restore(data io.ReadCloser) error    { return data.Close() }
func (empty) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }
