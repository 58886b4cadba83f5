//go:build go1.27

package nodes

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// Paxos without a leader: both phases for each slot. Reads go through the log.
var paxosFamily = family{
	name:     "paxos",
	survives: everyFault,
	describe: harnessOf(func(c *Cluster[*paxosNode, any], v variant) {
		c.Tolerated = v.minority()
		c.Start = v.startPaxos
		c.Op("write", (*paxosNode).propose)
		c.Op("read", (*paxosNode).read)
		c.Progress("write")
		c.Answers("write", "read")
		c.Durable()
	}),
	bugs: []bug{
		{name: missingSync, check: "all nodes decide the same", needs: Crash},
		{name: smallQuorum, check: "all nodes decide the same"},
		{name: ignoresAccepted, check: "all nodes decide the same"},
		{name: countsDuplicates, check: "all nodes decide the same", needs: Duplication},
		{name: needsAllNodes, check: "every member makes progress"},
		{name: localRead, check: "reads never go back"},
	},
}

type paxosRound struct{ slot, ballot int }

// A paxosVote is the state of an acceptor for a slot. Its round is the latest that the acceptor has promised.
type paxosVote struct {
	paxosRound
	accepted int // a ballot
	value    uint64
}

type (
	paxosPrepare paxosRound
	paxosPromise paxosVote
	paxosAccept  paxosVote
	paxosAck     paxosRound
	paxosRefusal paxosRound
	paxosLength  int
	paxosChosen  struct {
		first  int
		values []uint64
	}
)

type paxosNode struct {
	variant
	env        *Env[any]
	voteFile   *File[paxosVote]
	ballotFile *File[int]
	logFile    *File[uint64]
	votes      map[int]paxosVote
	log        []uint64
	highest    int // of all known ballots

	request   uint64 // that waits for a slot, or 0
	proposal  paxosVote
	accepting bool
	voters    course.Set
	replies   int
}

func (v variant) startPaxos(env *Env[any]) *paxosNode {
	n := &paxosNode{variant: v, env: env, votes: map[int]paxosVote{}}
	n.voteFile = Open[paxosVote](env, "votes")
	n.ballotFile = Open[int](env, "ballots")
	n.logFile = Open[uint64](env, "log")
	v.sync(n.voteFile)
	v.sync(n.ballotFile)
	v.sync(n.logFile)
	for _, vote := range n.voteFile.Records() {
		n.votes[vote.slot] = vote
	}
	for _, ballot := range n.ballotFile.Records() {
		n.highest = ballot
	}
	for _, value := range n.logFile.Records() {
		n.apply(value)
	}
	env.Every(v.period, func() { env.Broadcast(paxosLength(len(n.log))) })
	return n
}

func (n *paxosNode) read(r Request) {
	if n.bug == localRead {
		n.env.Answer(r.ID, uint64(len(n.log)))
	} else {
		n.propose(r)
	}
}

func (n *paxosNode) propose(r Request) {
	if n.request != 0 {
		n.env.Reject(r.ID)
		return
	}
	n.request = r.ID
	n.prepare()
}

func (n *paxosNode) prepare() {
	n.highest = (n.highest/n.nodes+1)*n.nodes + n.env.ID
	n.ballotFile.Append(n.highest)
	n.ballotFile.Sync()
	round := paxosRound{len(n.log), n.highest}
	n.proposal = paxosVote{paxosRound: round, value: n.request}
	n.accepting = false
	n.ask(paxosPrepare(round))
	n.env.After(time.Duration(1+n.env.ID)*n.timeout, func() {
		if n.request != 0 && n.proposal.paxosRound == round {
			n.prepare()
		}
	})
}

func (n *paxosNode) ask(m any) {
	n.voters = 0
	n.replies = 0
	n.env.Broadcast(m)
	n.env.Send(n.env.ID, m)
}

// completes counts a reply, and reports whether the phase has a quorum.
func (n *paxosNode) completes(from int) bool {
	if !n.voters.Has(from) || n.bug == countsDuplicates {
		n.replies++
	}
	n.voters |= course.Only(from)
	return n.replies >= n.quorum()
}

func (n *paxosNode) Receive(from int, m any) {
	switch m := m.(type) {
	case paxosPrepare:
		vote := n.votes[m.slot]
		vote.paxosRound = paxosRound(m)
		n.cast(from, vote, paxosPromise(vote))
	case paxosAccept:
		n.cast(from, paxosVote(m), paxosAck(m.paxosRound))
	case paxosRefusal:
		n.highest = max(n.highest, m.ballot)
	case paxosPromise:
		n.promised(from, m)
	case paxosAck:
		if paxosRound(m) == n.proposal.paxosRound && n.completes(from) {
			n.env.Decide(uint64(m.slot+1), n.proposal.value)
			n.learn(paxosChosen{m.slot, []uint64{n.proposal.value}})
		}
	case paxosLength:
		if int(m) < len(n.log) {
			n.env.Send(from, paxosChosen{int(m), n.log[m:]})
		}
	case paxosChosen:
		n.learn(m)
	}
}

func (n *paxosNode) cast(proposer int, vote paxosVote, reply any) {
	if old := n.votes[vote.slot]; vote.ballot < old.ballot {
		n.env.Send(proposer, paxosRefusal(old.paxosRound))
		return
	}
	n.votes[vote.slot] = vote
	n.voteFile.Append(vote)
	n.sync(n.voteFile)
	n.env.Send(proposer, reply)
}

func (n *paxosNode) promised(from int, m paxosPromise) {
	if m.paxosRound != n.proposal.paxosRound || n.accepting {
		return
	}
	if m.accepted > n.proposal.accepted && n.bug != ignoresAccepted {
		n.proposal = paxosVote(m)
	}
	if n.completes(from) {
		n.accepting = true
		n.proposal.accepted = n.proposal.ballot
		n.ask(paxosAccept(n.proposal))
	}
}

func (n *paxosNode) learn(m paxosChosen) {
	for i, value := range m.values {
		if m.first+i == len(n.log) {
			n.logFile.Append(value) // needs no sync, because the acceptors have the value
			n.apply(value)
		}
	}
	if n.request != 0 && n.proposal.slot < len(n.log) {
		n.prepare()
	}
}

func (n *paxosNode) apply(value uint64) {
	n.log = append(n.log, value)
	n.env.Decide(uint64(len(n.log)), value)
	if value == n.request {
		n.env.Answer(value, uint64(len(n.log)))
		n.request = 0
	}
}
