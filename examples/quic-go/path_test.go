package quicgo

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// migrate probes a path from a new port. It then closes that path, switches to it, or switches to it and back.
func (n *node) migrate(r nodes.Request) {
	s := n.connect()
	if s == nil || s.moving {
		n.env.Reject(r.ID)
		return
	}
	s.moving = true
	defer func() { s.moving = false }()
	path, err := s.conn.AddPath(n.addTransport(n.newSocket()))
	if err != nil {
		n.env.Reject(r.ID) // the handshake is not complete
		return
	}
	defer s.begin("Probe")()
	ctx, cancel := context.WithTimeout(s.conn.Context(), 20*time.Second)
	defer cancel()
	err = path.Probe(ctx)
	if errors.Is(err, context.DeadlineExceeded) && n.env.Mild() && s.peerIsOpen() {
		n.env.Violated("a working path is validated", "%v", err)
	}
	if err != nil || r.Text("then") == "close" {
		must(path.Close())
		return
	}
	must(path.Switch())
	old := s.path
	s.path = path
	if old == nil {
		return
	}
	if r.Text("then") == "back" {
		time.Sleep(200 * time.Millisecond)
		must(old.Switch())
		s.path = old
		old = path
	}
	must(old.Close())
}

// rebind waits for a connection whose handshake is confirmed, since an address must not change before.
func (n *node) rebind(r nodes.Request) {
	s := n.current
	if s == nil || s.over || !s.confirmed {
		n.env.Reject(r.ID)
		return
	}
	old := n.socket.PacketConn
	n.socket.PacketConn = n.newSocket()
	must(old.Close())
	s.rebound = true
}

// A movingSocket changes its port without telling its user, as a NAT does.
type movingSocket struct{ net.PacketConn }

func (m *movingSocket) ReadFrom(b []byte) (int, net.Addr, error) {
	for {
		socket := m.PacketConn
		size, from, err := socket.ReadFrom(b)
		if err == nil || socket == m.PacketConn {
			return size, from, err
		}
	}
}

func (m *movingSocket) WriteTo(b []byte, to net.Addr) (int, error) {
	socket := m.PacketConn
	size, err := socket.WriteTo(b, to)
	if socket != m.PacketConn {
		return len(b), nil // the packet is lost with the old port
	}
	return size, err
}
