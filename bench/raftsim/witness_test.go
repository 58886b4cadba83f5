package etcdraft

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/sim"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A script is a schedule written by hand.
type script []byte

// scripted starts a script: three nodes of which the given number vote,
// no limits on sizes, and the given flags.
func scripted(voters byte, flags byte) script {
	number := [...]byte{1: 4, 2: 1, 3: 0}[voters] // see settings.draw
	return format.Header(1, 0, number, 0, flags, 15, 3, 0, 0)
}

// do appends an event, by the name of its kind.
func (s script) do(name string, a, b, c byte) script {
	for i, k := range kinds {
		if k.name == name {
			return format.Append(s, sim.Event{Kind: i, A: a, B: b, C: c})
		}
	}
	panic("no kind " + name)
}

// Arguments of scripts.
const (
	node1, node2, node3 = 0, 1, 2
	everywhere          = 2       // flush: all links
	remove              = 0       // conf-change: remove a voter, which C>>4 picks
	timeouts            = 7       // tick: more than any election timeout
	loseCommit          = 4       // crash: before the Ready, what was not synced is lost
	oneReady            = 13      // handle one Ready only
	flush               = "flush" //
	campaign            = "campaign"
)

// rounds lets messages go there and back.
func (s script) rounds(n int) script {
	for range n {
		s = s.do(flush, 0, everywhere, 0)
	}
	return s
}

// removedLeaderReads: two voters, of which the leader, node 1, is removed.
// Node 2 then decides alone and elects itself. Node 1 still leads in its older
// term, sees one voter in its configuration, takes itself for that one, and
// answers a read without asking anybody.
func removedLeaderReads(flags byte) script {
	return scripted(2, flags).
		do(campaign, node1, 0, 0).rounds(6).
		do("conf-change", node1, remove, 0).rounds(3).
		do("tick", node2, timeouts, 0).
		do("read", node1, 0, 0)
}

func TestStaleReadByRemovedLeader(t *testing.T) {
	for _, flags := range []byte{0, flagPreVote, flagCheckQuorum, flagPreVote | flagCheckQuorum} {
		p := sim.NewPlayer(&format, newCluster())
		if v := p.Play(removedLeaderReads(flags)); v == nil || v.Oracle != staleReadRemoved {
			t.Errorf("flags %d: got %v, want %s", flags, v, staleReadRemoved)
		}
		if v := p.Play(removedLeaderReads(flags | flagStepDown)); v != nil {
			t.Errorf("flags %d with StepDownOnRemoval: %v", flags, v)
		}
	}
}

// loneVoterReads: one voter commits an entry, loses the unsynced commit index
// in a crash, wins its election, and is asked before the first entry of its
// term is committed. etcd-io/raft pull request 105.
func loneVoterReads() script {
	return scripted(1, 0).
		do(campaign, node1, 0, 0).
		do("propose", node1, 0, 0).
		do("crash", node1, loseCommit, 0).
		do("restart", node1, 0, 0).
		do(campaign, node1, 0, oneReady).
		do("read", node1, 0, 0)
}

// newLoneVoterReads is the same without a crash: the leader of two removes
// itself and commits one entry more on the word of the other, who learns of
// the removal but not of the entry, elects itself, and is asked too early.
func newLoneVoterReads() script {
	const to2, to1 = 1, 3 // links
	return scripted(2, 0).
		do(campaign, node1, 0, 0).rounds(6).
		do("conf-change", node1, remove, 0).
		do("propose", node1, 0, 0).
		do("deliver", to2, 0, 0). // the change
		do("deliver", to1, 0, 0). // is committed, and node 1 out
		do("deliver", to2, 0, 0). // the entry
		do("deliver", to1, 0, 0). // is committed
		do("deliver", to2, 0, 0). // node 2 learns of the change
		do("drop", to2, 3, 0).    // and no more
		do(campaign, node2, 0, oneReady).
		do("read", node2, 0, 0)
}

