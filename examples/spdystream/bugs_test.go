package spdystream

import (
	"io"
	"net"
	"net/http"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/moby/spdystream"
	"github.com/moby/spdystream/spdy"
)

// These tests need no ijongo. Each passes as long as its bug is there. Some use the real clock, because that of
// testing/synctest stands still while a goroutine waits for a mutex, and a bubble must not leave goroutines behind.

const patience = time.Second

func TestPriorityReordersData(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := connect(t, nil)
		writer, reader := p.open(t)
		reader.SetPriority(7)
		io.WriteString(writer, "a")
		io.WriteString(writer, "b")
		synctest.Wait()
		reader.SetPriority(0)
		io.WriteString(writer, "c")
		synctest.Wait()

		got := make([]byte, 3)
		if _, err := io.ReadFull(reader, got); string(got) != "acb" {
			t.Errorf("the reader gets %q, %v", got, err)
		}
	})
}

func TestPingsStopBothDirections(t *testing.T) {
	p := connect(t, nil)
	p.open(t)
	p.open(t)
	a, b := p.open(t) // stream 5 has the same worker as the first ping
	var writers sync.WaitGroup
	for session, s := range map[*spdystream.Connection]*spdystream.Stream{p.client: a, p.server: b} {
		s.Write([]byte{0})
		go session.Ping()
		time.Sleep(patience / 4)
		writers.Go(func() {
			for range 2 * spdystream.QUEUE_SIZE {
				s.Write([]byte{0})
			}
		})
	}
	time.Sleep(patience / 4) // the readers are late

	go io.Copy(io.Discard, a)
	go io.Copy(io.Discard, b)
	if returns(writers.Wait) {
		t.Error("all writes have returned")
	}
}

func TestSplitHeaderEndsTheSession(t *testing.T) {
	const fitting = 32<<10 - 1423 - len("....") - len("....pad....") // the window, less the dictionary and the name
	for _, size := range []int{fitting - 1, fitting, fitting + 1} {
		synctest.Test(t, func(t *testing.T) {
			p := connect(t, func(c net.Conn) net.Conn { return splittingConn{c} })
			go p.client.CreateStream(http.Header{"Pad": {strings.Repeat("x", size)}}, nil, false)
			synctest.Wait()
			select {
			case <-p.server.CloseChan():
				if size != fitting {
					t.Errorf("%d bytes end the session too", size)
				}
			case <-p.accepted:
				if size == fitting {
					t.Error("the stream arrives")
				}
			}
		})
	}
}

func TestDataAfterTheReplyIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := net.Pipe()
		p := serve(t, a, slowConn{b})
		writer, reader := p.create(t)
		go reader.SendReply(nil, false)
		if err := writer.Wait(); err != nil {
			t.Fatal(err)
		}
		io.WriteString(writer, "first")
		time.Sleep(patience)
		io.WriteString(writer, "second")
		writer.Close()
		if got, err := io.ReadAll(reader); string(got) != "second" || err != nil {
			t.Errorf("the reader gets %q, %v", got, err)
		}
	})
}

func TestLateRefusalStopsOtherStreams(t *testing.T) {
	p := connect(t, nil)
	reader, writer := p.open(t)
	refused, accepted := p.createOnWorkerOf(t, reader)
	if err := refused.WaitTimeout(time.Millisecond); err != spdystream.ErrTimeout {
		t.Fatal(err)
	}
	accepted.Refuse()
	expectNoDelivery(t, writer, reader)
}

func TestEarlyResetStopsOtherStreams(t *testing.T) {
	p := connect(t, nil)
	writer, reader := p.open(t)
	abandoned, _ := p.createOnWorkerOf(t, writer)
	abandoned.Reset()
	expectNoDelivery(t, writer, reader)
}

