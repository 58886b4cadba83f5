package quicgo

// These tests need no ijongo, and pass as long as their bugs are there. They use the network of quic-go's own tests.

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/testutils/simnet"
)

const latency = 10 * time.Millisecond

var serverAddr = &net.UDPAddr{IP: net.IPv4(192, 0, 2, 2), Port: 443}

// A pair is a client and a server on a network that loses nothing.
type pair struct {
	t        *testing.T
	network  *simnet.Simnet
	tls      *tls.Config
	client   *quic.Transport
	server   *quic.Transport
	listener *quic.EarlyListener
}

func newPair(t *testing.T, config *quic.Config) *pair {
	p := &pair{t: t, network: &simnet.Simnet{Router: &simnet.PerfectRouter{}}, tls: tlsConfig()}
	t.Cleanup(func() { must(p.network.Close()) })
	p.client = p.transport(&net.UDPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 1})
	p.server = p.transport(serverAddr)
	p.listen(config)
	return p
}

func (p *pair) transport(addr *net.UDPAddr) *quic.Transport {
	socket := p.network.NewEndpoint(addr, simnet.NodeBiDiLinkSettings{Latency: latency})
	transport := &quic.Transport{Conn: socket, StatelessResetKey: &quic.StatelessResetKey{1}}
	p.t.Cleanup(func() { must(errors.Join(transport.Close(), socket.Close())) })
	return transport
}

func (p *pair) listen(config *quic.Config) {
	p.listener = get(p.server.ListenEarly(p.tls, config))
}

// restart makes the server forget its connections, and keep its keys.
func (p *pair) restart(config *quic.Config) {
	must(p.server.Close())
	p.server = p.transport(serverAddr)
	p.listen(config)
}

// connect returns both ends of a connection, once the client has got a ticket for 0-RTT.
func (p *pair) connect(config *quic.Config) (dialed, accepted *quic.Conn) {
	dialed = get(p.client.Dial(p.t.Context(), serverAddr, p.tls, config))
	accepted = get(p.listener.Accept(p.t.Context()))
	time.Sleep(time.Second)
	return dialed, accepted
}

func get[T any](value T, err error) T {
	must(err)
	return value
}

func TestHandshakeCompleteBlocksAfterFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t, &quic.Config{Allow0RTT: true})
		p.connect(nil)
		must(p.server.Close())
		conn := get(p.client.DialEarly(t.Context(), serverAddr, p.tls, nil))
		<-conn.Context().Done()
		select {
		case <-conn.HandshakeComplete():
			t.Fatal("HandshakeComplete has noticed the failure")
		case <-time.After(time.Hour):
			t.Logf("HandshakeComplete blocks an hour after %q", context.Cause(conn.Context()))
		}
	})
}

func TestStatelessResetIsIgnoredAfterMigration(t *testing.T) {
	// lose returns why a connection ends whose server has restarted.
	lose := func(migrate bool) (err error) {
		synctest.Test(t, func(t *testing.T) {
			p := newPair(t, nil)
			conn, accepted := p.connect(nil)
			stream := get(conn.OpenUniStream())
			if migrate {
				addr := &net.UDPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 2}
				path := get(conn.AddPath(p.transport(addr)))
				must(path.Probe(t.Context()))
				must(path.Switch())
				get(stream.Write(make([]byte, 100)))
				time.Sleep(time.Second)
				if accepted.RemoteAddr().String() != addr.String() {
					t.Fatal("the server has not followed")
				}
			}
			p.restart(nil)
			restarted := time.Now()
			get(stream.Write(make([]byte, 100)))
			<-conn.Context().Done()
			err = context.Cause(conn.Context())
			resets := p.server.Conn.(*simnet.SimConn).Stats().PacketsSent
			if resets == 0 {
				t.Fatal("the server has sent no stateless reset")
			}
			t.Logf("migrate=%t: %q after %v and %d resets", migrate, err, time.Since(restarted), resets)
		})
		return err
	}
	if _, ok := errors.AsType[*quic.StatelessResetError](lose(false)); !ok {
		t.Error("a stateless reset does not work without a migration either")
	}
	if _, ok := errors.AsType[*quic.IdleTimeoutError](lose(true)); !ok {
		t.Error("the connection has not waited for its idle timeout")
	}
}

