// Package dtls tests github.com/pion/dtls, which secures datagrams.
package dtls

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/pion/dtls/v4"
)

const (
	client = 0
	server = 1

	// Session i uses the port firstPort+i, on both nodes unless the server has a listener.
	firstPort   = 7000
	maxSessions = 3

	reply = "reply"
)

func FuzzSessions(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*node, any]) {
		c.Nodes = 2
		c.Goroutines = true
		c.Faults &^= nodes.Crash      // a session does not survive one
		c.Recovery = 10 * time.Minute // the longest retransmission timeout is a minute
		c.Describe = describe
		s := settings{
			versions: c.Choose("versions", "1.3", "1.2", "both", "oldclient", "oldserver"),
			auth:     c.Choose("auth", "server", "mutual", "psk"),
			mtu:      c.ChooseInt("mtu", 1200, 200),
			cid:      c.ChooseBool("cid"),
			cookie:   c.ChooseBool("cookie"),
			retry:    c.ChooseBool("retry"),
			store:    c.ChooseBool("store"),
			listener: c.ChooseBool("listener"),
			replies:  c.ChooseBool("replies"),
		}
		l := &ledger{sessions: []*session{{}}, unread: map[uint64][]byte{}}
		c.Start = func(env *nodes.Env[any]) *node { return start(env, s, l) }

		c.Op("write", (*node).write, nodes.OneOf("size", "8", "1000"), nodes.AtMost(20))
		c.Op("reconnect", (*node).reconnect, nodes.On(client), nodes.AtMost(maxSessions-1))
		if c.ChooseBool("updates") && s.is13() {
			c.Op("update", (*node).update, nodes.OneOf("peer", "no", "yes"), nodes.AtMost(8))
		}
		if c.ChooseBool("exports") {
			c.Op("export", (*node).export, nodes.AtMost(2))
		}
		if c.ChooseBool("deadlines") {
			c.Op("deadline", (*node).deadline, nodes.OneOf("ms", "0", "300"), nodes.AtMost(4))
			c.Op("expire", (*node).expire, nodes.AtMost(2))
		}
		if c.ChooseBool("paths") && s.is13() && s.cid {
			c.Op("probe", (*node).probe, nodes.AtMost(4))
			c.Op("switch", (*node).switchPath, nodes.AtMost(4))
		}

		c.Returns()
		c.Answers("write")
		c.Finally("the handshake completes", func([]*node) error { return l.current().incomplete() })
		c.Quiet(0, 65*time.Second)
		c.Stops((*node).stop)
	})
}

// A ledger has what the checks remember of both nodes.
type ledger struct {
	sessions []*session
	unread   map[uint64][]byte // what has been written, by request
}

func (l *ledger) current() *session { return l.sessions[len(l.sessions)-1] }

type session struct {
	index  int
	conns  [2]*dtls.Conn // by node
	ready  [2]bool       // whether its handshake is complete
	closed bool

	hasPaths bool
	probed   [2]*dtls.Path // the last one that each node has validated
}

func (s *session) incomplete() error {
	for id, ready := range s.ready {
		if !ready {
			return fmt.Errorf("%s is still in the handshake of session %d", nodes.Name(id), s.index)
		}
	}
	return nil
}

type node struct {
	nodes.NoMessages
	settings
	env      *nodes.Env[any]
	ledger   *ledger
	saved    store
	accepter net.Listener
	begun    int // sessions
}

func start(env *nodes.Env[any], s settings, l *ledger) *node {
	n := &node{settings: s, env: env, ledger: l, saved: store{}}
	if env.ID == server {
		env.Every(time.Second, n.follow)
		if s.listener {
			n.accepter = must(dtls.Listen(n.listen(firstPort), n.serverOptions()...))
			go n.accept()
		}
	}
	n.follow()
	return n
}

func (n *node) listen(port int) net.PacketConn {
	return must(n.env.ListenPacket("udp", fmt.Sprint(":", port)))
}

