//go:build go1.27

package sockets

import (
	"context"
	"net"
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
	e, err := h.listen("tcp", network, address)
	if err != nil {
		return nil, err
	}
	return newListener(e), nil
}

func newListener(e endpoint) *listener {
	l := &listener{endpoint: e}
	l.bind(l.receive)
	return l
}

// receive answers a SYN.
func (l *listener) receive(p *Packet) {
	s := newStream(l.host.newEndpoint(l.network, binding{ip: p.target.Addr()}, p.target.Port(), p.source))
	s.peer = p.from
	s.peer.peer = s
	s.isEstablished = true
	if s.peer.host.hasEnded {
		s.expire()
	}
	s.send(&Packet{kind: synAck})
	l.waiting = append(l.waiting, s)
	l.wake()
}

// longestDial is how long Linux repeats a SYN by default.
const longestDial = 127 * time.Second

// connect sends a SYN, and waits for the answer.
func (s *stream) connect(ctx context.Context) (net.Conn, error) {
	err := s.check()
	if err == nil {
		s.bind(nil)
		defer context.AfterFunc(ctx, s.wake)()
		s.send(&Packet{kind: syn})
		deadline := time.Now().Add(longestDial)
		err = s.await(&deadline, func() bool { return s.isEstablished || s.isBroken || ctx.Err() != nil })
	}
	switch {
	case err == net.ErrClosed:
	case s.isEstablished:
		return s, nil
	case err != nil:
		err = syscall.ETIMEDOUT
	case s.isBroken:
		err = syscall.ECONNREFUSED
	default:
		err = contextError(ctx)
	}
	s.abort()
	return nil, err
}

func (l *listener) Accept() (net.Conn, error) {
	if err := l.await(&l.readDeadline, func() bool { return len(l.waiting) > 0 }); err != nil {
		return nil, l.opError("accept", "", err)
	}
	s := l.waiting[0]
	l.waiting = slices.Delete(l.waiting, 0, 1)
	return s, nil
}

func (l *listener) Close() error {
	if err := l.endpoint.Close(); err != nil {
		return err
	}
	for _, s := range l.waiting {
		s.abort()
		s.send(&Packet{kind: rst})
	}
	return nil
}

func (l *listener) Addr() net.Addr { return l.LocalAddr() }
