package quicgo

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/quic-go/quic-go"
)

// A plan says what both ends do with one direction of a stream. Each plan ends its stream, so no call may wait forever.
type plan struct {
	size             int
	write, end, read string
	pause            time.Duration
}

// A transfer is what has happened to one direction of a stream.
type transfer struct {
	plan
	answer   plan // for the other direction
	data     []byte
	written  int
	reliable int // so many bytes have to arrive before a reset
	closed   bool
	reset    bool
	patience time.Duration // of the latest deadline
}

const (
	resetCode = 7
	stopCode  = 8
)

type sendStream interface {
	io.WriteCloser
	StreamID() quic.StreamID
	TryWriteAll([]byte) error
	WriteWithLimit([]byte, func(int) int) (int, error)
	SetWriteDeadline(time.Time) error
	SetPriority(int8, bool)
	SetReliableBoundary()
	CancelWrite(quic.StreamErrorCode)
}

type receiveStream interface {
	io.Reader
	StreamID() quic.StreamID
	Peek([]byte) (int, error)
	SetReadDeadline(time.Time) error
	CancelRead(quic.StreamErrorCode)
	ReleaseStreamCredit()
}

func (n *node) send(r nodes.Request) {
	s := n.connect()
	if s == nil {
		n.env.Reject(r.ID)
		return
	}
	p := plan{
		size:  r.Int("size"),
		write: r.Text("write"),
		end:   r.Text("end"),
		read:  r.Text("read"),
		pause: time.Duration(r.Int("pause")) * time.Millisecond,
	}
	t := &transfer{plan: p, answer: p, data: r.Bytes(p.size)}
	if r.Text("kind") == "request" { // the plan is only for the answer
		t.plan = plan{size: 10, end: "close"}
	}
	if r.Text("kind") == "uni" {
		end := s.begin("OpenUniStreamSync")
		stream, err := s.conn.OpenUniStreamSync(context.Background())
		end()
		if err != nil {
			return
		}
		s.write(stream, t)
		return
	}
	end := s.begin("OpenStreamSync")
	stream, err := s.conn.OpenStreamSync(context.Background())
	end()
	if err != nil {
		return
	}
	go s.read(stream, p)
	s.write(stream, t)
}

// incoming returns what the peer has sent on a stream, or nil if that is not known.
func (s *session) incoming(id quic.StreamID) *transfer {
	if peer := s.peer(); peer != nil {
		return peer.sent[id]
	}
	return nil
}

// plans returns the plans for both directions of a stream that the peer has opened.
func (s *session) plans(id quic.StreamID) (request, answer plan) {
	if t := s.incoming(id); t != nil {
		return t.plan, t.answer
	}
	return plan{}, plan{end: "close"}
}

func (s *session) acceptUni() error {
	stream, err := s.conn.AcceptUniStream(context.Background())
	if err == nil {
		request, _ := s.plans(stream.StreamID())
		go s.read(stream, request)
	}
	return err
}

func (s *session) acceptBidi() error {
	stream, err := s.conn.AcceptStream(context.Background())
	if err == nil {
		request, answer := s.plans(stream.StreamID())
		data := nodes.Request{ID: uint64(1000 + stream.StreamID())}.Bytes(answer.size)
		go s.read(stream, request)
		go s.write(stream, &transfer{plan: answer, data: data})
	}
	return err
}

