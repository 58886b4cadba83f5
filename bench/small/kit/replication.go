package kit

import (
	"encoding/json"
	"net"
)

// A kind says what a message between machines is for.
type kind int

const (
	askVote       kind = iota // Index and LogTerm are those of the candidate's last entry
	grantVote                 //
	takeOver                  // the leader asks for an election
	forward                   // a follower passes Request to the leader
	appendEntries             // Entries follow the entry with Index and LogTerm
	sendSnapshot              // Snapshot stands in for entries that the leader no longer has
	accept                    // the follower's log equals the leader's up to Index
	reject                    // the leader should send what follows Index
)

type message struct {
	Kind     kind
	From     string
	Term     int
	Index    int       `json:",omitempty"`
	LogTerm  int       `json:",omitempty"`
	Commit   int       `json:",omitempty"`
	Entries  []entry   `json:",omitempty"`
	Snapshot *snapshot `json:",omitempty"`
	Request  *Request  `json:",omitempty"`
}

// progress is what a leader knows of a follower's log.
type progress struct {
	match int // it equals the leader's up to here
	next  int // the first entry to send
}

// maxBatch is the most entries in one message.
const maxBatch = 16

// send sends a message of the current term. Raft tolerates the loss of any, so an error is no concern.
func (n *Node) send(peer string, m message) {
	m.From, m.Term = n.Name, n.log.ballot.Term
	n.conn.WriteTo(encode(m), n.addrs[peer])
}

// listenToPeers opens the socket for messages.
func (n *Node) listenToPeers() {
	var err error
	n.conn, err = net.ListenPacket("udp", peerPort)
	Must(err)
	for _, peer := range n.peers {
		n.addrs[peer], err = net.ResolveUDPAddr("udp", peer+peerPort)
		Must(err)
	}
}

// receive handles the messages of the other machines, one at a time. It does not return.
func (n *Node) receive() {
	buf := make([]byte, maxDatagram)
	for {
		size, _, err := n.conn.ReadFrom(buf)
		Must(err)
		var m message
		Must(json.Unmarshal(buf[:size], &m))
		if n.step(m) {
			n.install(m.From, *m.Snapshot)
		}
	}
}

// step handles a message, and reports whether it has a snapshot that must be installed.
func (n *Node) step(m message) (install bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if m.Term > n.log.ballot.Term {
		n.enterTerm(ballot{Term: m.Term})
	}
	if m.Term < n.log.ballot.Term {
		if m.Kind == appendEntries || m.Kind == sendSnapshot {
			n.send(m.From, message{Kind: reject, Index: n.commit}) // tells a deposed leader of the later term
		}
		return false
	}
	switch m.Kind {
	case askVote:
		n.vote(m)
	case grantVote:
		n.countVote(m)
	case takeOver:
		n.campaign()
	case forward:
		n.replicate(*m.Request)
	case appendEntries:
		n.follow(m.From)
		n.appendEntries(m)
	case sendSnapshot:
		n.follow(m.From)
		return n.needs(m.From, m.Snapshot)
	case accept, reject:
		n.noteProgress(m)
	}
	return false
}

// replicate appends a request to a leader's log. Other machines drop it.
func (n *Node) replicate(r Request) {
	if n.role != leader || r.ID != 0 && n.replicated[r.ID] {
		return
	}
	n.replicated[r.ID] = true
	n.log.append(entry{Index: n.log.last() + 1, Term: n.log.ballot.Term, Request: r})
	n.broadcast()
	n.advanceCommit()
}

// broadcast sends each follower what it lacks, or a heartbeat.
func (n *Node) broadcast() {
	for _, peer := range n.peers {
		n.update(peer)
	}
	n.wakeAfter(heartbeat)
}

func (n *Node) update(peer string) {
	previous := n.followers[peer].next - 1
	if previous < n.log.snapshot.Index {
		n.send(peer, message{Kind: sendSnapshot, Snapshot: &n.log.snapshot})
		return
	}
	entries := n.log.after(previous)
	n.send(peer, message{
		Kind: appendEntries, Index: previous, LogTerm: n.log.term(previous), Commit: n.commit,
		Entries: entries[:min(len(entries), maxBatch)],
	})
}

func (n *Node) noteProgress(m message) {
	if n.role != leader {
		return
	}
	p := n.followers[m.From]
	if m.Kind == reject {
		p.next = min(max(p.match, m.Index), n.log.last()) + 1
		n.update(m.From)
		return
	}
	if m.Index <= p.match {
		return
	}
	p.match, p.next = m.Index, m.Index+1
	if p.match < n.commit {
		n.update(m.From)
	}
	n.advanceCommit()
}

// advanceCommit commits the entries that a majority has. It tells only the machines that wait for
// them; the others learn of it with their next message.
func (n *Node) advanceCommit() {
	for index := n.log.last(); index > n.commit && n.log.term(index) == n.log.ballot.Term; index-- {
		copies := 1
		for _, p := range n.followers {
			if p.match >= index {
				copies++
			}
		}
		if !n.isMajority(copies) {
			continue
		}
		committed := n.log.after(n.commit)[:index-n.commit]
		n.commitUpTo(index)
		for _, e := range committed {
			if e.Request.Origin != n.Name {
				n.update(e.Request.Origin)
			}
		}
	}
}

func (n *Node) commitUpTo(index int) {
	if index > n.commit {
		n.commit = index
		n.committed.Signal()
	}
}

func (n *Node) follow(machine string) {
	n.role, n.leader = follower, machine
	n.postponeElection()
}

func (n *Node) appendEntries(m message) {
	if n.log.term(m.Index) != m.LogTerm {
		n.send(m.From, message{Kind: reject, Index: n.commit})
		return
	}
	for i, e := range m.Entries {
		if n.log.term(e.Index) != e.Term {
			n.log.append(m.Entries[i:]...)
			break
		}
	}
	match := m.Index + len(m.Entries)
	n.commitUpTo(min(m.Commit, match))
	if len(m.Entries) > 0 {
		n.send(m.From, message{Kind: accept, Index: match})
	}
}

// needs reports whether the node lacks entries of a snapshot. If it has them all, it tells the leader so.
func (n *Node) needs(from string, s *snapshot) bool {
	if s.Index > n.commit && n.log.term(s.Index) != s.Term {
		return true
	}
	n.commitUpTo(s.Index)
	n.send(from, message{Kind: accept, Index: s.Index})
	return false
}
