//go:build go1.26

package sockets

import (
	"net"
	"net/netip"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// An endpoint has what all sockets share: a way to block, deadlines, and the effect of Close.
type endpoint struct {
	host    *Host
	local   netip.AddrPort
	changed chan struct{} // on which blocked calls wait
	closed  bool

	readDeadline, writeDeadline time.Time
}

func (h *Host) newEndpoint(port uint16) endpoint {
	return endpoint{host: h, local: addrOf(h.Node, port), changed: make(chan struct{})}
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

func (e *endpoint) close() error {
	err := e.check()
	if err == nil {
		e.closed = true
		e.wake()
	}
	return err
}

func (e *endpoint) setDeadline(deadline *time.Time, t time.Time) error {
	err := e.check()
	if err == nil {
		*deadline = t
		e.wake()
	}
	return err
}

func (e *endpoint) SetReadDeadline(t time.Time) error  { return e.setDeadline(&e.readDeadline, t) }
func (e *endpoint) SetWriteDeadline(t time.Time) error { return e.setDeadline(&e.writeDeadline, t) }

func (e *endpoint) SetDeadline(t time.Time) error {
	e.readDeadline = t
	return e.SetWriteDeadline(t)
}
