//go:build go1.27

package environment

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file checks the streams that a library provides.

// A flow is one direction of a stream. It keeps only the bytes that one end has seen and the other has not.
type flow struct {
	key            any // of the stream
	keyHash        uint64
	from, to       int
	writer, reader *Process // nil until that end has the stream
	back           *flow    // the other direction

	read    int    // bytes
	unread  []byte // what Write has counted
	ahead   []byte // what was read, but no Write has counted yet
	writing []byte // the argument of the Write that is in progress

	leftovers leftovers // of the Writes that have failed since the last byte that was counted

	timedOut   bool // a Write has
	isDamaged  bool // a Write had an error other than a timeout, so later Writes may send any part of their bytes
	isClosed   bool // by its writer
	hasSentEOF bool // that Close has returned without an error
	isLeft     bool // its writer has closed both directions
	isRefused  bool // it had data for a reader that had closed both directions, which may reset the stream as in TCP
	readFailed bool // the reader had an error other than a timeout
	sawEOF     bool
	isLossy    bool
	isBroken   bool // the reader has closed its end, or an end had an error, so the rest need not arrive

	hasUncounted bool // it is lossy and has had data, so nobody knows whether its reader has all that is to come

	debt     *debt     // nil unless its writer has hung up
	falseEOF *falseEOF // nil unless its reader has had one
}

// A falseEOF is an EOF that the writer has not sent. Some libraries report the end of a session in that way, and severe
// faults may end it long after they are over. So only later traffic shows that the EOF was wrong.
type falseEOF struct {
	received int // bytes that the reader's process had read from its connections to the writer
	written  int // bytes that the reader had passed to Writes of the other direction
}

// A StreamEnd is what one node does with a stream.
type StreamEnd struct {
	p       *Process
	in, out *flow

	Timeout error // that the library returns for a timeout, or nil
}

// Stream returns the node's end of a stream with a peer. The key tells the streams of two nodes apart.
func (p *Process) Stream(peer int, key any) StreamEnd {
	w := p.machine.w
	s := StreamEnd{p: p, in: new(flow), out: new(flow)}
	if !p.allowPeer("env.Stream", peer) || w.over || !p.mayAct() {
		return s
	}
	w.AsksMild = true
	w.Tally.InUse = ordered.Add(w.Tally.InUse, checkStream)
	s.out = w.flow(key, p.ID(), peer)
	s.in = s.out.back
	if s.out.writer != nil { // nothing would say which stream of the peer belongs to which
		p.Refuse("%s uses the key of %v again (write a key that is unique in the run, such as the stream's ID together with the address of the end that has dialed)",
			course.Name(p.ID()), s.out)
	}
	s.in.reader = p
	s.out.writer = p
	return s
}

// allowPeer is allowBlocking for a method that takes another node. It reports whether the peer is one.
func (p *Process) allowPeer(method string, peer int) bool {
	p.allowBlocking(method)
	nodes := len(p.machine.w.machines)
	isPeer := 0 <= peer && peer < nodes && peer != p.ID()
	if !isPeer {
		p.Refuse("%s with node %d (write another node, from 0 to %d)", method, peer, nodes-1)
	}
	return isPeer
}

// flow returns a direction of a stream, which it adds if necessary.
func (w *World) flow(key any, from, to int) *flow {
	hash := deep.Hash(key)
	if f := ordered.Find(w.flows, func(f *flow) bool { return f.from == from && f.to == to && f.keyHash == hash }); f != nil {
		return f
	}
	f := &flow{key: key, keyHash: hash, from: from, to: to}
	f.back = &flow{key: key, keyHash: hash, from: to, to: from, back: f}
	w.flows = append(w.flows, f, f.back)
	return f
}

// AllowLoss leaves only the check that the reader learns of a Close.
func (s StreamEnd) AllowLoss() {
	s.in.isLossy = true
	s.out.isLossy = true
}

func (f *flow) String() string {
	return fmt.Sprintf("stream %s from %s to %s", narrate.Describe(f.key), course.Name(f.from), course.Name(f.to))
}

// Write calls w.Write, and notes what it has written.
func (s StreamEnd) Write(w io.Writer, b []byte) (int, error) {
	f := s.out
	s.p.machine.w.Tally.noteCheck(checkStream, "")
	if f.isDamaged {
		f.leftovers = append(f.leftovers, bytes.Clone(b))
		return w.Write(b)
	}
	f.isRefused = f.isRefused || s.in.isLeft
	own := bytes.Clone(b)
	f.writing = b
	n, err := w.Write(own)
	clear(own) // an io.Writer must not retain its argument
	f.writing = nil
	if n < 0 || n > len(b) || n < len(b) && err == nil {
		s.p.fail(checkStream, "count", "a Write of %d bytes to %v returns %d and the error %v", len(b), f, n, err)
		return n, err
	}
	f.unread = append(f.unread, b[:n]...)
	if n > 0 {
		f.leftovers = nil
	}
	if err != nil {
		f.leftovers = append(f.leftovers, bytes.Clone(b[n:]))
	}
	f.timedOut = f.timedOut || err != nil && s.isTimeout(err)
	s.compare(f)
	s.noteError(f, "write", err)
	return n, err
}

