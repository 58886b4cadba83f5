package kv_test

import (
	"errors"
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// TestTransferNeverEnds shows in plain Go what FuzzServers finds with snapshots=off. A leader is
// told twice to let b lead, which does not answer. Then it loses the lead, and gets it back, and
// takes no writes any more: it believes that it is still handing over. If this fails, raft was fixed.
func TestTransferNeverEnds(t *testing.T) {
	const timeout = 300 * time.Millisecond // a busy machine should not change who leads
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = "a", io.Discard
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	log, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	_, a := raft.NewInmemTransportWithTimeout("a", time.Minute)
	servers := raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "a"}}}
	late := make(chan bool) // when b answers
	for _, name := range []string{"b", "c"} {
		address, transport := raft.NewInmemTransport(raft.ServerAddress(name))
		a.Connect(address, transport)
		servers.Servers = append(servers.Servers, raft.Server{ID: raft.ServerID(name), Address: address})
		go follow(transport, name == "b", late)
	}
	if err := raft.BootstrapCluster(config, log, log, snapshots, a, servers); err != nil {
		t.Fatal(err)
	}
	r, err := raft.NewRaft(config, &raft.MockFSM{}, log, log, snapshots, a)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Shutdown()
	write := func() (err error) {
		for end := time.Now().Add(3 * time.Second); time.Now().Before(end); time.Sleep(time.Millisecond) {
			if err = r.Apply(nil, time.Second).Error(); err == nil {
				return nil
			}
		}
		return err
	}
	if err := write(); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		err := raft.ErrLeadershipTransferInProgress
		for err == raft.ErrLeadershipTransferInProgress { // the one before is not quite over
			err = r.LeadershipTransferToServer("b", "b").Error()
		}
		if err == nil {
			t.Fatal("b leads")
		}
	}
	close(late)
	for r.State() == raft.Leader {
		time.Sleep(time.Millisecond)
	}
	if err := write(); !errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		t.Errorf("the transfer has ended after all: %v", err)
	}
}

// follow answers for a follower that agrees to everything. One that is slow answers late when it is
// first sent what it lacks, and has then seen a higher term.
func follow(transport *raft.InmemTransport, slow bool, late chan bool) {
	for rpc := range transport.Consumer() {
		switch q := rpc.Command.(type) {
		case *raft.RequestPreVoteRequest:
			rpc.Respond(&raft.RequestPreVoteResponse{Term: q.Term, Granted: true}, nil)
		case *raft.RequestVoteRequest:
			rpc.Respond(&raft.RequestVoteResponse{Term: q.Term, Granted: true}, nil)
		case *raft.AppendEntriesRequest:
			answer := &raft.AppendEntriesResponse{Term: q.Term, Success: true}
			if slow && q.PrevLogEntry > 0 { // no heartbeat
				slow = false
				go func() {
					<-late
					answer.Term++
					rpc.Respond(answer, nil)
				}()
				continue
			}
			rpc.Respond(answer, nil)
		}
	}
}