func address(id, port int) net.Addr {
	return &net.UDPAddr{IP: nodes.Addr(id).Addr().AsSlice(), Port: port}
}

// follow begins the current session unless this node has done so, and closes the previous one.
func (n *node) follow() {
	s := n.ledger.current()
	if n.begun > s.index {
		return
	}
	n.begun = s.index + 1
	if s.index > 0 {
		go n.close(n.ledger.sessions[s.index-1])
	}
	port := firstPort + s.index
	switch {
	case n.env.ID == client && n.listener:
		go n.run(s, must(dtls.Client(n.listen(port), address(server, firstPort), n.clientOptions()...)))
	case n.env.ID == client:
		go n.run(s, must(dtls.Client(n.listen(port), address(server, port), n.clientOptions()...)))
	case !n.listener:
		go n.run(s, must(dtls.Server(n.listen(port), address(client, port), n.serverOptions()...)))
	}
}

func (n *node) accept() {
	for {
		conn, err := n.accepter.Accept()
		if err != nil {
			n.failed(n.ledger.current(), "Accept", err)
			return
		}
		s := n.ledger.sessions[conn.RemoteAddr().(*net.UDPAddr).Port-firstPort]
		if isLatePacket := s.conns[server] != nil; isLatePacket {
			conn.Close()
			continue
		}
		go n.run(s, conn.(*dtls.Conn))
	}
}

// failed reports an error of an open session. Without a deadline for the handshake, no fault explains one.
func (n *node) failed(s *session, call string, err error) {
	if !s.closed {
		n.env.Violated(call+" succeeds", "%s gets %v", n.env.Name(), err)
	}
}

// run completes the handshake, and reads until the session is closed.
func (n *node) run(s *session, conn *dtls.Conn) {
	s.conns[n.env.ID] = conn
	if err := conn.Handshake(); err != nil {
		n.failed(s, "Handshake", err)
		return
	}
	state, _ := conn.ConnectionState() // without one, the export fails
	n.env.Agree("the keying material of session", s.index, must(state.ExportKeyingMaterial("test", nil, 16)))
	n.env.Agree("the protocol of session", s.index, state.NegotiatedProtocol)
	s.ready[n.env.ID] = true
	buffer := make([]byte, 2000)
	for {
		n.env.MayStall("reader")
		size, err := conn.Read(buffer)
		switch {
		case err == nil && string(buffer[:size]) == reply:
		case err == nil:
			n.deliver(buffer[:size])
			n.reply(s, conn)
		case s.conns[n.env.ID] != conn: // it has been exported
			return
		case isTimeout(err):
			n.check(s, "SetDeadline", conn.SetDeadline(time.Time{}))
		default:
			n.failed(s, "Read", err)
			return
		}
	}
}

// deliver answers the request that has written data.
func (n *node) deliver(data []byte) {
	id := binary.BigEndian.Uint64(data)
	if !bytes.Equal(n.ledger.unread[id], data) {
		n.env.Violated("a record arrives intact and at most once",
			"%s reads %d bytes of request %d", n.env.Name(), len(data), id)
	}
	delete(n.ledger.unread, id)
	n.env.Answer(id, 0)
}

// reply writes between two reads, as an echo server does.
func (n *node) reply(s *session, conn *dtls.Conn) {
	if !n.replies {
		return
	}
	_, err := conn.Write([]byte(reply))
	if isExported := s.conns[n.env.ID] != conn; !isExported {
		n.check(s, "Write", err)
	}
}

func isTimeout(err error) bool {
	netErr, ok := errors.AsType[net.Error](err)
	return ok && netErr.Timeout()
}

func (n *node) check(s *session, call string, err error) {
	if err != nil && !isTimeout(err) {
		n.failed(s, call, err)
	}
}

