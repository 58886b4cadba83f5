package dtls

import (
	"bytes"
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pion/dtls/v4"
	"github.com/pion/dtls/v4/pkg/protocol"
	"github.com/pion/transport/v5/dpipe"
)

// These tests need no ijongo. Each passes as long as its bug is there.

func TestResumingClientNeverResendsFinished(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		only12 := dtls.WithMaxVersion(protocol.Version1_2)
		clientOptions := []dtls.ClientOption{only12, dtls.WithSessionStore(store{})}
		serverOptions := []dtls.ServerOption{only12, dtls.WithSessionStore(store{})}

		// A full handshake gets over the loss.
		full := connect(t, "Finished", clientOptions, serverOptions)
		check(t, <-full.accepted)

		resumed := connect(t, "Finished", clientOptions, serverOptions)
		if err := <-resumed.accepted; !errors.Is(err, context.DeadlineExceeded) {
			t.Fatalf("the server's handshake ends with %v, want a timeout", err)
		}
	})
}

func TestEarlyKeyUpdateIsNeverApplied(t *testing.T) {
	for _, c := range []struct {
		name    string
		wait    time.Duration
		wantErr error
	}{
		{"before Finished is sent again", 500 * time.Millisecond, context.DeadlineExceeded},
		{"control after it", 1500 * time.Millisecond, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := connect(t, "epoch2", nil, nil) // in DTLS 1.3, only Finished has that epoch
				time.Sleep(c.wait)
				check(t, p.client.UpdateKeys(t.Context(), dtls.KeyUpdateOptions{}))
				check(t, <-p.accepted)
				if err := transfer(t, p.client, p.server); !errors.Is(err, c.wantErr) {
					t.Fatalf("the server's Read returns %v, want %v", err, c.wantErr)
				}
			})
		})
	}
}

func TestExportDropsAnUnacknowledgedTicket(t *testing.T) {
	for _, c := range []struct {
		name    string
		wait    time.Duration
		wantErr error
	}{
		{"before the ticket is sent again", 500 * time.Millisecond, context.DeadlineExceeded},
		{"control after it", 1500 * time.Millisecond, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a, b := dpipe.Pipe()
				client := must(dtls.Client(&socket{Conn: a}, a.RemoteAddr(), noLogs, dtls.WithServerName("b"),
					dtls.WithInsecureSkipVerify(true), dtls.WithSessionStore(store{})))
				defer client.Close()
				// The server's first datagram of epoch 3 is an ACK, and the second its ticket.
				first := &socket{Conn: keptOpen{b}, lose: "epoch3", after: 1}
				old := must(dtls.Server(first, b.RemoteAddr(), noLogs, dtls.WithCertificates(certificate),
					dtls.WithSessionStore(store{})))
				accepted := make(chan error)
				go func() { accepted <- old.Handshake() }()
				check(t, client.Handshake())
				check(t, <-accepted)

				time.Sleep(c.wait)
				state := must(old.ExportState())
				check(t, b.SetDeadline(time.Time{})) // the export has interrupted its reads with one
				server := must(dtls.Resume(&state, &socket{Conn: b}, b.RemoteAddr(), noLogs))
				defer server.Close()
				check(t, server.UpdateKeys(t.Context(), dtls.KeyUpdateOptions{}))
				if err := transfer(t, server, client); !errors.Is(err, c.wantErr) {
					t.Fatalf("the client's Read returns %v, want %v", err, c.wantErr)
				}
			})
		})
	}
}

func TestReplyBlocksBehindQueuedRecords(t *testing.T) {
	for _, c := range []struct {
		name    string
		records int
		wantErr error
	}{
		{"three records", 3, context.DeadlineExceeded},
		{"control with two", 2, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &network{}
				client, server := w.connect(t, loseTicket(), dtls.WithSessionStore(store{}))
				check(t, server.UpdateKeys(t.Context(), dtls.KeyUpdateOptions{}))
				for range c.records {
					must(server.Write([]byte("request")))
				}
				must(client.Read(make([]byte, 100)))
				check(t, client.SetWriteDeadline(time.Now().Add(time.Hour)))
				if _, err := client.Write([]byte("reply")); !errors.Is(err, c.wantErr) {
					t.Fatalf("the client's Write returns %v, want %v", err, c.wantErr)
				}
			})
		})
	}
}

