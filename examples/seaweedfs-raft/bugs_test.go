//go:build linux

package seaweedfsraft

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/seaweedfs/raft"
	"github.com/seaweedfs/raft/protobuf"
	"golang.org/x/sys/unix"
)

// These tests show the scenarios in found without ijongo. Each fails once its bug is fixed.

func TestTornEntry(t *testing.T) {
	for _, torn := range []bool{false, true} {
		dir := t.TempDir()
		s := start(t, "a", dir, nil)
		replicate(t, s, 1)
		s.Stop()
		if torn { // what a kill between the two writes of LogEntry.Encode leaves
			log, err := os.ReadFile(s.LogPath())
			must(t, err)
			must(t, os.WriteFile(s.LogPath(), fmt.Appendf(log, "%8x\n", 14), 0o600))
		}
		s = start(t, "a", dir, nil)
		replicate(t, s, 1, 1, 1)
		s.Stop()
		if n := len(start(t, "a", dir, nil).LogEntries()); (n < 4) != torn {
			t.Errorf("torn %v: %d of 4 acknowledged entries are left", torn, n)
		}
	}
}

func TestUnsyncedCommit(t *testing.T) {
	for _, alone := range []bool{false, true} {
		s := start(t, "a", t.TempDir(), start(t, "b", t.TempDir(), nil))
		if !alone {
			must(t, s.AddPeer("b", ""))
		}
		_, err := s.Do(&raft.DefaultJoinCommand{Name: "a"})
		must(t, err)
		for s.CommitIndex() < 2 { // a new leader commits an entry of its own
			time.Sleep(time.Millisecond)
		}
		_, err = s.Do(raft.NOPCommand{})
		must(t, err)
		if unsynced := dirty(t, s.LogPath()); unsynced != alone {
			probe := s.LogPath() + ".probe"
			must(t, os.WriteFile(probe, []byte("x"), 0o600))
			if !dirty(t, probe) {
				t.Skip("the file system reports no dirty pages")
			}
			t.Errorf("alone %v: unsynced %v", alone, unsynced)
		}
	}
}

func TestRefusedVotes(t *testing.T) {
	for _, longer := range []bool{false, true} {
		a, c := start(t, "a", t.TempDir(), nil), start(t, "c", t.TempDir(), nil)
		replicate(t, a, 1, 1)
		replicate(t, c, 1, 2)
		if longer {
			replicate(t, a, 1)
		}
		votes := func(voter, candidate raft.Server) bool {
			index, term := last(candidate)
			return voter.RequestVote(&raft.RequestVoteRequest{
				Term: 3, CandidateName: candidate.Name(), LastLogIndex: index, LastLogTerm: term,
			}).VoteGranted
		}
		if stuck := !votes(a, c) && !votes(c, a); stuck != longer {
			t.Errorf("longer %v: stuck %v", longer, stuck)
		}
	}
}

// A link carries entries to one follower.
type link struct {
	raft.Transporter
	to raft.Server
}

func (l link) SendAppendEntriesRequest(_ raft.Server, _ *raft.Peer, r *raft.AppendEntriesRequest) *raft.AppendEntriesResponse {
	return l.to.AppendEntries(r)
}

// start returns a running server that begins no election.
func start(t *testing.T, name, dir string, follower raft.Server) raft.Server {
	t.Helper()
	s, err := raft.NewServer(name, dir, link{to: follower}, nil, nil, "")
	must(t, err)
	s.SetElectionTimeout(time.Hour)
	must(t, s.Start())
	t.Cleanup(s.Stop)
	return s
}

// replicate sends s an entry of each term, as a leader does.
func replicate(t *testing.T, s raft.Server, terms ...uint64) {
	t.Helper()
	for _, term := range terms {
		index, previous := last(s)
		if !s.AppendEntries(&raft.AppendEntriesRequest{
			Term: term, LeaderName: "b", PrevLogIndex: index, PrevLogTerm: previous,
			Entries: []*protobuf.LogEntry{{Index: index + 1, Term: term, CommandName: raft.NOPCommand{}.CommandName()}},
		}).Success() {
			t.Fatalf("%s rejects entry %d", s.Name(), index+1)
		}
	}
}

func last(s raft.Server) (index, term uint64) {
	for _, e := range s.LogEntries() {
		index, term = e.Index(), e.Term()
	}
	return index, term
}

// dirty reports whether a file has pages that are only in memory.
func dirty(t *testing.T, name string) bool {
	t.Helper()
	f, err := os.Open(name)
	must(t, err)
	defer f.Close()
	var stat unix.Cachestat_t
	if err := unix.Cachestat(uint(f.Fd()), &unix.CachestatRange{}, &stat, 0); err != nil {
		t.Skipf("cachestat needs Linux 6.5: %v", err)
	}
	return stat.Dirty > 0
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