func (s *session) write(stream sendStream, t *transfer) {
	id := stream.StreamID()
	defer s.begin("Write of stream %d", id)()
	s.sent[id] = t
	reset := func() {
		t.reset = true
		stream.CancelWrite(resetCode)
	}
	if t.end == "abort" {
		time.AfterFunc(t.pause, reset)
	}
	err := t.writeUpTo(stream, t.size/2)
	if err == nil && t.end == "reliable" {
		stream.SetReliableBoundary()
		if s.partial {
			t.reliable = t.written
		}
	}
	if err == nil {
		err = t.writeUpTo(stream, t.size)
	}
	if err != nil {
		if e, ok := errors.AsType[*quic.StreamError](err); ok && s.peer() != nil && !t.reset && e.ErrorCode != stopCode {
			s.env.Violated("only a cancellation ends a stream", "Write: %v", err)
		}
		return
	}
	if t.end == "close" || t.end == "closereset" {
		t.closed = true
		_ = stream.Close() // fails if the reader has stopped
	}
	if t.end != "close" && t.end != "abort" {
		time.Sleep(t.pause)
		reset()
	}
}

func (t *transfer) writeUpTo(stream sendStream, end int) error {
	for t.written < end {
		size, err := t.writeOnce(stream, t.data[t.written:end])
		t.written += size
		canGoOn := errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, quic.ErrWriteLimitReached)
		if err != nil && !canGoOn {
			return err
		}
	}
	return nil
}

func (t *transfer) writeOnce(stream sendStream, b []byte) (int, error) {
	switch t.write {
	case "try":
		err := stream.TryWriteAll(b)
		if err == nil {
			return len(b), nil
		}
		if !errors.Is(err, quic.ErrWouldBlock) {
			return 0, err
		}
		b = b[:min(len(b), 1000)]
	case "limit":
		return stream.WriteWithLimit(b, func(most int) int { return min(most, 900) })
	case "deadline":
		t.patience = 2*t.patience + 20*time.Millisecond
		must(stream.SetWriteDeadline(time.Now().Add(t.patience)))
	case "priority":
		time.AfterFunc(t.pause, func() { stream.SetPriority(int8(len(b)%8), t.written > 0) })
	}
	return stream.Write(b)
}

func (s *session) read(stream receiveStream, p plan) {
	id := stream.StreamID()
	defer s.begin("Read of stream %d", id)()
	defer stream.ReleaseStreamCredit()
	switch p.read {
	case "late", "stop":
		time.Sleep(p.pause)
	case "latestop":
		time.Sleep(p.pause + time.Second)
	}
	if p.read == "stop" || p.read == "latestop" {
		stream.CancelRead(stopCode)
		return
	}
	var got []byte
	var err error
	buffer := make([]byte, 1500)
	patience := 20 * time.Millisecond
	for err == nil {
		if p.read == "deadline" {
			must(stream.SetReadDeadline(time.Now().Add(patience)))
		}
		if p.read == "peek" {
			size, err := stream.Peek(buffer[:100])
			s.checkRead("Peek", id, append(got, buffer[:size]...), err)
		}
		var size int
		size, err = stream.Read(buffer)
		got = append(got, buffer[:size]...)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			patience *= 2
			err = nil
		}
	}
	s.checkRead("Read", id, got, err)
}

// checkRead compares all that a stream has delivered, and its error, with what the peer has done.
func (s *session) checkRead(method string, id quic.StreamID, got []byte, err error) {
	e, isReset := errors.AsType[*quic.StreamError](err)
	if s.peer() == nil || len(got) == 0 && err != io.EOF && !isReset {
		return
	}
	t := s.incoming(id)
	if t == nil {
		t = new(transfer) // the peer has not begun to write
	}
	switch {
	case !bytes.HasPrefix(t.data, got):
		s.env.Violated("a stream delivers what was written", "%s of stream %d gets other bytes", method, id)
	case err == io.EOF && (!t.closed || len(got) != t.written):
		s.env.Violated("EOF follows Close and all data", "%s of stream %d gets EOF after %d of %d bytes", method, id, len(got), t.written)
	case isReset && (!t.reset || e.ErrorCode != resetCode):
		s.env.Violated("only a cancellation ends a stream", "%s: %v", method, err)
	case isReset && len(got) < t.reliable:
		s.env.Violated("reliable data precedes a reset", "%s of stream %d gets %d of %d bytes", method, id, len(got), t.reliable)
	}
}
