//go:build go1.27

package environment

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// This file makes the calls of a stream that a library provides, and tells the checks of them.

// A StreamEnd is what one node does with a stream.
type StreamEnd struct {
	p   *Process
	end *check.End
}

// Stream returns the node's end of a stream with a peer. The key tells the streams of two nodes apart.
func (p *Process) Stream(peer int, key any) StreamEnd {
	w := p.machine.w
	if !p.allowPeer("env.Stream", peer) || w.Verdict.over || !p.mayAct() {
		return StreamEnd{p, check.Unchecked()}
	}
	w.Learned.AsksMild = true
	end, isReused := w.checks.Open(p, peer, key)
	if isReused { // nothing would say which stream of the peer belongs to which
		p.Refuse("%s uses the key of %v again (write a key that is unique in the run, such as the stream's ID together with the address of the end that has dialed)",
			course.Name(p.ID()), end)
	}
	return StreamEnd{p, end}
}

// allowPeer is allowBlocking for a method that takes another node. It reports whether the peer is one.
func (p *Process) allowPeer(method string, peer int) bool {
	p.allowBlocking(method)
	nodes := p.machine.w.current.spec.Nodes
	isPeer := 0 <= peer && peer < nodes && peer != p.ID()
	if !isPeer {
		p.Refuse("%s with node %d (write another node, from 0 to %d)", method, peer, nodes-1)
	}
	return isPeer
}

// AllowLoss leaves only the check that the reader learns of a Close.
func (s StreamEnd) AllowLoss() { s.end.AllowLoss() }

// TimeoutIs names the library's error for a timeout.
func (s StreamEnd) TimeoutIs(err error) { s.end.Timeout = err }

// Write calls w.Write.
func (s StreamEnd) Write(w io.Writer, b []byte) (int, error) {
	s.p.tell(check.Event{Kind: check.WriteBegan, End: s.end, Data: b})
	if s.end.IsDamaged() {
		return w.Write(b)
	}
	own := bytes.Clone(b)
	n, err := w.Write(own)
	clear(own) // an io.Writer must not retain its argument
	s.p.tell(check.Event{Kind: check.WriteEnded, End: s.end, Data: b, N: n, Err: err})
	return n, err
}

// Read calls r.Read.
func (s StreamEnd) Read(r io.Reader, b []byte) (int, error) {
	n, err := r.Read(b)
	s.p.tell(check.Event{Kind: check.ReadEnded, End: s.end, Data: b[:n], Err: err})
	return n, err
}

// Drain reads until the stream ends. Some libraries report the end of an idle session as a timeout, so several that
// come at once are an end too.
func (s StreamEnd) Drain(r io.Reader) error {
	const mostTimeouts = 10
	buffer := make([]byte, 64<<10)
	for timeouts := 0; ; {
		s.p.MayStall(SlowReader)
		began := time.Now()
		n, err := s.Read(r, buffer)
		if n > 0 || time.Since(began) >= time.Millisecond {
			timeouts = 0
		}
		switch {
		case err == nil:
			continue
		case !s.end.IsTimeout(err):
			return err
		case timeouts == mostTimeouts:
			s.p.tell(check.Event{Kind: check.ReadEnded, End: s.end, Err: errors.New(err.Error())})
			return err
		}
		timeouts++
		if conn, ok := r.(interface{ SetReadDeadline(time.Time) error }); ok {
			_ = conn.SetReadDeadline(time.Time{}) // the next Read tells if the stream is broken
		}
	}
}

// Close calls c.Close, after which the peer has to read the rest, and then EOF.
func (s StreamEnd) Close(c io.Closer) error { return s.close(check.CloseBegan, c.Close) }

// CloseWrite is like Close, but this end still has to get what the peer writes.
func (s StreamEnd) CloseWrite(c io.Closer) error {
	if half, ok := c.(interface{ CloseWrite() error }); ok {
		return s.close(check.CloseWriteBegan, half.CloseWrite)
	}
	return s.close(check.CloseWriteBegan, c.Close)
}

func (s StreamEnd) close(kind check.Kind, call func() error) error {
	wasClosed := s.end.IsClosed()
	s.p.tell(check.Event{Kind: kind, End: s.end})
	err := call()
	if !wasClosed {
		s.p.tell(check.Event{Kind: check.CloseEnded, End: s.end, Err: err})
	}
	return err
}

// HangUp calls a function that closes the session with a peer. The peer still has to read the streams to their end.
func (p *Process) HangUp(peer int, closeSession func() error, ends []error) error {
	w := p.machine.w
	if !p.allowPeer("env.HangUp", peer) {
		return nil
	}
	if closeSession == nil || slices.Contains(ends, nil) {
		p.Refuse("env.HangUp with nil (pass the method that closes the session, and errors such as io.EOF)")
		return nil
	}
	if p.isJudged() {
		w.transport.noteBroken(peer, p.ID())
	}
	if p.isJudged() && !p.IsExcused() {
		w.Learned.hasHungUp = true
		p.tell(check.Event{Kind: check.HungUp, Peers: course.Only(peer), Ends: ends})
		p.Excuse("a node had hung up")
	}
	err := closeSession()
	if err != nil { // the library says that it may have lost something
		w.transport.noteBroken(p.ID(), peer)
	}
	return err
}
