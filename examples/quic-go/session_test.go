package quicgo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/quic-go/quic-go"
)

// A session is one end of a connection.
type session struct {
	*node
	conn      *quic.Conn
	ends      *[2][]*session // an element of world.sessions
	sent      map[quic.StreamID]*transfer
	received  map[string]bool // datagrams
	path      *quic.Path      // nil on the path of the handshake
	closed    bool            // by the operation
	over      bool
	confirmed bool // the client knows that the server has completed the handshake
	rebound   bool // the client's port has changed
	moving    bool // a migration is under way
}

func (n *node) newSession() *session {
	return &session{node: n, sent: map[quic.StreamID]*transfer{}, received: map[string]bool{}}
}

// peer returns the other end, or nil unless there is exactly one.
func (s *session) peer() *session {
	if s.ends == nil || len(s.ends[client]) != 1 || len(s.ends[server]) != 1 {
		return nil
	}
	return s.ends[1-s.env.ID][0]
}

// peerIsOpen reports whether the other end exists, and is open.
func (s *session) peerIsOpen() bool {
	peer := s.peer()
	if peer == nil || peer.conn == nil || peer.node != s.latest[peer.env.ID] {
		return false
	}
	return peer.conn.Context().Err() == nil && !peer.closed
}

func (s *session) serve(conn *quic.Conn) {
	s.conn = conn
	for range s.acceptors {
		go s.repeat(s.acceptUni)
		go s.repeat(s.acceptBidi)
	}
	go s.repeat(s.receiveDatagram)
	go func() {
		defer s.begin("HandshakeComplete")()
		select {
		case <-conn.HandshakeComplete():
		case <-s.handshakeAbandoned():
		}
	}()
	context.AfterFunc(conn.Context(), func() { s.ended(context.Cause(conn.Context())) })
}

// handshakeAbandoned returns what ends the wait for a handshake that fails, unless HandshakeComplete has to.
func (s *session) handshakeAbandoned() <-chan struct{} {
	if s.trusting {
		return nil
	}
	return s.conn.Context().Done()
}

// repeat calls f until the connection ends.
func (s *session) repeat(f func() error) {
	for {
		err := f()
		if errors.Is(err, quic.Err0RTTRejected) {
			_, err = s.conn.NextConnection(context.Background())
		}
		if err != nil {
			return
		}
	}
}

// ended checks why a connection or a dial has ended.
func (s *session) ended(err error) {
	s.over = true
	peer := s.peer()
	if e, ok := errors.AsType[*quic.TransportError](err); ok {
		isRefusal := e.ErrorCode == quic.ConnectionRefused || e.ErrorCode == quic.InvalidToken
		isAccepted := s.env.ID == server // only those are served
		if isRefusal && isAccepted && !e.Remote {
			s.env.Violated("an accepted connection outlives its listener", "%v", err)
		}
		if !isRefusal && e.ErrorCode != quic.ApplicationErrorErrorCode {
			s.env.Violated("no end breaks the protocol", "%v", err)
		}
		return
	}
	if e, ok := errors.AsType[*quic.ApplicationError](err); ok {
		if peer != nil && !s.closed && !peer.closed {
			s.env.Violated("only a close ends a connection", "%v", e)
		}
		return
	}
	if !errors.Is(err, net.ErrClosed) { // which all of the library's errors for a connection wrap
		s.env.Violated("a connection ends with a known error", "%v", err)
	}
	if !s.peerIsOpen() || !s.env.Mild() || errors.Is(err, quic.ErrTransportClosed) {
		return
	}
	if _, isIdle := errors.AsType[*quic.IdleTimeoutError](err); !isIdle || s.keepAlive > 0 {
		s.env.Violated("a connection survives mild faults", "%s: %v", s.env.Name(), err)
	}
}

func (n *node) close(r nodes.Request) {
	s := n.current
	if s == nil || s.over {
		n.env.Reject(r.ID)
		return
	}
	s.closed = true
	must(s.conn.CloseWithError(1, "closed"))
}

func (n *node) datagrams(r nodes.Request) {
	s := n.connect()
	if s == nil {
		n.env.Reject(r.ID)
		return
	}
	defer s.begin("SendDatagram")()
	for i := range r.Int("count") {
		b := fmt.Appendf(nil, "%d %d ", r.ID, i)
		b = append(b, make([]byte, r.Int("size"))...)
		if s.conn.SendDatagram(b) != nil {
			return // the connection has ended
		}
	}
}

func (s *session) receiveDatagram() error {
	b, err := s.conn.ReceiveDatagram(context.Background())
	if err != nil {
		return err
	}
	name := string(bytes.TrimRight(b, "\x00"))
	if name != "" && s.received[name] { // those of nudge have no name
		s.env.Violated("no datagram arrives twice", "%s", name)
	}
	s.received[name] = true
	return nil
}
