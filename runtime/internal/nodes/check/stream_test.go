//go:build go1.27

package check

import (
	"io"
	"os"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A testStream is a run in which node a writes to node b.
type testStream struct {
	*testRun
	writer, reader *End
}

func openStream() testStream {
	r := play(Declared{})
	writer, _ := r.Open(&r.processes[a], b, 1)
	reader, _ := r.Open(&r.processes[b], a, 1)
	return testStream{r, writer, reader}
}

// writes makes a Write that counts n bytes.
func (s testStream) writes(text string, n int, err error) testStream {
	s.then(Event{Kind: WriteBegan, End: s.writer, Data: []byte(text)}, Event{Kind: WriteEnded, End: s.writer, Data: []byte(text), N: n, Err: err})
	return s
}

func (s testStream) reads(text string, err error) testStream {
	s.then(Event{Kind: ReadEnded, Node: b, End: s.reader, Data: []byte(text), Err: err})
	return s
}

func (s testStream) closes() testStream {
	s.then(Event{Kind: CloseBegan, End: s.writer}, Event{Kind: CloseEnded, End: s.writer})
	return s
}

func TestStreamDeliversItsBytes(t *testing.T) {
	final := Poll{Stage: FinalState}
	s := openStream().writes("abc", 3, nil).reads("ab", nil)
	s.wantStall(t, final, Stream+", stalled: only 2 of 3 bytes of stream 1 from a to b are read")
	s.reads("c", nil).closes().wantStall(t, final, Stream+", no EOF: stream 1 from a to b is closed, but its reader gets no EOF")
	s.reads("", io.EOF).wantStall(t, final, "")
	s.wantFailure(t, "")

	openStream().writes("abc", 3, nil).reads("ax", nil).
		wantFailure(t, Stream+", content: stream 1 from a to b has 78 at offset 1, where 6263 was written")
	openStream().writes("abc", 2, nil).
		wantFailure(t, Stream+", count: a Write of 3 bytes to stream 1 from a to b returns 2 and the error <nil>")

	s = openStream().writes("abc", 3, nil).closes().reads("a", io.EOF)
	s.wantStall(t, final, "")
	s.wantFailure(t, Stream+", early EOF: stream 1 from a to b ends with EOF after 1 of 3 bytes")
}

func TestAFailedWriteMaySendItsRest(t *testing.T) {
	end := Event{Kind: Ended}
	openStream().writes("abc", 1, os.ErrDeadlineExceeded).reads("ab", nil).then(end).wantFailure(t, "")
	openStream().writes("abc", 1, os.ErrDeadlineExceeded).reads("ac", nil).then(end).wantFailure(t,
		Stream+", content after a timeout: stream 1 from a to b has 63 at offset 1, which is not what a failed Write had left to send")
}

func TestAnErrorWithoutAReasonGivesUp(t *testing.T) {
	openStream().reads("", os.ErrDeadlineExceeded).wantFailure(t, "")
	openStream().reads("", io.ErrUnexpectedEOF).wantFailure(t, Mild+": b cannot read stream 1 from a to b without any fault: unexpected EOF")
}

func TestHangUp(t *testing.T) {
	final := Poll{Stage: FinalState}
	hungUp := func() testStream {
		s := openStream().writes("abc", 3, nil)
		s.then(Event{Kind: HungUp, Peers: course.Only(b), Ends: []error{io.EOF}}).waived = "a node had hung up"
		return s
	}
	hungUp().wantStall(t, final, HangUp+", no error: a has hung up, but the reader of stream 1 from a to b gets no error")
	hungUp().then(Event{Kind: Broken, Peers: course.Only(b)}).wantStall(t, final, "")
	for want, s := range map[string]testStream{
		"": hungUp().reads("abc", io.EOF),
		HangUp + `, lost data: stream 1 from a to b ends with "EOF" after 2 of the 3 bytes that were written before the close`: hungUp().reads("ab", io.EOF),
		HangUp + `, wrong error: stream 1 from a to b ends with "unexpected EOF" in place of "EOF"`:                            hungUp().reads("abc", io.ErrUnexpectedEOF),
	} {
		s.wantStall(t, final, "")
		s.wantFailure(t, want)
	}
}