func TestPastWriteDeadlineEndsTheConnection(t *testing.T) {
	for _, c := range []struct {
		name     string
		deadline time.Duration
		wantErr  error
	}{
		{"past deadline", time.Second, dtls.ErrConnClosed},
		{"control with a future one", time.Hour, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &network{}
				client, server := w.connect(t, nil)
				check(t, server.SetWriteDeadline(time.Now().Add(c.deadline)))
				must(server.Write([]byte("in time")))

				time.Sleep(time.Minute)
				w.port(serverPort).delay.Store(int64(time.Microsecond))
				go client.UpdateKeys(t.Context(), dtls.KeyUpdateOptions{})
				time.Sleep(time.Minute)
				w.port(serverPort).delay.Store(0)

				check(t, server.SetWriteDeadline(time.Time{}))
				if _, err := server.Write([]byte("data")); !errors.Is(err, c.wantErr) {
					t.Fatalf("the server's Write returns %v, want %v", err, c.wantErr)
				}
			})
		})
	}
}

func TestSwitchOfBothEndsCutsOffAllData(t *testing.T) {
	for _, c := range []struct {
		name           string
		serverSwitches bool
		wantErr        error
	}{
		{"both switch", true, context.DeadlineExceeded},
		{"control with only the client", false, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &network{}
				client, server := w.connect(t, nil, withPaths)
				clientPath, serverPath := must(client.AddPath(w.listen(3))), must(server.AddPath(w.listen(4)))
				check(t, clientPath.Probe(t.Context()))
				check(t, serverPath.Probe(t.Context()))
				check(t, clientPath.Switch())
				if c.serverSwitches {
					check(t, serverPath.Switch())
				}
				up, down := transfer(t, client, server), transfer(t, server, client)
				if !errors.Is(up, c.wantErr) || !errors.Is(down, c.wantErr) {
					t.Fatalf("the server's Read returns %v and the client's %v, want %v", up, down, c.wantErr)
				}
			})
		})
	}
}

func TestExportDropsAnAcknowledgedKeyUpdate(t *testing.T) {
	for _, c := range []struct {
		name    string
		wait    time.Duration
		wantErr error
	}{
		{"before the ticket is sent again", 500 * time.Millisecond, context.DeadlineExceeded},
		{"control after it", 1500 * time.Millisecond, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &network{}
				old, server := w.connect(t, loseTicket(), dtls.WithSessionStore(store{}))
				check(t, server.UpdateKeys(t.Context(), dtls.KeyUpdateOptions{}))
				time.Sleep(c.wait)
				client := resume(t, old, w, clientPort)
				if err := transfer(t, server, client); !errors.Is(err, c.wantErr) {
					t.Fatalf("the client's Read returns %v, want %v", err, c.wantErr)
				}
			})
		})
	}
}

func TestResumedServerNeverAcknowledgesFinished(t *testing.T) {
	for _, c := range []struct {
		name        string
		wait        time.Duration
		wantRepeats int
	}{
		{"before Finished is sent again", 500 * time.Millisecond, 60},
		{"control after it", 1500 * time.Millisecond, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &network{}
				_, old := w.connect(t, loseNth(1, "epoch3"))
				time.Sleep(c.wait)
				resume(t, old, w, serverPort)
				time.Sleep(time.Hour)
				before := w.port(clientPort).sent.Load()
				time.Sleep(time.Hour)
				if repeats := int(w.port(clientPort).sent.Load() - before); repeats != c.wantRepeats {
					t.Fatalf("the idle client sends %d datagrams in the second hour, want %d", repeats, c.wantRepeats)
				}
			})
		})
	}
}