// Read calls r.Read, and checks what it has read.
func (s StreamEnd) Read(r io.Reader, b []byte) (int, error) {
	f := s.in
	n, err := r.Read(b)
	s.p.machine.w.Tally.Streamed += n
	f.ahead = append(f.ahead, b[:n]...)
	s.compare(f)
	if err == io.EOF && f.isClosed {
		f.sawEOF = true // checkFlows knows whether it was early for a reason
		s.p.machine.w.settle(f, err)
	} else {
		s.noteError(f, "read", err)
	}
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
		case !s.isTimeout(err):
			return err
		case timeouts == mostTimeouts:
			s.noteError(s.in, "read", errors.New(err.Error()))
			return err
		}
		timeouts++
		if conn, ok := r.(interface{ SetReadDeadline(time.Time) error }); ok {
			_ = conn.SetReadDeadline(time.Time{}) // the next Read tells if the stream is broken
		}
	}
}

func (s StreamEnd) isTimeout(err error) bool {
	var timeout interface{ Timeout() bool }
	return errors.As(err, &timeout) && timeout.Timeout() || errors.Is(err, s.Timeout)
}

// Close calls c.Close, after which the peer has to read the rest, and then EOF.
func (s StreamEnd) Close(c io.Closer) error {
	s.in.isBroken = s.in.isBroken || !s.in.sawEOF
	s.in.isRefused = s.in.isRefused || s.in.mayHaveUnread()
	s.out.isLeft = true
	return s.endOutput(c.Close)
}

// CloseWrite is like Close, but this end still has to get what the peer writes.
func (s StreamEnd) CloseWrite(c io.Closer) error {
	if half, ok := c.(interface{ CloseWrite() error }); ok {
		return s.endOutput(half.CloseWrite)
	}
	return s.endOutput(c.Close)
}

// mayHaveUnread reports whether the writer may have sent bytes that the reader has not read.
func (f *flow) mayHaveUnread() bool {
	return len(f.unread) > 0 || f.writing != nil || len(f.leftovers) > 0 || f.hasUncounted
}

func (s StreamEnd) endOutput(end func() error) error {
	f := s.out
	if f.isClosed { // many libraries return an error then, which takes nothing back
		return end()
	}
	s.p.machine.w.Tally.noteCheck(checkStream, "")
	f.isBroken = f.isBroken || f.writing != nil // that Write may fail, or be cut short
	f.isClosed = true
	err := end()
	f.hasSentEOF = err == nil
	if err == nil || f.sawEOF {
		return err
	}
	if hasReason := s.isTimeout(err) || f.isBroken || f.hasLostAnEnd(); !hasReason {
		s.p.forbidGivingUp(fmt.Sprintf("cannot close %v", f), err)
	}
	f.isBroken = true
	return err
}

// explainsError reports whether a Close or an earlier error is a reason for an error of a Read or Write of f. After the
// peer's Close, a Read still has to get the rest and then EOF, unless the peer has refused data of this end.
func (s StreamEnd) explainsError(f *flow) bool {
	switch {
	case f.isBroken || s.out.isLeft || f.hasLostAnEnd():
		return true
	case f == s.out:
		return f.isClosed || s.in.isLeft
	}
	return f.isLeft && (f.sawEOF || s.out.isRefused)
}

// noteError notes the error of a Read or a Write. Unless it has a reason, the library has given up.
func (s StreamEnd) noteError(f *flow, verb string, err error) {
	if err == nil || s.isTimeout(err) {
		return
	}
	if !s.explainsError(f) {
		s.p.forbidGivingUp(fmt.Sprintf("cannot %s %v", verb, f), err)
		if f == s.in && err == io.EOF {
			received, _ := s.p.attends(f.from)
			f.falseEOF = &falseEOF{received: received, written: s.out.written() + len(s.out.writing)}
		}
	}
	if f == s.in {
		f.readFailed = true
		f.isBroken = true
		s.p.machine.w.settle(f, err)
	} else {
		f.isDamaged = true
	}
	// After this end's Close, an error does not take back what was written before.
	s.out.isBroken = s.out.isBroken || !s.out.isClosed
	// A reset is reported once. If a Write gets it, the reader gets EOF.
	s.in.isBroken = s.in.isBroken || errors.Is(err, syscall.ECONNRESET)
}

// written returns how many bytes Writes have counted.
func (f *flow) written() int { return f.read + len(f.unread) }

// attends is [sockets.Host.Attends], also for a process that is nil or has no sockets.
func (p *Process) attends(peer int) (read int, ok bool) {
	if p == nil || p.host == nil {
		return 0, false
	}
	return p.host.Attends(peer)
}

