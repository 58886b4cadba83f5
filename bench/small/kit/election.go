package kit

import (
	"math/rand/v2"
	"time"
)

const (
	heartbeat = 250 * time.Millisecond

	// A follower campaigns when it has not heard from a leader for one to two times this long.
	electionTimeout = 400 * time.Millisecond
)

// A role is what a machine is in its current term.
type role int

const (
	follower role = iota
	candidate
	leader
)

// The unexported methods of this file and of replication.go are called with n.mu held, unless they take it.

// wakeAfter sets the node's only timer.
func (n *Node) wakeAfter(d time.Duration) {
	n.deadline = time.Now().Add(d)
	n.timer.Reset(d)
}

func (n *Node) postponeElection() { n.wakeAfter(electionTimeout + rand.N(electionTimeout)) }

// tick is called by the timer.
func (n *Node) tick() {
	n.mu.Lock()
	defer n.mu.Unlock()
	switch {
	case time.Now().Before(n.deadline):
		// The timer was set again while this goroutine waited for the lock.
	case n.role == leader:
		n.broadcast()
	default:
		n.campaign()
	}
}

// enterTerm makes the node a follower in a later term, whose leader it does not know yet.
func (n *Node) enterTerm(b ballot) {
	if n.role == leader {
		n.postponeElection()
	}
	n.log.setBallot(b)
	n.role, n.leader = follower, ""
	for id := range n.waiting {
		n.answer(id, result{err: ErrLeaderChanged})
	}
}

func (n *Node) campaign() {
	n.enterTerm(ballot{Term: n.log.ballot.Term + 1, Vote: n.Name})
	n.role, n.votes = candidate, map[string]bool{}
	n.postponeElection()
	last := n.log.last()
	for _, peer := range n.peers {
		n.send(peer, message{Kind: askVote, Index: last, LogTerm: n.log.term(last)})
	}
	n.countVote(message{From: n.Name})
}

// vote grants a candidate's request if its log is at least as new as the node's own.
func (n *Node) vote(m message) {
	last := n.log.last()
	lastTerm := n.log.term(last)
	current := m.LogTerm > lastTerm || m.LogTerm == lastTerm && m.Index >= last
	if current && n.log.ballot.Vote == "" {
		n.log.setBallot(ballot{Term: m.Term, Vote: m.From})
		n.postponeElection()
		n.send(m.From, message{Kind: grantVote})
	}
}

func (n *Node) countVote(m message) {
	if n.role != candidate {
		return
	}
	n.votes[m.From] = true
	if n.isMajority(len(n.votes)) {
		n.becomeLeader()
	}
}

func (n *Node) isMajority(machines int) bool { return 2*machines > len(n.Machines) }

func (n *Node) becomeLeader() {
	n.role, n.leader = leader, n.Name
	n.followers = map[string]*progress{}
	for _, peer := range n.peers {
		n.followers[peer] = &progress{next: n.log.last() + 1}
	}
	// A leader may count replicas only for entries of its own term, so it begins with one.
	n.replicate(Request{Method: elected, Origin: n.Name})
}

// stepDown asks a follower that has the whole log to campaign at once.
func (n *Node) stepDown() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, peer := range n.peers {
		if n.role == leader && n.followers[peer].match == n.log.last() {
			n.send(peer, message{Kind: takeOver})
			return nil
		}
	}
	return ErrNotLeader
}
