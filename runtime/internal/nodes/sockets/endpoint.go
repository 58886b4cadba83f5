//go:build go1.27

package sockets

import (
	"net"
	"net/netip"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// An endpoint has what all sockets share: addresses, a way to block, deadlines, and the effect of Close.
type endpoint struct {
	binding
	host          *Host
	network       string         // such as tcp or udp4
	local, remote netip.AddrPort // the latter is zero unless the socket is connected
	changed       chan struct{}  // on which blocked calls wait
	closed        bool

	// handle gets the packets for the port that belong to no stream yet. It is nil for a stream.
	handle func(p *Packet)

	readDeadline, writeDeadline time.Time
}

// newEndpoint chooses a port if that is 0.
func (h *Host) newEndpoint(network string, b binding, port uint16, remote netip.AddrPort) endpoint {
	if port == 0 {
		port = h.ephemeral(network, b)
	}
	return endpoint{binding: b, host: h, network: network, local: netip.AddrPortFrom(b.ip, port), remote: remote, changed: make(chan struct{})}
}

// bind lets the socket hold its port.
func (e *endpoint) bind(handle func(*Packet)) {
	e.handle = handle
	e.host.bound = append(e.host.bound, e)
}

func (e *endpoint) unbind() {
	e.host.bound = slices.DeleteFunc(e.host.bound, func(other *endpoint) bool { return other == e })
}

func (e *endpoint) isListener() bool { return isTCP(e.network) && !e.remote.IsValid() }

func (e *endpoint) hasPort(ofTCP bool, port uint16) bool {
	return e.local.Port() == port && isTCP(e.network) == ofTCP
}

// wake lets all blocked calls look at the socket again.
func (e *endpoint) wake() {
	for {
		select {
		case e.changed <- struct{}{}:
		default:
			return
		}
	}
}

// await blocks until isReady reports true. It returns an error if the socket is closed or the deadline has passed.
func (e *endpoint) await(deadline *time.Time, isReady func() bool) error {
	// For the race detector, package syscall orders all reads of a process after its earlier writes.
	goroutines.Release(e.host)
	defer goroutines.Acquire(e.host)
	for {
		switch {
		case e.closed || !e.host.Machine.MayAct():
			return net.ErrClosed
		case !deadline.IsZero() && !time.Now().Before(*deadline):
			return os.ErrDeadlineExceeded
		case isReady():
			return nil
		case deadline.IsZero():
			<-e.changed
			continue
		}
		timer := time.NewTimer(time.Until(*deadline))
		select {
		case <-e.changed:
			timer.Stop()
		case <-timer.C:
		}
	}
}

// check returns an error if the socket is closed.
func (e *endpoint) check() error { return e.await(new(time.Time), func() bool { return true }) }

func (e *endpoint) Close() error {
	err := e.check()
	if err == nil {
		e.closed = true
		e.unbind()
		e.wake()
	}
	return e.opError("close", "", err)
}

func (e *endpoint) setDeadline(deadline *time.Time, t time.Time) error {
	err := e.check()
	if err == nil {
		*deadline = t
		e.wake()
	} else if !e.isListener() {
		err = opError("set", e.network, nil, e.LocalAddr(), err)
	}
	return err
}

func (e *endpoint) SetReadDeadline(t time.Time) error  { return e.setDeadline(&e.readDeadline, t) }
func (e *endpoint) SetWriteDeadline(t time.Time) error { return e.setDeadline(&e.writeDeadline, t) }

func (e *endpoint) SetDeadline(t time.Time) error {
	e.readDeadline = t
	return e.SetWriteDeadline(t)
}

func (e *endpoint) LocalAddr() net.Addr  { return netAddr(e.network, e.local) }
func (e *endpoint) RemoteAddr() net.Addr { return netAddr(e.network, e.remote) }

// opError returns an error as package net does, or nil if err is nil. An Errno gets the name of the system call.
func (e *endpoint) opError(op, call string, err error) error {
	switch {
	case err == nil:
		return nil
	case e.isListener():
		return opError(op, e.network, nil, e.LocalAddr(), err)
	}
	return opError(op, e.network, e.LocalAddr(), e.RemoteAddr(), inCall(call, err))
}

func opError(op, network string, source, addr net.Addr, err error) error {
	return &net.OpError{Op: op, Net: network, Source: source, Addr: addr, Err: err}
}

// inCall names the system call of an Errno, and leaves other errors alone.
func inCall(call string, err error) error {
	if _, ok := err.(syscall.Errno); ok {
		return os.NewSyscallError(call, err)
	}
	return err
}