func TestRefusedDataStopsOtherStreams(t *testing.T) {
	p := connect(t, nil)
	writer, reader := p.open(t)
	refused, accepted := p.createOnWorkerOf(t, writer)
	accepted.Refuse()
	refused.Write([]byte{0}) // it has not seen the refusal
	if err := refused.Wait(); err != spdystream.ErrReset {
		t.Fatal(err)
	}
	expectNoDelivery(t, writer, reader)
}

func TestFailedCreateKeepsTheConnection(t *testing.T) {
	a, b := net.Pipe()
	p := serve(t, a, b)
	b.Close()
	time.Sleep(patience / 4) // for Serve to return
	if _, err := p.client.CreateStream(nil, nil, false); err == nil {
		t.Fatal("CreateStream succeeds")
	}
	p.client.Close()
	if err := p.client.Wait(patience); err != spdystream.ErrTimeout {
		t.Errorf("Wait returns %v", err)
	}
	if _, err := a.Read(nil); err != io.EOF {
		t.Errorf("the connection was closed: %v", err)
	}
}

func TestIdleTimeoutWaitsForAWrite(t *testing.T) {
	link := new(stoppableConn)
	p := connect(t, func(c net.Conn) net.Conn {
		link.Conn, link.closed = c, make(chan struct{})
		return link
	})
	s, _ := p.open(t)
	link.isStopped.Store(true)
	go s.Write([]byte{0})
	p.client.SetIdleTimeout(patience / 4)
	if returns(func() { <-link.closed }) {
		t.Error("the connection is closed")
	}
}

func TestWaitsOutliveTheSession(t *testing.T) {
	p := connect(t, nil)
	s, _ := p.create(t)
	p.server.Close()
	<-p.client.CloseChan()
	if returns(func() { s.Wait() }) {
		t.Error("Wait returns")
	}
	if returns(func() { p.client.FindStream(2) }) {
		t.Error("FindStream returns")
	}
}

func TestFinishedStreamIsKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := connect(t, nil)
		created, accepted := p.open(t)
		created.Close()
		synctest.Wait()
		accepted.WriteData(nil, true)
		synctest.Wait()
		if p.server.FindStream(accepted.Identifier()) == nil {
			t.Error("the stream is gone")
		}
	})
}

// The caller has to come between two statements of Serve, so this test tries many streams. None of them is closed.
func TestFindStreamMissesAnOpenStream(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	for began := time.Now(); time.Since(began) < time.Minute; {
		p := connect(t, nil)
		go func() {
			for range cap(p.accepted) {
				p.client.CreateStream(nil, nil, false)
			}
		}()
		var missed atomic.Uint32
		var finders sync.WaitGroup
		for range 4 {
			finders.Go(func() {
				for i := range uint32(cap(p.accepted)) {
					if p.server.FindStream(2*i+1) == nil {
						missed.Store(2*i + 1)
					}
				}
			})
		}
		finders.Wait()
		p.close()
		if missed.Load() != 0 {
			return
		}
	}
	t.Error("all streams are found")
}

// Two calls have to meet between two statements, so this test tries many. Its peer answers each ping, but a second
// one with the same ID only after a pause: two answers at once can make the library panic.
func TestConcurrentPingNeverReturns(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	a, b := net.Pipe()
	defer a.Close()
	client := newSession(t, a, false, spdystream.NoOpStreamHandler)
	peer, err := spdy.NewFramer(b, b)
	if err != nil {
		t.Fatal(err)
	}
	for began := time.Now(); time.Since(began) < time.Minute; {
		const calls = 64
		var pings sync.WaitGroup
		for range calls {
			pings.Go(func() { client.Ping() })
		}
		counts := map[uint32]int{}
		for range calls {
			frame, err := peer.ReadFrame()
			if err != nil {
				t.Fatal(err)
			}
			counts[frame.(*spdy.PingFrame).Id]++
		}
		for id, count := range counts {
			peer.WriteFrame(&spdy.PingFrame{Id: id})
			for range count - 1 {
				time.Sleep(patience)
				peer.WriteFrame(&spdy.PingFrame{Id: id})
			}
		}
		if len(counts) < calls && !returns(pings.Wait) {
			return
		}
		pings.Wait()
	}
	t.Error("all pings return")
}

