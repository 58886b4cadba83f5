//go:build go1.27

package nodes

import (
	"io"

	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// A Stream is one end of a stream that the library provides, with checks. The peer has to read what was written, in
// order and once. When the faults have ended it has to get all of it, and after a Close then EOF. After an error other
// than a timeout, the rest need not arrive. In a mild run such an error is a failure, unless this end has closed the
// stream, or has written data that the peer has refused by its Close; see [Env.GaveUp].
//
// A Write that fails may still send what it has not counted, or the beginning of that. Any other bytes are a failure,
// and so are those if a later Write succeeds after a timeout.
//
// In any run, an EOF is a failure if it comes before the end of a closed stream, or if the peer has not sent it and
// the session goes on. If the library reports a dead session as EOF, call [Env.GaveUp] when the session has ended.
type Stream struct {
	raw  io.ReadWriteCloser
	end  environment.StreamEnd
	turn chan struct{} // full during a Write
}

// Stream puts checks around this node's end of a stream. The peer has to do so for its end, with an equal key, which
// no other stream of the two nodes has in the run:
//
//	s := env.Stream(peer, raw.ID(), raw)
//	go s.Drain()
//	s.Write(r.Bytes(1000))
func (e *Env[M]) Stream(peer int, key any, raw io.ReadWriteCloser) *Stream {
	return &Stream{raw: raw, end: e.process.Stream(peer, key), turn: make(chan struct{}, 1)}
}

// HangUp calls a function that closes this node's session with a peer on purpose, and returns its error:
//
//	env.HangUp(peer, session.Close, io.EOF)
//
// On each [Stream] that it has, the peer still has to read what Writes have counted so far. Then it has to get EOF if
// the stream was closed, and otherwise one of the given errors, or any error if none is given. For all other checks it
// is like [Env.Excuse], which suits a library that promises nothing at a close. The package's comment has the exceptions.
func (e *Env[M]) HangUp(peer int, closeSession func() error, ends ...error) error {
	return e.process.HangUp(peer, closeSession, ends)
}

// AllowLoss says that the stream may lose or reorder data. Its reader still has to get EOF.
func (s *Stream) AllowLoss() { s.end.AllowLoss() }

// TimeoutIs names the library's error for a timeout, if that has no method Timeout as a [net.Error] has.
func (s *Stream) TimeoutIs(err error) { s.end.TimeoutIs(err) }

// Read reads from the library's stream.
func (s *Stream) Read(b []byte) (int, error) { return s.end.Read(s.raw, b) }

// Write writes to the library's stream. Concurrent calls take turns, so that their bytes have an order.
func (s *Stream) Write(b []byte) (int, error) {
	s.turn <- struct{}{}
	defer func() { <-s.turn }()
	return s.end.Write(s.raw, b)
}

// Close closes the library's stream. This end need not read anything more.
func (s *Stream) Close() error { return s.end.Close(s.raw) }

// CloseWrite ends only this end's writing, so it still has to get all that the peer writes. It calls the method
// CloseWrite of the library's stream. If there is none it calls Close, for a library in which that ends one direction.
func (s *Stream) CloseWrite() error { return s.end.CloseWrite(s.raw) }

// Drain reads up to 64 KiB at a time until the stream ends, and returns the error, which is [io.EOF] after a Close of
// the peer. After a timeout it removes the stream's read deadline, if that has one, and goes on. The search can make it
// a slow reader, as the callback "reader"; see [Env.MayStall].
func (s *Stream) Drain() error { return s.end.Drain(s.raw) }
