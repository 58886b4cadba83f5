package etcdraft

import (
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

const (
	convergeTicks  = 4    // a heartbeat, a probe, a snapshot, and the entries after it
	convergeSweeps = 1000 // beyond those for the backlog
)

// converge checks the leader at the end of the quiet phase. Its transport wrongly
// reports every peer as unreachable. Then only its own clock runs, so that nobody
// campaigns. If it still leads, all members must have its whole log, it must replicate
// to them, and it must have answered the reads that it received as leader.
func (c *cluster) converge() *sim.Violation {
	l := c.leader(true)
	if c.violation != nil || l == nil {
		return c.violation
	}
	term := l.hard.GetTerm()
	ijon.Node(int(l.id))
	for i := range c.nodes {
		if id := c.nodes[i].id; id != l.id {
			l.raw.ReportUnreachable(id)
		}
	}
	l.drain()
	for range convergeTicks {
		c.reportSnapshots(l)
		c.tickEach(single(l.id))
		c.deliverAll()
	}
	if l.role == raft.StateLeader && l.hard.GetTerm() == term && c.violation == nil {
		c.checkConverged(l)
		c.checkAnswered(l)
	}
	return c.violation
}

// deliverAll delivers until nothing waits.
func (c *cluster) deliverAll() {
	all := set(1)<<len(c.nodes) - 1
	for range convergeSweeps + 2*c.backlog() {
		if c.net.InFlight() == 0 || c.violation != nil {
			return
		}
		c.sweep(all, all)
	}
}

// checkConverged checks that a leader replicates to all members that listen.
func (c *cluster) checkConverged(l *node) {
	l.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		if id == l.id || c.deaf(l, &c.nodes[id-1]) {
			return
		}
		if pr.State != tracker.StateReplicate || pr.Match != l.log.last() {
			c.failIn(convergence, "in "+pr.State.String(), "leader %d has node %d in %v with Match %d and Next %d:%s",
				l.id, id, pr.State, pr.Match, pr.Next, c.states())
		}
	})
}

// deaf reports whether n does not answer l: without CheckQuorum and PreVote raft
// does not answer a leader of an older term.
func (c *cluster) deaf(l, n *node) bool {
	return !c.conf.raft.CheckQuorum && !c.conf.raft.PreVote && n.hard.GetTerm() > l.hard.GetTerm()
}

// checkAnswered checks that a leader has answered all reads that it received as leader.
// Raft may lose them if the leader is the only member, and a leader that reaches no
// quorum waits forever.
func (c *cluster) checkAnswered(l *node) {
	reached := set(0)
	for i := range c.nodes {
		if n := &c.nodes[i]; !c.deaf(l, n) {
			reached |= single(n.id)
		}
	}
	if (l.app.conf.voters|l.app.conf.outgoing)&^single(l.id) == 0 || !l.app.conf.quorum(reached) {
		return
	}
	for i, r := range c.history.reads {
		if !r.done && r.leader == l.id && r.term == l.hard.GetTerm() {
			c.fail(readsAnswered, "leader %d of term %d has not answered read %d:%s", l.id, r.term, i, c.states())
			return
		}
	}
}