// call calls a method of the current session, or rejects the request if this node is still in the handshake.
func (n *node) call(r nodes.Request, name string, method func(*dtls.Conn) error) {
	s := n.ledger.current()
	if !s.ready[n.env.ID] {
		n.env.Reject(r.ID)
		return
	}
	conn := s.conns[n.env.ID]
	err := method(conn)
	if isExported := s.conns[n.env.ID] != conn; !isExported {
		n.check(s, name, err)
	}
}

func (n *node) write(r nodes.Request) {
	n.call(r, "Write", func(conn *dtls.Conn) error {
		data := r.Bytes(r.Int("size"))
		binary.BigEndian.PutUint64(data, r.ID)
		n.ledger.unread[r.ID] = data
		_, err := conn.Write(data)
		return err
	})
}

func (n *node) update(r nodes.Request) {
	n.call(r, "UpdateKeys", func(conn *dtls.Conn) error {
		return conn.UpdateKeys(context.Background(), dtls.KeyUpdateOptions{RequestPeerUpdate: r.Text("peer") == "yes"})
	})
}

func (n *node) deadline(r nodes.Request) {
	n.call(r, "SetDeadline", func(conn *dtls.Conn) error {
		return conn.SetDeadline(time.Now().Add(time.Duration(r.Int("ms")) * time.Millisecond))
	})
}

// expire keeps the write deadline in the past for two seconds.
func (n *node) expire(r nodes.Request) {
	n.call(r, "SetWriteDeadline", func(conn *dtls.Conn) error {
		err := conn.SetWriteDeadline(time.Now())
		time.Sleep(2 * time.Second)
		return errors.Join(err, conn.SetWriteDeadline(time.Time{}))
	})
}

// probe adds a path from a new port, and validates it. Any fault may make that fail.
func (n *node) probe(r nodes.Request) {
	s := n.ledger.current()
	n.call(r, "AddPath", func(conn *dtls.Conn) error {
		s.hasPaths = true
		socket := n.listen(0)
		path, err := conn.AddPath(socket)
		if err != nil {
			return errors.Join(err, socket.Close())
		}
		if path.Probe(context.Background()) != nil {
			return path.Close()
		}
		s.probed[n.env.ID] = path
		return nil
	})
}

// switchPath moves to the path that was validated last. The earlier ones stay open.
func (n *node) switchPath(r nodes.Request) {
	path := n.ledger.current().probed[n.env.ID]
	if path == nil || path.Switch() != nil { // it fails if the peer has moved since the probe
		n.env.Reject(r.ID)
	}
}

// export moves this node's end of the session to a new Conn on the same port.
func (n *node) export(r nodes.Request) {
	s := n.ledger.current()
	if s.incomplete() != nil || n.accepter != nil || s.hasPaths {
		n.env.Reject(r.ID)
		return
	}
	old := s.conns[n.env.ID]
	s.conns[n.env.ID] = nil
	s.ready[n.env.ID] = false
	state, err := old.ExportState()
	if err != nil {
		s.closed = true
		n.env.Excuse("ExportState has failed")
		return
	}
	var restored dtls.State
	n.check(s, "UnmarshalBinary", restored.UnmarshalBinary(must(state.MarshalBinary())))
	go n.run(s, must(dtls.Resume(&restored, n.listen(firstPort+s.index), old.RemoteAddr(), n.options()...)))
}

// reconnect ends the session, and begins the next, which resumes it if the nodes have a store.
func (n *node) reconnect(r nodes.Request) {
	old := n.ledger.current()
	if old.incomplete() != nil {
		n.env.Reject(r.ID)
		return
	}
	old.closed = true
	n.ledger.sessions = append(n.ledger.sessions, &session{index: old.index + 1})
	n.follow()
}

func (n *node) close(s *session) {
	s.closed = true
	if conn := s.conns[n.env.ID]; conn != nil {
		conn.Close() // it fails after a deadline, or if the peer has closed first
	}
}

func (n *node) stop() {
	for _, s := range n.ledger.sessions {
		n.close(s)
	}
	if n.accepter != nil {
		n.accepter.Close()
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
