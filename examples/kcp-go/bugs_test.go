package kcp

import (
	"bytes"
	"errors"
	"io"
	"net"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/xtaci/kcp-go/v5"
)

// These tests need no ijongo. Each passes as long as its bug is there.

func TestOtherShardCountsCorruptTheStream(t *testing.T) {
	for _, test := range []struct {
		data, parity int // of the receiver
		corrupts     bool
	}{{3, 1, false}, {0, 0, true}} {
		near, far := pipe()
		writer, listener := dial(t, 1, near, 3, 1), listen(t, far, test.data, test.parity)
		near.hold(1) // the second packet is lost
		write(t, writer, "aaaa", "bbbb", "cccc")
		time.Sleep(pause)
		write(t, writer, "eeee")

		got := read(accept(t, listener), time.Second)
		if t.Logf("%q", got); len(got) != 16 || (got != "aaaabbbbcccceeee") != test.corrupts {
			t.Errorf("with %d+%d shards, the server reads %q", test.data, test.parity, got)
		}
	}
}

func TestOldShardsCorruptTheNextSession(t *testing.T) {
	near, far := pipe()
	old, listener := dial(t, 1, near, 3, 1), listen(t, far, 3, 1)
	write(t, old, "hello")
	writer := accept(t, listener)
	far.hold(2, 3) // the third shard and the parity are on their way when the client dials again
	write(t, writer, "old1", "old2", "old3")
	time.Sleep(pause)
	old.Close()

	reader := dial(t, 2, near, 3, 1)
	far.release()
	far.release()
	write(t, reader, "hello")
	write(t, accept(t, listener), "aaaa", "bbbb", "cccc")

	got := read(reader, time.Second)
	if t.Logf("%q", got); len(got) != 12 || got == "aaaabbbbcccc" {
		t.Errorf("the client reads %q", got)
	}
}

func TestStaleWindowStopsTheSender(t *testing.T) {
	for _, loses := range []bool{false, true} {
		near, far := pipe()
		writer, listener := dial(t, 1, near, 0, 0), listen(t, far, 0, 0)
		const tick = 150 * time.Millisecond // outlasts the receiver's interval
		far.hold(0, 1)                      // two acknowledgments with an open window are late
		write(t, writer, "a")
		time.Sleep(tick)
		write(t, writer, "b")
		time.Sleep(tick)
		write(t, writer, string(make([]byte, 100_000)))
		time.Sleep(tick) // the window is closed
		far.release()    // the sender goes beyond it
		time.Sleep(tick) // those segments are acknowledged, but una stays
		far.release()    // the sender takes the window for open
		if loses {
			far.hold(0) // the update that reopens the window
		}

		if size := len(read(accept(t, listener), 2*time.Second)); (size < 100_002) != loses {
			t.Fatalf("the server reads %d bytes", size)
		}
		if sent := near.count() + far.count(); loses {
			time.Sleep(5 * time.Second)
			if near.count()+far.count() > sent {
				t.Error("the session still tries")
			}
		}
	}
}

func TestTryReadEndsBeforeTheData(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	for began := time.Now(); time.Since(began) < time.Minute; {
		near, far := pipe()
		reader, writer := dial(t, 1, near, 0, 0), dial(t, 1, far, 0, 0)
		far.hold(0)
		write(t, writer, "a")
		for far.count() == 0 {
			runtime.Gosched()
		}
		go func() {
			far.release()
			reader.Close()
		}()

		b := make([]byte, 1)
		var err error
		for err == nil {
			_, err = reader.TryRead(b)
		}
		writer.Close()
		if n, _ := reader.TryRead(b); n > 0 && errors.Is(err, io.ErrClosedPipe) {
			return
		}
	}
	t.Error("no data follows the error")
}

func TestThrottledWriteIgnoresDeadlineAndClose(t *testing.T) {
	near, _ := pipe()
	writer := dial(t, 1, near, 0, 0)
	writer.SetRateLimit(50_000)
	began := time.Now()
	writer.SetWriteDeadline(began.Add(100 * time.Millisecond))
	time.AfterFunc(200*time.Millisecond, func() { writer.Close() })
	if _, err := writer.Write(make([]byte, 200_000)); err != nil || time.Since(began) < 2*time.Second {
		t.Errorf("Write returns %v after %v", err, time.Since(began))
	}
}

// pause lets packets arrive, and is shorter than the time after which they are sent again.
const pause = 30 * time.Millisecond

// A socket is one end of a link in memory, which keeps the order of the packets that it does not hold.
type socket struct {
	net.PacketConn // its other methods are not called
	peer           *socket

	sending sync.Mutex
	sent    int
	holds   map[int]bool // by the number of the packet
	held    [][]byte

	receiving sync.Mutex
	receiver  func([]byte, net.Addr, error)
}

var address = &net.UDPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 1}

func pipe() (near, far *socket) {
	near, far = &socket{holds: map[int]bool{}}, &socket{holds: map[int]bool{}}
	near.peer, far.peer = far, near
	return near, far
}

func (s *socket) SetPacketReceiver(f func([]byte, net.Addr, error)) {
	s.receiving.Lock()
	defer s.receiving.Unlock()
	s.receiver = f
}

func (s *socket) WriteTo(b []byte, _ net.Addr) (int, error) {
	s.sending.Lock()
	defer s.sending.Unlock()
	if s.holds[s.sent] {
		s.held = append(s.held, bytes.Clone(b))
	} else {
		s.peer.receive(bytes.Clone(b))
	}
	s.sent++
	return len(b), nil
}

func (s *socket) receive(b []byte) {
	s.receiving.Lock()
	defer s.receiving.Unlock()
	if s.receiver != nil {
		s.receiver(b, address, nil)
	}
}

// hold keeps back some of the packets that are sent from now on, counted from 0.
func (s *socket) hold(packets ...int) {
	s.sending.Lock()
	defer s.sending.Unlock()
	for _, i := range packets {
		s.holds[s.sent+i] = true
	}
}

// release delivers the oldest packet that is held.
func (s *socket) release() {
	s.sending.Lock()
	defer s.sending.Unlock()
	s.peer.receive(s.held[0])
	s.held = s.held[1:]
}

func (s *socket) count() int {
	s.sending.Lock()
	defer s.sending.Unlock()
	return s.sent
}

func cipher(t *testing.T) kcp.BlockCrypt {
	block, err := kcp.NewAESGCMCrypt(make([]byte, 16))
	if err != nil {
		t.Fatal(err)
	}
	return block
}

func dial(t *testing.T, conv uint32, conn *socket, data, parity int) *kcp.UDPSession {
	s, err := kcp.NewConn4(conv, address, cipher(t), data, parity, false, conn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	s.SetNoDelay(0, 100, 0, 1) // the defaults, but no congestion control
	return s
}

func listen(t *testing.T, conn *socket, data, parity int) *kcp.Listener {
	listener, err := kcp.ServeConn(cipher(t), data, parity, conn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	return listener
}

func accept(t *testing.T, listener *kcp.Listener) *kcp.UDPSession {
	s, err := listener.AcceptKCP()
	if err != nil {
		t.Fatal(err)
	}
	s.SetNoDelay(0, 100, 0, 1)
	return s
}

func write(t *testing.T, s *kcp.UDPSession, texts ...string) {
	for _, text := range texts {
		if _, err := io.WriteString(s, text); err != nil {
			t.Fatal(err)
		}
	}
}

// read returns all that arrives within some time.
func read(s *kcp.UDPSession, d time.Duration) string {
	s.SetReadDeadline(time.Now().Add(d))
	b, _ := io.ReadAll(s) // ends with the timeout
	return string(b)
}
