//go:build go1.27

package check

import (
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file has what the checks know of the streams that a library provides.

// A flow is one direction of a stream. It keeps only the bytes that one end has seen and the other has not.
type flow struct {
	key            any // of the stream
	keyHash        uint64
	from, to       int
	writer, reader Process // nil until that end has the stream
	back           *flow   // the other direction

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

	falseEOF *falseEOF // nil unless its reader has had one
}

// A falseEOF is an EOF that the writer has not sent. Some libraries report the end of a session in that way, and severe
// faults may end it long after they are over. So only later traffic shows that the EOF was wrong.
type falseEOF struct {
	received int // bytes that the reader's process had read from its connections to the writer
	written  int // bytes that the reader had passed to Writes of the other direction
}

// An End is one node's end of a stream.
type End struct {
	in, out *flow

	Timeout error // that the library returns for a timeout, or nil
}

// Unchecked returns an end that belongs to no stream.
func Unchecked() *End { return &End{in: new(flow), out: new(flow)} }

// Open returns the end that a process has of a stream with a peer. The key tells the streams of two nodes apart. Open
// also reports whether the node has used the key before.
func (s *Set) Open(p Process, peer int, key any) (end *End, isReused bool) {
	s.Evidence.InUse = ordered.Add(s.Evidence.InUse, Stream)
	out := s.History.flow(key, p.ID(), peer)
	isReused = out.writer != nil
	out.writer, out.back.reader = p, p
	return &End{in: out.back, out: out}, isReused
}

// HasStreams reports whether a node has opened a stream.
func (h *History) HasStreams() bool { return len(h.flows) > 0 }

// flow returns a direction of a stream, which it adds if necessary.
func (h *History) flow(key any, from, to int) *flow {
	hash := deep.Hash(key)
	if f := ordered.Find(h.flows, func(f *flow) bool { return f.from == from && f.to == to && f.keyHash == hash }); f != nil {
		return f
	}
	f := &flow{key: key, keyHash: hash, from: from, to: to}
	f.back = &flow{key: key, keyHash: hash, from: to, to: from, back: f}
	h.flows = append(h.flows, f, f.back)
	return f
}

// AllowLoss leaves only the check that the reader learns of a Close.
func (s *End) AllowLoss() { s.in.isLossy, s.out.isLossy = true, true }

// IsDamaged reports whether a Write has had an error other than a timeout. Later Writes have no event WriteEnded.
func (s *End) IsDamaged() bool { return s.out.isDamaged }

// IsClosed reports whether the output is closed. Many libraries return an error for a further Close, which takes nothing
// back, and so has no event CloseEnded.
func (s *End) IsClosed() bool { return s.out.isClosed }

// IsTimeout reports whether an error of the stream is a timeout.
func (s *End) IsTimeout(err error) bool {
	var timeout interface{ Timeout() bool }
	return errors.As(err, &timeout) && timeout.Timeout() || errors.Is(err, s.Timeout)
}

// String names the output of the end.
func (s *End) String() string { return s.out.String() }

// explainsError reports whether a Close or an earlier error is a reason for an error of a Read or Write of f. After the
// peer's Close, a Read still has to get the rest and then EOF, unless the peer has refused data of this end.
func (s *End) explainsError(f *flow) bool {
	switch {
	case f.isBroken || s.out.isLeft || f.hasLostAnEnd():
		return true
	case f == s.out:
		return f.isClosed || s.in.isLeft
	}
	return f.isLeft && (f.sawEOF || s.out.isRefused)
}

func (f *flow) String() string {
	return fmt.Sprintf("stream %s from %s to %s", narrate.Describe(f.key), course.Name(f.from), course.Name(f.to))
}

// written returns how many bytes Writes have counted.
func (f *flow) written() int { return f.read + len(f.unread) }

// mayHaveUnread reports whether the writer may have sent bytes that the reader has not read.
func (f *flow) mayHaveUnread() bool {
	return len(f.unread) > 0 || f.writing != nil || len(f.leftovers) > 0 || f.hasUncounted
}

// hasOutlivedEOF reports whether the session of a flow has gone on after a false EOF. Either the stream has delivered
// a later Write, or the reader's process has read more from connections that both nodes still use.
func (f *flow) hasOutlivedEOF() bool {
	if f.falseEOF == nil {
		return false
	}
	if f.writer == nil {
		return f.back.read > f.falseEOF.written
	}
	received, readerAttends := f.reader.Attends(f.from)
	_, writerAttends := f.writer.Attends(f.to)
	return f.back.read > f.falseEOF.written || readerAttends && writerAttends && received > f.falseEOF.received
}

func (f *flow) hasLostAnEnd() bool {
	isLost := func(p Process) bool { return p != nil && (p.HasEnded() || p.IsFaulty()) }
	return isLost(f.writer) || isLost(f.reader)
}

// contentState returns the state of a failure for wrong bytes.
func (f *flow) contentState() string {
	if f.timedOut {
		return "content after a timeout"
	}
	return "content"
}