func TestTicketOfOtherVersionIsUsed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t, &quic.Config{Allow0RTT: true, Versions: []quic.Version{quic.Version2}})
		if first, _ := p.connect(nil); first.ConnectionState().Version != quic.Version2 {
			t.Fatal("the ticket is not from version 2")
		}
		// Only a ticket lets DialEarly return before it has heard from the server.
		began := time.Now()
		conn := get(p.client.DialEarly(t.Context(), serverAddr, p.tls, nil))
		if time.Since(began) > 0 || conn.ConnectionState().Version != quic.Version1 {
			t.Fatal("the client has not used the ticket with version 1")
		}
		_, err := conn.NextConnection(t.Context())
		if err == nil || err.Error() != "closing connection to switch to a different QUIC version" {
			t.Errorf("the connection has not ended with the internal error: %v", err)
		}
	})
}

func TestRejectedStreamIsReset(t *testing.T) {
	// request returns what the server reads from the first stream after a rejection of 0-RTT.
	request := func(closed bool) (err error) {
		synctest.Test(t, func(t *testing.T) {
			p := newPair(t, &quic.Config{Allow0RTT: true})
			p.connect(nil)
			p.restart(nil)
			conn := get(p.client.DialEarly(t.Context(), serverAddr, p.tls, nil))
			rejected := get(conn.OpenStream())
			get(rejected.Write([]byte("request")))
			if closed {
				must(rejected.Close())
			}
			if _, err := io.ReadAll(rejected); !errors.Is(err, quic.Err0RTTRejected) {
				t.Fatalf("0-RTT is not rejected: %v", err)
			}
			conn = get(conn.NextConnection(t.Context()))
			stream := get(conn.OpenStream())
			get(stream.Write([]byte("request")))
			must(stream.Close())
			rejected.CancelWrite(resetCode)
			time.Sleep(time.Second)
			_, err = io.ReadAll(get(get(p.listener.Accept(t.Context())).AcceptStream(t.Context())))
		})
		return err
	}
	if err := request(false); err != nil {
		t.Errorf("without Close, the request fails too: %v", err)
	}
	if e, ok := errors.AsType[*quic.StreamError](request(true)); !ok || e.ErrorCode != resetCode {
		t.Errorf("the new stream is not reset: %v", e)
	}
}

// writeAfterCancellation fills the window of a connection with an answer that both ends cancel, the server with a
// reliable size. It returns the error of writing to a second stream, which the client reads.
func writeAfterCancellation(t *testing.T, config *quic.Config, stopAfter time.Duration) (err error) {
	const window = 10_000
	synctest.Test(t, func(t *testing.T) {
		config.InitialConnectionReceiveWindow = window
		p := newPair(t, config)
		conn, accepted := p.connect(config)
		unread := get(conn.OpenStream())
		must(unread.Close())
		first := get(accepted.AcceptStream(t.Context()))
		get(io.ReadAll(first))
		get(first.Write(make([]byte, window)))
		first.SetReliableBoundary()
		time.Sleep(time.Second)
		first.CancelWrite(resetCode)
		time.AfterFunc(stopAfter, func() { unread.CancelRead(stopCode) })

		go func() {
			if stream, err := conn.AcceptUniStream(t.Context()); err == nil {
				_, _ = io.Copy(io.Discard, stream) // ends with the connection
			}
		}()
		second := get(accepted.OpenUniStream())
		must(second.SetWriteDeadline(time.Now().Add(time.Hour)))
		_, err = second.Write(make([]byte, window))
	})
	return err
}

func TestCrossingCancellationsLeakCredit(t *testing.T) {
	config := &quic.Config{KeepAlivePeriod: 10 * time.Second}
	if err := writeAfterCancellation(t, config, 0); err != nil {
		t.Errorf("without partial delivery, the Write fails too: %v", err)
	}
	config.EnableStreamResetPartialDelivery = true
	if err := writeAfterCancellation(t, config, 0); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("the Write has not waited for an hour: %v", err)
	}
}

func TestCancelReadWithholdsCredit(t *testing.T) {
	config := &quic.Config{}
	if err := writeAfterCancellation(t, config, time.Second); err != nil {
		t.Errorf("without partial delivery, the Write fails too: %v", err)
	}
	config.EnableStreamResetPartialDelivery = true
	err := writeAfterCancellation(t, config, time.Second)
	if _, ok := errors.AsType[*quic.IdleTimeoutError](err); !ok {
		t.Errorf("the Write has not waited for the idle timeout: %v", err)
	}
}