// A slowConn returns from each Write a moment after the peer has got the data.
type slowConn struct{ net.Conn }

func (c slowConn) Write(b []byte) (int, error) {
	defer time.Sleep(time.Millisecond)
	return c.Conn.Write(b)
}

// A splittingConn sends the last byte of each Write by itself.
type splittingConn struct{ net.Conn }

func (c splittingConn) Write(b []byte) (int, error) {
	if len(b) < 2 {
		return c.Conn.Write(b)
	}
	n, err := c.Conn.Write(b[:len(b)-1])
	if err != nil {
		return n, err
	}
	last, err := c.Conn.Write(b[n:])
	return n + last, err
}

// A stoppableConn can block each Write until Close, as a full socket to a dead peer does.
type stoppableConn struct {
	net.Conn
	isStopped atomic.Bool
	closing   sync.Once
	closed    chan struct{}
}

func (c *stoppableConn) Write(b []byte) (int, error) {
	if c.isStopped.Load() {
		<-c.closed
	}
	return c.Conn.Write(b)
}

func (c *stoppableConn) Close() error {
	c.closing.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

// A pair is the two ends of a session. The server's handler passes its streams on without a reply.
type pair struct {
	client, server *spdystream.Connection
	accepted       chan *spdystream.Stream
	close          func()
}

// connect returns a pair on a pipe. Unless wrap is nil, it changes the client's end.
func connect(t *testing.T, wrap func(net.Conn) net.Conn) *pair {
	a, b := net.Pipe()
	if wrap != nil {
		a = wrap(a)
	}
	return serve(t, a, b)
}

func serve(t *testing.T, a, b net.Conn) *pair {
	p := &pair{accepted: make(chan *spdystream.Stream, 1000)}
	p.client = newSession(t, a, false, spdystream.NoOpStreamHandler)
	p.server = newSession(t, b, true, func(s *spdystream.Stream) { p.accepted <- s })
	p.close = func() {
		a.Close()
		b.Close()
	}
	t.Cleanup(p.close)
	return p
}

func newSession(t *testing.T, conn net.Conn, isServer bool, handle spdystream.StreamHandler) *spdystream.Connection {
	session, err := spdystream.NewConnection(conn, isServer)
	if err != nil {
		t.Fatal(err)
	}
	go session.Serve(handle)
	return session
}

// create returns both ends of a stream that has no reply yet.
func (p *pair) create(t *testing.T) (created, accepted *spdystream.Stream) {
	created, err := p.client.CreateStream(nil, nil, false)
	if err != nil {
		t.Fatal(err)
	}
	return created, <-p.accepted
}

// createOnWorkerOf is like create, for a stream whose frames go to the same worker as those of another.
func (p *pair) createOnWorkerOf(t *testing.T, other *spdystream.Stream) (created, accepted *spdystream.Stream) {
	for (uint32(p.client.PeekNextStreamId())-other.Identifier())%spdystream.FRAME_WORKERS != 0 {
		p.open(t)
	}
	return p.create(t)
}

func (p *pair) open(t *testing.T) (created, accepted *spdystream.Stream) {
	created, accepted = p.create(t)
	if err := accepted.SendReply(nil, false); err != nil {
		t.Fatal(err)
	}
	if err := created.Wait(); err != nil {
		t.Fatal(err)
	}
	return created, accepted
}

func expectNoDelivery(t *testing.T, writer, reader *spdystream.Stream) {
	if _, err := writer.Write([]byte{0}); err != nil {
		t.Fatal(err)
	}
	if returns(func() { reader.ReadData() }) {
		t.Error("the other stream still delivers")
	}
}

// returns reports whether f returns in time.
func returns(f func()) bool {
	done := make(chan struct{})
	go func() {
		f()
		close(done)
	}()
	select {
	case <-done:
		return true
	case <-time.After(patience):
		return false
	}
}
