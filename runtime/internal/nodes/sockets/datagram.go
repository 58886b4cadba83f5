//go:build go1.26

package sockets

import (
	"bytes"
	"net"
	"net/netip"
	"slices"
)

const (
	maxDatagram = 65507 // bytes, as with IPv4
	maxUnread   = 256   // datagrams; about what the default buffer of Linux holds
)

// A mailbox is a UDP socket. It is a [net.PacketConn], and also a [net.Conn] if it has a remote address.
type mailbox struct {
	endpoint
	remote netip.AddrPort
	unread []letter
}

type letter struct {
	from netip.AddrPort
	data []byte
}

// ListenPacket is like [net.ListenPacket].
func (h *Host) ListenPacket(network, address string) (net.PacketConn, error) {
	port, err := bind(h, address, h.mailboxes)
	if !isUDP(network) {
		err = net.UnknownNetworkError(network)
	}
	if err != nil {
		return nil, opError("listen", network, nil, err)
	}
	return h.newMailbox(port, netip.AddrPort{}), nil
}

func (h *Host) newMailbox(port uint16, remote netip.AddrPort) *mailbox {
	m := &mailbox{endpoint: h.newEndpoint(port), remote: remote}
	h.mailboxes[port] = m
	return m
}

func (m *mailbox) receive(node int, p *Packet) {
	from := addrOf(node, p.fromPort)
	isWelcome := !m.remote.IsValid() || m.remote == from
	if isWelcome && len(m.unread) < maxUnread {
		m.unread = append(m.unread, letter{from, p.Data})
		m.wake()
	}
}

func (m *mailbox) take() (letter, error) {
	if err := m.await(&m.readDeadline, func() bool { return len(m.unread) > 0 }); err != nil {
		return letter{}, opError("read", "udp", m.LocalAddr(), err)
	}
	first := m.unread[0]
	m.unread = slices.Delete(m.unread, 0, 1)
	return first, nil
}

// writeTo sends a datagram to an address, or to the socket's own peer if that is nil.
func (m *mailbox) writeTo(b []byte, addr net.Addr) (int, error) {
	to := m.remote
	err := m.await(&m.writeDeadline, func() bool { return true })
	if err == nil && addr != nil {
		to, err = m.host.resolve(addr.String())
	}
	switch {
	case err != nil:
	case !to.IsValid():
		err = &net.AddrError{Err: "missing address"}
	case len(b) > maxDatagram:
		err = errTooLong
	default:
		m.host.Machine.Transmit(nodeAt(to), &Packet{Data: bytes.Clone(b), port: to.Port(), fromPort: m.local.Port()})
		return len(b), nil
	}
	return 0, opError("write", "udp", m.LocalAddr(), err)
}

func (m *mailbox) Close() error {
	err := m.close()
	if err == nil {
		delete(m.host.mailboxes, m.local.Port())
	}
	return opError("close", "udp", m.LocalAddr(), err)
}

func (m *mailbox) LocalAddr() net.Addr  { return net.UDPAddrFromAddrPort(m.local) }
func (m *mailbox) RemoteAddr() net.Addr { return net.UDPAddrFromAddrPort(m.remote) }
