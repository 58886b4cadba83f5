package dtls

import (
	"bytes"
	"errors"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pion/dtls/v4"
	"github.com/pion/transport/v5/deadline"
)

const (
	clientPort = 1
	serverPort = 2
)

var withPaths = dtls.WithConnectionID(dtls.RandomCIDGenerator(8), dtls.CIDPathMigrationRRC)

// A network connects ports in memory, for plain tests that need more than the two ends of a pipe.
type network struct {
	ports sync.Map // by number
}

// connect returns when both handshakes have succeeded. If lose is not nil, it chooses among the server's datagrams.
func (w *network) connect(t *testing.T, lose func([]byte) bool, options ...dtls.Option) (client, server *dtls.Conn) {
	t.Helper()
	clientOptions := []dtls.ClientOption{noLogs, dtls.WithServerName("b"), dtls.WithInsecureSkipVerify(true)}
	serverOptions := []dtls.ServerOption{noLogs, dtls.WithCertificates(certificate)}
	for _, o := range options {
		clientOptions, serverOptions = append(clientOptions, o), append(serverOptions, o)
	}
	a, b := w.listen(clientPort), w.listen(serverPort)
	b.lose = lose
	client = must(dtls.Client(a, b.addr, clientOptions...))
	server = must(dtls.Server(b, a.addr, serverOptions...))
	t.Cleanup(func() { check(t, errors.Join(client.Close(), server.Close())) })
	accepted := make(chan error)
	go func() { accepted <- server.Handshake() }()
	check(t, errors.Join(client.Handshake(), <-accepted))
	synctest.Wait()
	return client, server
}

// loseNth loses one datagram: the nth with a kind of record.
func loseNth(n int, kind string) func([]byte) bool {
	return func(packet []byte) bool {
		if !strings.Contains(describe(packet), kind) {
			return false
		}
		n--
		return n == 0
	}
}

// loseTicket loses the server's second datagram of epoch 3. The first is an ACK.
func loseTicket() func([]byte) bool { return loseNth(2, "epoch3") }

func (w *network) listen(number int) *port {
	p := &port{
		network: w,
		addr:    &net.UDPAddr{IP: net.IPv4(192, 0, 2, 1), Port: number},
		inbox:   make(chan datagram, 256),
		closed:  make(chan struct{}),
		reads:   deadline.New(),
		writes:  deadline.New(),
	}
	w.ports.Store(number, p)
	return p
}

func (w *network) port(number int) *port {
	p, _ := w.ports.Load(number)
	return p.(*port)
}

type datagram struct {
	data []byte
	from net.Addr
}

// A port is a net.PacketConn.
type port struct {
	network       *network
	addr          *net.UDPAddr
	inbox         chan datagram
	closed        chan struct{}
	reads, writes *deadline.Deadline
	lose          func([]byte) bool
	delay         atomic.Int64 // of each write, in nanoseconds
	sent          atomic.Int64
}

func (p *port) ReadFrom(buffer []byte) (int, net.Addr, error) {
	select {
	case d := <-p.inbox:
		return copy(buffer, d.data), d.from, nil
	case <-p.reads.Done():
		return 0, nil, os.ErrDeadlineExceeded
	case <-p.closed:
		return 0, nil, net.ErrClosed
	}
}

func (p *port) WriteTo(packet []byte, to net.Addr) (int, error) {
	time.Sleep(time.Duration(p.delay.Load()))
	if p.writes.Err() != nil {
		return 0, os.ErrDeadlineExceeded
	}
	p.sent.Add(1)
	if p.lose == nil || !p.lose(packet) {
		p.network.port(to.(*net.UDPAddr).Port).inbox <- datagram{bytes.Clone(packet), p.addr}
	}
	return len(packet), nil
}

func (p *port) Close() error {
	close(p.closed)
	return nil
}

func (p *port) LocalAddr() net.Addr { return p.addr }

func (p *port) SetDeadline(t time.Time) error {
	return errors.Join(p.SetReadDeadline(t), p.SetWriteDeadline(t))
}

func (p *port) SetReadDeadline(t time.Time) error {
	p.reads.Set(t)
	return nil
}

func (p *port) SetWriteDeadline(t time.Time) error {
	p.writes.Set(t)
	return nil
}