// hasOutlivedEOF reports whether the session of a flow has gone on after a false EOF. Either the stream has delivered
// a later Write, or the reader's process has read more from connections that both nodes still use.
func (f *flow) hasOutlivedEOF() bool {
	if f.falseEOF == nil {
		return false
	}
	received, readerAttends := f.reader.attends(f.from)
	_, writerAttends := f.writer.attends(f.to)
	return f.back.read > f.falseEOF.written || readerAttends && writerAttends && received > f.falseEOF.received
}

func (f *flow) hasLostAnEnd() bool {
	isLost := func(p *Process) bool { return p != nil && (p.ended || p.IsFaulty()) }
	return isLost(f.writer) || isLost(f.reader)
}

// compare checks the bytes that were read against those that were written.
func (s StreamEnd) compare(f *flow) {
	if f.isLossy {
		f.hasUncounted = f.hasUncounted || len(f.unread) > 0
		f.unread = nil
		f.ahead = nil
		return
	}
	same := commonPrefix(f.ahead, f.unread)
	f.read += same
	f.ahead = f.ahead[same:]
	f.unread = f.unread[same:]
	want := f.unread
	switch {
	case len(want) > 0:
	case len(f.leftovers) > 0: // checkLeftovers judges these bytes
		return
	default:
		want = f.writing
	}
	if same = commonPrefix(f.ahead, want); same == len(f.ahead) {
		return
	}
	f.isLossy = true // in case the failure is known, since no later byte has its offset
	got, state := firstBytes(f.ahead[same:]), f.contentState()
	if f.writer == nil {
		s.p.fail(checkStream, "unknown", "%v has data, but %s has not passed that key to env.Stream (give both ends the same key)", f, course.Name(f.from))
		return
	}
	if same == len(want) {
		s.p.fail(checkStream, state, "%v has %x at offset %d, which no Write has counted", f, got, f.read+same)
		return
	}
	s.p.fail(checkStream, state, "%v has %x at offset %d, where %x was written", f, got, f.read+same, firstBytes(want[same:]))
}

// contentState returns the state of a failure for wrong bytes.
func (f *flow) contentState() string {
	if f.timedOut {
		return "content after a timeout"
	}
	return "content"
}

// firstBytes returns the bytes that a failure shows.
func firstBytes(b []byte) []byte { return ordered.Head(b, 8) }

func commonPrefix(a, b []byte) (n int) {
	if n = min(len(a), len(b)); bytes.Equal(a[:n], b[:n]) {
		return n
	}
	for n = 0; a[n] == b[n]; n++ {
	}
	return n
}

// writesToFailedReader reports whether a node is in a Write whose reader has stopped at an error. Unless the reader closes the
// stream or the writer has an error too, nothing tells the library to end that call.
func (w *World) writesToFailedReader(node int) bool {
	return slices.ContainsFunc(w.flows, func(f *flow) bool {
		return f.from == node && f.writing != nil && f.readFailed && !f.back.readFailed && !f.back.isLeft
	})
}

// checkFlows returns the stall for the first flow whose reader lacks something, or the zero stall. An early EOF fails
// the run at once. It is judged only now, because a node may report that it has given up after its readers have noticed.
func (w *World) checkFlows() stall {
	for i, f := range w.flows {
		written := f.written()
		isComplete := len(f.unread) == 0 && f.sawEOF == f.isClosed
		switch {
		case f.hasLostAnEnd() || w.hasPassed(checkStream, i):
		case f.sawEOF && !f.isBroken && len(f.unread) > 0:
			w.fail(checkStream, "early EOF", "%v ends with EOF after %d of %d bytes", f, f.read, written)
		case f.hasOutlivedEOF(): // a session that is ending gets the whole recovery to close its connections
			return stall{check: checkStream, part: i, state: "early EOF", why: func() string {
				return fmt.Sprintf("%v has ended with an EOF that %s had not sent, although their session goes on", f, course.Name(f.from))
			}}
		case isComplete || f.isBroken:
		case f.reader == nil && (written == 0 || f.isClosed && w.mildness.isOver): // no end would notice a broken session
		case f.reader == nil:
			return stall{check: checkStream, part: i, state: "stalled", why: func() string {
				return fmt.Sprintf("%d bytes were written to %v, but %s has not passed that stream to env.Stream", written, f, course.Name(f.to))
			}}
		case len(f.unread) > 0:
			return stall{check: checkStream, part: i, state: "stalled", why: func() string { return fmt.Sprintf("only %d of %d bytes of %v are read", f.read, written, f) }}
		default:
			return stall{check: checkStream, part: i, state: "no EOF", why: func() string { return fmt.Sprintf("%v is closed, but its reader gets no EOF", f) }}
		}
	}
	return stall{}
}
