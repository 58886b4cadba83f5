package kv_test

import (
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// TestVoterIsNotAsked shows in plain Go what FuzzServers finds with snapshots=off. The
// only voter adds another one that does not exist. The new configuration has two voters, so it
// should not be committed by one of them. If this fails, raft was fixed.
func TestVoterIsNotAsked(t *testing.T) {
	_, transport := raft.NewInmemTransport("a")
	r := leadAlone(t, raft.NewInmemStore(), transport)
	if err := r.AddVoter("b", "nowhere", 0, 0).Error(); err != nil {
		t.Errorf("b was added after all: %v", err)
	}
	if err := r.Barrier(0).Error(); err == nil {
		t.Error("the next entry is committed without b too")
	}
}

// leadAlone starts server a as the only voter, and waits until it leads.
func leadAlone(t *testing.T, log *raft.InmemStore, transport raft.Transport) *raft.Raft {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = "a", io.Discard
	snapshots := raft.NewInmemSnapshotStore()
	alone := raft.Configuration{Servers: []raft.Server{{ID: "a", Address: transport.LocalAddr()}}}
	if err := raft.BootstrapCluster(config, log, log, snapshots, transport, alone); err != nil {
		t.Fatal(err)
	}
	r, err := raft.NewRaft(config, &raft.MockFSM{}, log, log, snapshots, transport)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Shutdown() })
	for r.State() != raft.Leader {
		time.Sleep(time.Millisecond)
	}
	return r
}