func TestStaleReadByLoneVoterIsKnown(t *testing.T) {
	defer func(old string) { tolerance = old }(tolerance)
	for name, s := range map[string]script{"crash": loneVoterReads(), "removal": newLoneVoterReads()} {
		c := newCluster()
		p := sim.NewPlayer(&format, c)
		tolerance = ""
		if v := p.Play(s); v != nil || c.known != 1 {
			t.Errorf("%s: got %v and %d known violations, want none and 1", name, v, c.known)
		}
		tolerance = failAll
		if v := p.Play(s); v == nil || v.Oracle != staleReadLone {
			t.Errorf("%s, with RAFT_KNOWN=fail: got %v, want %s", name, v, staleReadLone)
		}
	}
}

// lonely returns a RawNode with a disk of its own, outside any cluster.
func lonely(t *testing.T, conf membership, hs *pb.HardState, change func(*raft.Config)) *raft.RawNode {
	t.Helper()
	var s settings
	s.draw(make([]byte, configBytes))
	disk := raft.NewMemoryStorage()
	must(disk.ApplySnapshot(applied{index: 1, conf: conf}.pack(1)))
	must(disk.SetHardState(hs))
	c := s.raft
	c.ID, c.Storage, c.Applied = 1, disk, 1
	if change != nil {
		change(&c)
	}
	raw, err := raft.NewRawNode(&c)
	must(err)
	return raw
}

// ready handles every Ready of a lonely node and returns what they held.
func ready(raw *raft.RawNode, disk *raft.MemoryStorage) (msgs []*pb.Message, reads []raft.ReadState) {
	for raw.HasReady() {
		rd := raw.Ready()
		must(disk.Append(rd.Entries))
		msgs, reads = append(msgs, rd.Messages...), append(reads, rd.ReadStates...)
		raw.Advance(rd)
	}
	return msgs, reads
}

// TestJointAloneNeverAnswers: a leader that is the only node of a joint
// configuration is no singleton to raft, so a read waits for a heartbeat
// response, which nobody is there to send. The quiet phase therefore leaves
// an explicit joint configuration, as the application has to anyway.
func TestJointAloneNeverAnswers(t *testing.T) {
	for _, conf := range []membership{{voters: 1}, {voters: 1, outgoing: 1}} {
		var disk *raft.MemoryStorage
		raw := lonely(t, conf, &pb.HardState{Term: new(uint64(1)), Commit: new(uint64(1))},
			func(c *raft.Config) { disk = c.Storage.(*raft.MemoryStorage) })
		must(raw.Campaign())
		ready(raw, disk)
		raw.ReadIndex([]byte("01234567"))
		answered := 0
		for range 100 {
			_, reads := ready(raw, disk)
			answered += len(reads)
			raw.Tick()
		}
		if want := map[bool]int{false: 1, true: 0}[conf.joint()]; answered != want {
			t.Errorf("joint %v: %d reads answered, want %d", conf.joint(), answered, want)
		}
	}
}

// TestDeafLeader: without CheckQuorum and PreVote, who is in a newer term
// does not answer a leader of an older one. If it does not campaign either,
// being no voter in its own configuration, the leader never learns.
func TestDeafLeader(t *testing.T) {
	for _, checkQuorum := range []bool{false, true} {
		var disk *raft.MemoryStorage
		raw := lonely(t, membership{voters: 2}, &pb.HardState{Term: new(uint64(5)), Commit: new(uint64(1))},
			func(c *raft.Config) {
				disk = c.Storage.(*raft.MemoryStorage)
				c.CheckQuorum = checkQuorum
			})
		must(raw.Step(&pb.Message{
			Type: pb.MsgApp.Enum(), From: new(uint64(2)), To: new(uint64(1)), Term: new(uint64(2)),
			Index: new(uint64(1)), LogTerm: new(uint64(1)), Commit: new(uint64(1)),
		}))
		msgs, _ := ready(raw, disk)
		if want := map[bool]int{false: 0, true: 1}[checkQuorum]; len(msgs) != want {
			t.Errorf("CheckQuorum %v: %d answers to a leader of an older term, want %d", checkQuorum, len(msgs), want)
		}
	}
}