func TestProbeNeverReturnsAfterFourKeyUpdates(t *testing.T) {
	for _, c := range []struct {
		name    string
		updates int
		wantErr error
	}{
		{"four updates", 4, context.DeadlineExceeded},
		{"control with three", 3, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := &network{}
				// The server acknowledges Finished, and then the request for a connection ID.
				client, _ := w.connect(t, loseNth(2, "epoch3"), withPaths)
				path := must(client.AddPath(w.listen(3)))
				ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
				defer cancel()
				probed := make(chan error)
				go func() { probed <- path.Probe(ctx) }()
				synctest.Wait()
				for range c.updates {
					check(t, client.UpdateKeys(t.Context(), dtls.KeyUpdateOptions{}))
				}
				if err := <-probed; !errors.Is(err, c.wantErr) {
					t.Fatalf("Probe returns %v, want %v", err, c.wantErr)
				}
			})
		})
	}
}

// resume moves a connection to a new Conn on the same port.
func resume(t *testing.T, old *dtls.Conn, w *network, port int) *dtls.Conn {
	t.Helper()
	state := must(old.ExportState())
	conn := must(dtls.Resume(&state, w.listen(port), old.RemoteAddr(), noLogs))
	t.Cleanup(func() { check(t, conn.Close()) })
	check(t, conn.Handshake())
	return conn
}

// transfer writes once a minute for ten minutes, and returns the error of the peer's first Read.
func transfer(t *testing.T, from, to *dtls.Conn) error {
	t.Helper()
	for range 10 {
		time.Sleep(time.Minute)
		_, err := from.Write([]byte("data"))
		check(t, err)
	}
	check(t, to.SetReadDeadline(time.Now().Add(time.Hour)))
	_, err := to.Read(make([]byte, 100))
	return err
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

type pair struct {
	client, server *dtls.Conn
	accepted       chan error // the result of the server's handshake, which may take an hour
}

// connect returns when the client's handshake has succeeded. The client loses its first datagram with a kind of record.
func connect(t *testing.T, lose string, clientOptions []dtls.ClientOption, serverOptions []dtls.ServerOption) pair {
	t.Helper()
	a, b := dpipe.Pipe()
	clientOptions = append(clientOptions, noLogs, dtls.WithServerName("b"), dtls.WithInsecureSkipVerify(true))
	serverOptions = append(serverOptions, noLogs, dtls.WithCertificates(certificate))
	p := pair{
		client:   must(dtls.Client(&socket{Conn: a, lose: lose}, a.RemoteAddr(), clientOptions...)),
		server:   must(dtls.Server(&socket{Conn: b}, b.RemoteAddr(), serverOptions...)),
		accepted: make(chan error, 1),
	}
	t.Cleanup(func() { check(t, errors.Join(p.client.Close(), p.server.Close())) })
	go func() {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		p.accepted <- p.server.HandshakeContext(ctx)
	}()
	check(t, p.client.Handshake())
	return p
}

// A socket makes a net.PacketConn of one end of a pipe.
type socket struct {
	net.Conn
	lose  string // the kind of record of the one datagram that is lost
	after int    // how many such datagrams pass first
}

func (s *socket) ReadFrom(buffer []byte) (int, net.Addr, error) {
	n, err := s.Read(buffer)
	return n, s.RemoteAddr(), err
}

func (s *socket) WriteTo(packet []byte, _ net.Addr) (int, error) {
	if s.lose != "" && strings.Contains(describe(packet), s.lose) {
		s.after--
		if s.after == -1 {
			return len(packet), nil
		}
	}
	return s.Write(bytes.Clone(packet))
}

// keptOpen lets another Conn use the pipe after an export.
type keptOpen struct{ net.Conn }

func (keptOpen) Close() error { return nil }
