//go:build go1.26

package sockets

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"syscall"
	"time"
)

// A Machine is what a host needs of the world.
type Machine interface {
	// MayAct reports whether the calling goroutine may use the host.
	MayAct() bool
	// Transmit sends a packet. It does not return if the process crashes first.
	Transmit(to int, p *Packet)
	// Schedule calls f on a goroutine of the process, once d has passed.
	Schedule(d time.Duration, f func())
}

// A Config describes the network of a host.
type Config struct {
	Nodes  int
	Starts int  // how many processes the node has had before; each takes other ephemeral ports
	Window int  // how many bytes a stream sends that its peer has not read
	Splits bool // each write travels in two parts, so that a read may return only the first

	// A stream sends a lost segment again after a pause, which doubles from the first to the longest.
	FirstPause, LongestPause time.Duration
}

// A Host has the sockets of a process.
type Host struct {
	Config
	Node    int
	Machine Machine

	listeners  map[uint16]*listener
	udpSockets map[uint16]*udpSocket
	streams    []*stream // those that are neither closed nor reset
	ports      int       // counts the ephemeral ports
	hasEnded   bool
}

// The errors are those of Linux.
var (
	errInUse    = os.NewSyscallError("bind", syscall.EADDRINUSE)
	errNotOwn   = os.NewSyscallError("bind", syscall.EADDRNOTAVAIL)
	errRefused  = os.NewSyscallError("connect", syscall.ECONNREFUSED)
	errTimedOut = os.NewSyscallError("connect", syscall.ETIMEDOUT)
	errTooLong  = os.NewSyscallError("sendto", syscall.EMSGSIZE)
)

// NewHost returns a host without sockets.
func NewHost(c Config, node int, m Machine) *Host {
	return &Host{Config: c, Node: node, Machine: m, listeners: map[uint16]*listener{}, udpSockets: map[uint16]*udpSocket{}}
}

func isTCP(network string) bool { return network == "tcp" || network == "tcp4" }
func isUDP(network string) bool { return network == "udp" || network == "udp4" }

// opError returns nil if err is nil.
func opError(op, network string, addr net.Addr, err error) error {
	if err == nil {
		return nil
	}
	return &net.OpError{Op: op, Net: network, Addr: addr, Err: err}
}

// Dial is like the method DialContext of a [net.Dialer].
func (h *Host) Dial(ctx context.Context, network, address string) (conn net.Conn, err error) {
	remote, err := h.resolve(address)
	switch {
	case err != nil:
		return nil, opError("dial", network, nil, err)
	case isTCP(network):
		conn, err = h.dial(ctx, remote)
		return conn, opError("dial", network, net.TCPAddrFromAddrPort(remote), err)
	case isUDP(network):
		return h.newUDPSocket(ephemeral(h, h.udpSockets), remote), nil
	}
	return nil, opError("dial", network, nil, net.UnknownNetworkError(network))
}

// Connect returns one end of a connection whose other end a peer gets in the same way. For TCP, the node with the lower
// number dials until it succeeds.
func (h *Host) Connect(network string, peer int) (net.Conn, error) {
	own := uint16(firstPairPort + peer)
	remote := addrOf(peer, uint16(firstPairPort+h.Node))
	switch {
	case peer < 0 || peer >= h.Nodes || peer == h.Node:
		return nil, fmt.Errorf("node %d is no peer (write another node, from 0 to %d)", peer, h.Nodes-1)
	case isUDP(network) && h.udpSockets[own] != nil:
		return nil, fmt.Errorf("the node has such a connection already (close that first)")
	case isUDP(network):
		return h.newUDPSocket(own, remote), nil
	case !isTCP(network):
		return nil, fmt.Errorf("unknown network %q (write tcp or udp)", network)
	}
	for {
		conn, err := h.pairUp(own, remote)
		if err == nil || errors.Is(err, net.ErrClosed) {
			return conn, err
		}
	}
}

// pairUp makes one attempt of Connect. The dialer confirms its connection, since it may have given up earlier ones.
func (h *Host) pairUp(own uint16, remote netip.AddrPort) (net.Conn, error) {
	if h.Node < nodeAt(remote) {
		conn, err := h.dial(context.Background(), remote)
		if err == nil {
			conn.(*stream).send(&Packet{kind: window})
		}
		return conn, err
	}
	conn, err := h.listenerAt(own).Accept()
	if err != nil {
		return nil, err
	}
	s := conn.(*stream)
	err = s.await(new(time.Time), func() bool { return s.hasHeard || s.err != nil })
	if err == nil && s.err != nil && !s.peer.isEstablished {
		return nil, s.err
	}
	return s, err // it may be broken already, but the peer has its end
}

// Receive handles a packet that has arrived.
func (h *Host) Receive(from int, p *Packet) {
	if p.kind == datagram {
		if u := h.udpSockets[p.port]; u != nil {
			u.receive(from, p)
		}
		return
	}
	if p.arrived { // it is a duplicate
		return
	}
	p.arrived = true
	switch {
	case p.kind == syn:
		h.accept(p)
	case p.to.host == h && p.to.isOpen():
		p.to.receive(p)
	case p.kind == data || p.kind == synAck:
		h.reject(p)
	}
}

// reject answers a segment for which there is no stream.
func (h *Host) reject(p *Packet) {
	s := &stream{endpoint: endpoint{host: h}, peer: p.from, remote: p.from.local}
	s.send(&Packet{kind: rst})
}

// Reset breaks the streams to a node, and reports whether there were any.
func (h *Host) Reset(peer int) (hadStreams bool) {
	for _, s := range slices.Clone(h.streams) {
		if nodeAt(s.remote) == peer && s.peer != nil {
			hadStreams = true
			s.abort(syscall.ECONNRESET)
			h.Machine.Schedule(0, s.wake)
		}
	}
	return hadStreams
}

// End is called when the process crashes. If its machine stays up, the kernel closes the streams through send.
func (h *Host) End(staysUp bool, send func(to int, p *Packet)) {
	h.hasEnded = true
	if !staysUp {
		return
	}
	for _, s := range h.streams {
		if p := s.closingSegment(); p != nil {
			send(nodeAt(s.remote), s.label(p))
		}
	}
}

// keepAlive is the interval at which package net probes an idle connection by default.
const keepAlive = 15 * time.Second

// NoticeEnd is called when another process has crashed. The streams to it that hear nothing of that end with an error,
// as after a probe.
func (h *Host) NoticeEnd(other *Host) {
	for _, s := range h.streams {
		if s.peer != nil && s.peer.host == other {
			s.expire()
		}
	}
}

func (s *stream) expire() {
	s.host.Machine.Schedule(keepAlive, func() {
		s.abort(syscall.ECONNRESET)
		s.wake()
	})
}
