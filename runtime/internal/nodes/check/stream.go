//go:build go1.27

package check

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// stream checks that the reader of a stream gets what was written, in order and once, and then EOF.
type stream struct{ *context }

func newStream(c *context) any { return stream{c} }

func (c stream) observe(e Event) {
	switch s := e.End; e.Kind {
	case WriteBegan:
		c.beginWrite(s, e.Data)
	case WriteEnded:
		c.endWrite(&e)
	case ReadEnded:
		c.endRead(&e)
	case CloseBegan:
		s.in.isBroken = s.in.isBroken || !s.in.sawEOF
		s.in.isRefused = s.in.isRefused || s.in.mayHaveUnread()
		s.out.isLeft = true
		c.beginClose(s.out)
	case CloseWriteBegan:
		c.beginClose(s.out)
	case CloseEnded:
		c.endClose(&e)
	case Ended:
		c.checkLeftovers()
	}
}

func (c stream) beginWrite(s *End, b []byte) {
	c.evidence.NoteMade(Stream, "")
	if f := s.out; f.isDamaged {
		f.leftovers = append(f.leftovers, bytes.Clone(b))
	} else {
		f.isRefused = f.isRefused || s.in.isLeft
		f.writing = b
	}
}

func (c stream) endWrite(e *Event) {
	f, b, n, err := e.End.out, e.Data, e.N, e.Err
	f.writing = nil
	if n < 0 || n > len(b) || n < len(b) && err == nil {
		c.fail(Failure{Check: Stream, State: "count", By: e.By}, "a Write of %d bytes to %v returns %d and the error %v", len(b), f, n, err)
		return
	}
	f.unread = append(f.unread, b[:n]...)
	if n > 0 {
		f.leftovers = nil
	}
	if err != nil {
		f.leftovers = append(f.leftovers, bytes.Clone(b[n:]))
	}
	f.timedOut = f.timedOut || err != nil && e.End.IsTimeout(err)
	c.compare(e.By, f)
	c.noteError(e, f, "write")
}

func (c stream) endRead(e *Event) {
	f := e.End.in
	c.evidence.Streamed += len(e.Data)
	f.ahead = append(f.ahead, e.Data...)
	c.compare(e.By, f)
	if e.Err == io.EOF && f.isClosed {
		f.sawEOF = true // the recovery knows whether it was early for a reason
		c.derive(e, StreamEnded, "")
	} else {
		c.noteError(e, f, "read")
	}
}

func (c stream) beginClose(f *flow) {
	if !f.isClosed {
		c.evidence.NoteMade(Stream, "")
		f.isBroken = f.isBroken || f.writing != nil // that Write may fail, or be cut short
		f.isClosed = true
	}
}

func (c stream) endClose(e *Event) {
	f := e.End.out
	f.hasSentEOF = e.Err == nil
	if e.Err == nil || f.sawEOF {
		return
	}
	if hasReason := e.End.IsTimeout(e.Err) || f.isBroken || f.hasLostAnEnd(); !hasReason {
		c.derive(e, GaveUp, fmt.Sprintf("cannot close %v", f))
	}
	f.isBroken = true
}

// derive tells the other checks what the error of an event means.
func (c stream) derive(e *Event, k Kind, name string) {
	c.set.Observe(Event{Kind: k, At: e.At, Node: e.Node, By: e.By, End: e.End, Err: e.Err, Name: name})
}

