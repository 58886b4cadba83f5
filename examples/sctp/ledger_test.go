package sctp

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/pion/sctp"
)

// A ledger records what both nodes have written, read and closed. It outlives their crashes.
type ledger struct {
	ends      [probeStream + 1][2]end // by stream and node
	messages  map[uint64]*message
	tokens    [2][]byte
	started   [2]bool
	connected [2]bool
	restarted bool
	ending    bool // calls may fail, because the association is ending
	stopped   bool // a node has left it without a shutdown
}

// An end is one node's side of a stream.
type end struct {
	stream  *sctp.Stream
	sent    []*message
	opening bool
	writing bool
	closed  bool
	ended   bool // Read has returned its last error
}

type message struct {
	policy
	id        uint64
	data      []byte    // begins with id
	written   time.Time // when the write succeeded
	refused   bool
	excused   bool // a restart may have lost it
	read      bool
	sends     int
	lateSends int // after its lifetime
}

func (l *ledger) established() bool { return l.connected[0] && l.connected[1] }

// start forgets the streams of a node that starts. What is under way may be lost.
func (l *ledger) start(node int) {
	l.restarted = l.restarted || l.started[node]
	l.started[node] = true
	l.connected[node] = false
	for id := range l.ends {
		e := &l.ends[id][node]
		*e = end{sent: e.sent}
	}
	for _, m := range l.messages {
		m.excused = true
	}
}

func (l *ledger) add(e *end, r nodes.Request, size int) *message {
	m := &message{id: r.ID, data: r.Bytes(size), excused: l.restarted && !l.established()}
	binary.BigEndian.PutUint64(m.data, m.id)
	l.messages[m.id] = m
	e.sent = append(e.sent, m)
	return m
}

// owed reports whether the peer has yet to read the message.
func (m *message) owed() bool {
	isPromised := m.reliability == sctp.ReliabilityTypeReliable && !m.written.IsZero() && !m.excused
	return isPromised && !m.read
}

// deliver records that the peer of e has read data.
func (e *end) deliver(data []byte) (*message, error) {
	i := slices.IndexFunc(e.sent, func(m *message) bool { return bytes.Equal(m.data, data) })
	if i < 0 || e.sent[i].refused {
		return nil, fmt.Errorf("nobody has written these %d bytes", len(data))
	}
	m := e.sent[i]
	if m.read {
		return nil, fmt.Errorf("message %d comes twice", m.id)
	}
	m.read = true
	for j, other := range e.sent {
		ordered := !m.unordered && !other.unordered
		if ordered && (j < i && other.owed() || j > i && other.read) {
			return nil, fmt.Errorf("messages %d and %d are out of order", m.id, other.id)
		}
	}
	return m, nil
}

// eachEnd returns a check that holds if it does for both ends of every stream.
func (l *ledger) eachEnd(check func(own, peer *end) error) func([]*node) error {
	return func([]*node) error {
		for id := range l.ends {
			for node := range 2 {
				if err := check(&l.ends[id][node], &l.ends[id][1-node]); err != nil {
					return fmt.Errorf("stream %d at %s: %w", id, nodes.Name(node), err)
				}
			}
		}
		return nil
	}
}

func hasRead(_, peer *end) error {
	if i := slices.IndexFunc(peer.sent, (*message).owed); i >= 0 {
		return fmt.Errorf("message %d is missing", peer.sent[i].id)
	}
	return nil
}

func hasEnded(own, peer *end) error {
	if own.stream != nil && peer.closed && !own.ended {
		return errors.New("the reader still waits")
	}
	return nil
}

func isDrained(own, _ *end) error {
	if own.stream != nil && own.stream.BufferedAmount() != 0 {
		return fmt.Errorf("%d bytes are buffered", own.stream.BufferedAmount())
	}
	return nil
}
