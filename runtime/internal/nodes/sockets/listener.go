//go:build go1.26

package sockets

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// A listener is a [net.Listener].
type listener struct {
	endpoint
	waiting []*stream
}

// Listen is like [net.Listen].
func (h *Host) Listen(network, address string) (net.Listener, error) {
	port, err := bind(h, address, h.listeners)
	if !isTCP(network) {
		err = net.UnknownNetworkError(network)
	}
	if err != nil {
		return nil, opError("listen", network, nil, err)
	}
	return h.listenerAt(port), nil
}

// listenerAt returns the listener of a port, which it creates if necessary.
func (h *Host) listenerAt(port uint16) *listener {
	if h.listeners[port] == nil {
		h.listeners[port] = &listener{endpoint: h.newEndpoint(port)}
	}
	return h.listeners[port]
}

// accept answers a SYN.
func (h *Host) accept(p *Packet) {
	isForConnect := int(p.port) == firstPairPort+p.from.host.Node // the node may call Connect later
	if h.listeners[p.port] == nil && !isForConnect {
		h.reject(p)
		return
	}
	s := h.newStream(p.port, p.from.local)
	s.peer = p.from
	s.peer.peer = s
	s.isEstablished = true
	if s.peer.host.hasEnded {
		s.expire()
	}
	s.send(&Packet{kind: synAck})
	l := h.listenerAt(p.port)
	l.waiting = append(l.waiting, s)
	l.wake()
}

// longestDial is how long Linux repeats a SYN by default.
const longestDial = 127 * time.Second

func (h *Host) dial(ctx context.Context, remote netip.AddrPort) (net.Conn, error) {
	s := h.newStream(ephemeral(h, h.listeners), remote)
	err := s.check()
	if err == nil && ctx.Err() == nil {
		defer context.AfterFunc(ctx, s.wake)()
		s.send(&Packet{kind: syn, port: remote.Port()})
		deadline := time.Now().Add(longestDial)
		err = s.await(&deadline, func() bool { return s.isEstablished || s.err != nil || ctx.Err() != nil })
	}
	switch {
	case err == net.ErrClosed:
	case s.isEstablished:
		return s, nil
	case err != nil:
		err = errTimedOut
	case s.err != nil:
		err = errRefused
	default:
		err = ctx.Err()
	}
	s.abort(syscall.ECONNABORTED)
	return nil, err
}

func (l *listener) Accept() (net.Conn, error) {
	if err := l.await(&l.readDeadline, func() bool { return len(l.waiting) > 0 }); err != nil {
		return nil, opError("accept", "tcp", l.Addr(), err)
	}
	s := l.waiting[0]
	l.waiting = slices.Delete(l.waiting, 0, 1)
	return s, nil
}

func (l *listener) Close() error {
	if err := l.close(); err != nil {
		return opError("close", "tcp", l.Addr(), err)
	}
	delete(l.host.listeners, l.local.Port())
	for _, s := range l.waiting {
		s.abort(syscall.ECONNABORTED)
		s.send(&Packet{kind: rst})
	}
	return nil
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.local) }