// noteError notes the error of a Read or a Write. Unless it has a reason, the library has given up.
func (c stream) noteError(e *Event, f *flow, verb string) {
	s, err := e.End, e.Err
	if err == nil || s.IsTimeout(err) {
		return
	}
	if !s.explainsError(f) {
		c.derive(e, GaveUp, fmt.Sprintf("cannot %s %v", verb, f))
		if f == s.in && err == io.EOF {
			received, _ := e.By.Attends(f.from)
			f.falseEOF = &falseEOF{received: received, written: s.out.written() + len(s.out.writing)}
		}
	}
	if f == s.in {
		f.readFailed = true
		f.isBroken = true
		c.derive(e, StreamEnded, "")
	} else {
		f.isDamaged = true
	}
	// After this end's Close, an error does not take back what was written before.
	s.out.isBroken = s.out.isBroken || !s.out.isClosed
	// A reset is reported once. If a Write gets it, the reader gets EOF.
	s.in.isBroken = s.in.isBroken || errors.Is(err, syscall.ECONNRESET)
}

// compare checks the bytes that were read against those that were written.
func (c stream) compare(by Process, f *flow) {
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
		c.fail(Failure{Check: Stream, State: "unknown", By: by}, "%v has data, but %s has not passed that key to env.Stream (give both ends the same key)", f, course.Name(f.from))
		return
	}
	if same == len(want) {
		c.fail(Failure{Check: Stream, State: state, By: by}, "%v has %x at offset %d, which no Write has counted", f, got, f.read+same)
		return
	}
	c.fail(Failure{Check: Stream, State: state, By: by}, "%v has %x at offset %d, where %x was written", f, got, f.read+same, firstBytes(want[same:]))
}

// stall returns the stall for the first flow whose reader lacks something. An early EOF fails
// the run at once. It is judged only now, because a node may report that it has given up after its readers have noticed.
func (c stream) stall(p *Poll) *Stall {
	if c.isWaived() || p.SomeAway {
		return nil
	}
	_, isMild := c.Mildness()
	for i, f := range c.history.flows {
		written := f.written()
		isComplete := len(f.unread) == 0 && f.sawEOF == f.isClosed
		switch {
		case f.hasLostAnEnd() || p.HasPassed(Stream, i):
		case f.sawEOF && !f.isBroken && len(f.unread) > 0:
			c.fail(Failure{Check: Stream, State: "early EOF"}, "%v ends with EOF after %d of %d bytes", f, f.read, written)
		case f.hasOutlivedEOF(): // a session that is ending gets the whole recovery to close its connections
			return &Stall{Check: Stream, Index: i, State: "early EOF", Why: func() string {
				return fmt.Sprintf("%v has ended with an EOF that %s had not sent, although their session goes on", f, course.Name(f.from))
			}}
		case isComplete || f.isBroken:
		case f.reader == nil && (written == 0 || f.isClosed && !isMild): // no end would notice a broken session
		case f.reader == nil:
			return &Stall{Check: Stream, Index: i, State: "stalled", Why: func() string {
				return fmt.Sprintf("%d bytes were written to %v, but %s has not passed that stream to env.Stream", written, f, course.Name(f.to))
			}}
		case len(f.unread) > 0:
			return &Stall{Check: Stream, Index: i, State: "stalled", Why: func() string { return fmt.Sprintf("only %d of %d bytes of %v are read", f.read, written, f) }}
		default:
			return &Stall{Check: Stream, Index: i, State: "no EOF", Why: func() string { return fmt.Sprintf("%v is closed, but its reader gets no EOF", f) }}
		}
	}
	return nil
}

// checkLeftovers fails the run if a stream has delivered bytes after a failed Write that nobody has written. It waits
// for the end of the run, because a later Write that succeeds takes the place of the leftovers.
func (c stream) checkLeftovers() {
	for _, f := range c.history.flows {
		if f.isLossy || len(f.ahead) == 0 || len(f.leftovers) == 0 || f.writer.IsFaulty() || f.reader.IsFaulty() {
			continue
		}
		same := append(slices.Clip(f.leftovers), f.writing).explain(f.ahead)
		if same < len(f.ahead) {
			c.fail(Failure{Check: Stream, State: f.contentState()}, "%v has %x at offset %d, which is not what a failed Write had left to send",
				f, firstBytes(f.ahead[same:]), f.read+same)
		}
	}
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
