package yamux

import (
	"net"
	"testing"
	"time"

	"github.com/hashicorp/yamux"
)

// This test needs no ijongo, and passes as long as the bug is there. It uses the real clock, because that of
// testing/synctest stands still while a goroutine waits for a mutex.
func TestReadIgnoresItsDeadline(t *testing.T) {
	a, b := net.Pipe()
	link := &stallingConn{Conn: a, stalled: make(chan struct{}), resume: make(chan struct{})}
	client, server := connect(t, link, b)
	writer, reader := open(t, client, server)

	go writer.Write(make([]byte, bodySize))
	<-link.stalled
	const patience = 10 * time.Millisecond
	began := time.Now()
	reader.SetReadDeadline(began.Add(patience))
	time.AfterFunc(50*patience, func() { close(link.resume) })
	n, err := reader.Read(make([]byte, bodySize))
	if n != bodySize || err != nil {
		t.Errorf("Read returns %d and %v after %v, before the rest of the frame has come", n, err, time.Since(began))
	}
}

const bodySize = 1000

// A stallingConn stalls in the middle of a frame's body.
type stallingConn struct {
	net.Conn
	stalled, resume chan struct{}
}

func (c *stallingConn) Write(b []byte) (int, error) {
	if len(b) != bodySize {
		return c.Conn.Write(b)
	}
	n, err := c.Conn.Write(b[:bodySize/2])
	if err != nil {
		return n, err
	}
	close(c.stalled)
	<-c.resume
	rest, err := c.Conn.Write(b[n:])
	return n + rest, err
}

func connect(t *testing.T, a, b net.Conn) (client, server *yamux.Session) {
	client, err := yamux.Client(a, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	server, err = yamux.Server(b, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return client, server
}

func open(t *testing.T, client, server *yamux.Session) (opened, accepted *yamux.Stream) {
	opened, err := client.OpenStream()
	if err != nil {
		t.Fatal(err)
	}
	accepted, err = server.AcceptStream()
	if err != nil {
		t.Fatal(err)
	}
	return opened, accepted
}
