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

// A udpSocket is a [net.PacketConn], and also a [net.Conn] if it has a remote address.
type udpSocket struct {
	endpoint
	remote netip.AddrPort
	unread []received
}

type received struct {
	from netip.AddrPort
	data []byte
}

// ListenPacket is like [net.ListenPacket].
func (h *Host) ListenPacket(network, address string) (net.PacketConn, error) {
	port, err := bind(h, address, h.udpSockets)
	if !isUDP(network) {
		err = net.UnknownNetworkError(network)
	}
	if err != nil {
		return nil, opError("listen", network, nil, err)
	}
	return h.newUDPSocket(port, netip.AddrPort{}), nil
}

func (h *Host) newUDPSocket(port uint16, remote netip.AddrPort) *udpSocket {
	u := &udpSocket{endpoint: h.newEndpoint(port), remote: remote}
	h.udpSockets[port] = u
	return u
}

func (u *udpSocket) receive(node int, p *Packet) {
	from := addrOf(node, p.fromPort)
	isWelcome := !u.remote.IsValid() || u.remote == from
	if isWelcome && len(u.unread) < maxUnread {
		u.unread = append(u.unread, received{from, p.Data})
		u.wake()
	}
}

func (u *udpSocket) take() (received, error) {
	if err := u.await(&u.readDeadline, func() bool { return len(u.unread) > 0 }); err != nil {
		return received{}, opError("read", "udp", u.LocalAddr(), err)
	}
	first := u.unread[0]
	u.unread = slices.Delete(u.unread, 0, 1)
	return first, nil
}

// writeTo sends a datagram to an address, or to the socket's own peer if that is nil.
func (u *udpSocket) writeTo(b []byte, addr net.Addr) (int, error) {
	to := u.remote
	err := u.await(&u.writeDeadline, func() bool { return true })
	if err == nil && addr != nil {
		to, err = u.host.resolve(addr.String())
	}
	switch {
	case err != nil:
	case !to.IsValid():
		err = &net.AddrError{Err: "missing address"}
	case len(b) > maxDatagram:
		err = errTooLong
	default:
		u.host.Machine.Transmit(nodeAt(to), &Packet{Data: bytes.Clone(b), port: to.Port(), fromPort: u.local.Port()})
		return len(b), nil
	}
	return 0, opError("write", "udp", u.LocalAddr(), err)
}

func (u *udpSocket) Close() error {
	err := u.close()
	if err == nil {
		delete(u.host.udpSockets, u.local.Port())
	}
	return opError("close", "udp", u.LocalAddr(), err)
}

func (u *udpSocket) LocalAddr() net.Addr  { return net.UDPAddrFromAddrPort(u.local) }
func (u *udpSocket) RemoteAddr() net.Addr { return net.UDPAddrFromAddrPort(u.remote) }