// tornWrite: five voters; node 1 leads and removes node 3, then node 2. Node 4
// writes the entry of the second change and crashes before it has written the
// hard state of the same Ready, which says that the first is committed. It now
// has two changes in its log and knows of neither being committed, so it may
// campaign with the quorum of all five. It wins, commits both with nodes 2 and
// 3, and goes on with node 5 as two of three; nodes 1 to 3 elect node 2 as
// three of five, without what node 4 committed.
//
// Raft assumes that a node with the entry of a change knows that the change before it is
// committed: MsgApp has both. It asks for no atomic write of
// entries and hard state, and etcd's log has the entries first. Related:
// etcd-io/etcd issue 7625, etcd-io/raft pull request 300.
func tornWrite() script {
	const both, torn, all = 4, 1 | 8, 3
	link := func(from, to byte) byte { return (from-1)*5 + to - 1 }
	s := script(format.Header(1, 1, 0, 0, 0, 15, 3, 0, 0)).
		do(campaign, 0, 0, 0).rounds(6).
		do("partition", 0, both, 1<<0|1<<3|1<<4).
		do("conf-change", 0, remove, 2<<4).rounds(2).
		do("drop", link(1, 4), all, 0). // node 4 is not told that it is committed
		do("drop", link(1, 5), all, 0).
		do("conf-change", 0, remove, 1<<4).
		do("deliver", link(1, 4), 0, 15). // but for here, in the same Ready
		do("crash", 3, torn, 0)
	return s.
		do("partition", 0, both, 1<<1|1<<2|1<<3).
		do(campaign, 3, 0, 0).rounds(6).
		do("drop", link(4, 2), all, 0). // that both are committed
		do("drop", link(4, 3), all, 0).
		do("partition", 0, both, 1<<3|1<<4).
		do("propose", 3, 0, 0).
		do("tick", 3, 0, 0).rounds(6). // a heartbeat finds node 5
		do(campaign, 1, 0, 0).rounds(2)
}

func TestTornWriteBreaksMembership(t *testing.T) {
	c := newCluster()
	for _, c.force = range []func(*settings){nil, stepDown} {
		c.tears = true
		if v := sim.NewPlayer(&format, c).Play(tornWrite()); v == nil || v.Oracle != leaderCompleteness {
			t.Errorf("got %v, want %s", v, leaderCompleteness)
		}
		c.tears = false
		if v := sim.NewPlayer(&format, c).Play(tornWrite()); v != nil {
			t.Errorf("with whole writes: %v", v)
		}
	}
}

// electedTwice: node 1 has storage threads, as with AsyncStorageWrites, and
// these are slow. It asks for votes before its own term is written, which raft
// lets it, and leads by those of nodes 2 and 3. It proposes, node 2 writes that
// down, and node 1 crashes. It does not know its term: it asks for votes in the same term
// again, gets that of node 3 again, and proposes another entry with the same index and
// term. Ticks before the crash let it step down first, as it hears of nobody.
func electedTwice(ticks ...byte) script {
	const to2, to3, from2 = 1, 2, 3 // links of node 1
	s := format.Header(1, 0, 0, 0, flagAsync|flagCheckQuorum, 15, 1<<3|3, 0, 0)
	leads := script(s).
		do("storage", node1, 0, 0). // it stops writing
		do(campaign, node1, 0, 0).rounds(2).
		do("propose", node1, 0, 0).
		do("drop", to3, 3, 0).
		do("deliver", to2, 3, 0).
		do("drop", from2, 3, 0)
	for _, times := range ticks {
		leads = leads.do("tick", node1, times, 0)
	}
	return leads.
		do("crash", node1, 0, 0).
		do("restart", node1, 0, 0).
		do(campaign, node1, 0, 0).rounds(2).
		do("propose", node1, 0, 0)
}

// TestElectedTwiceInATerm: a search has found it, and no report is known. With RAFT_KNOWN=pass nobody
// crashes who has led in a term that is not written.
func TestElectedTwiceInATerm(t *testing.T) {
	defer func(old string) { tolerance = old }(tolerance)
	p := sim.NewPlayer(&format, newCluster())
	for name, s := range map[string]script{"as a leader": electedTwice(), "deposed": electedTwice(7)} {
		for _, c := range []struct{ tolerance, want string }{{"", logMatching}, {passNatural, ""}} {
			tolerance = c.tolerance
			v := p.Play(s)
			if got := v; (got == nil) != (c.want == "") || got != nil && got.Oracle != c.want {
				t.Errorf("%s, RAFT_KNOWN=%s: got %v, want %q", name, c.tolerance, v, c.want)
			}
		}
	}
}
