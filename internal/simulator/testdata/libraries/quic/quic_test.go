// Package quic sends a megabyte with quic-go, which uses UDP segmentation where it is offered.
package quic

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/quic-go/quic-go"
)

var payload = bytes.Repeat([]byte("0123456789abcdef"), 1<<16)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func listen(address string) *quic.Listener {
	public, private, _ := ed25519.GenerateKey(nil)
	certificate := must(x509.CreateCertificate(rand.Reader, &x509.Certificate{}, &x509.Certificate{}, public, private))
	return must(quic.ListenAddr(address, &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: private}}, NextProtos: []string{"test"},
	}, nil))
}

// serve answers each connection with whether it has got the payload.
func serve(l *quic.Listener) {
	for {
		conn, err := l.Accept(context.Background())
		if err != nil {
			return
		}
		stream := must(conn.AcceptStream(context.Background()))
		fmt.Fprint(stream, bytes.Equal(must(io.ReadAll(stream)), payload))
		stream.Close()
	}
}

func send(address string) error {
	conn := must(quic.DialAddr(context.Background(), address, &tls.Config{InsecureSkipVerify: true, NextProtos: []string{"test"}}, nil))
	defer conn.CloseWithError(0, "")
	stream := must(conn.OpenStream())
	must(stream.Write(payload))
	stream.Close()
	switch answer, stats := must(io.ReadAll(stream)), conn.ConnectionStats(); {
	case string(answer) != "true":
		return errors.New("the server has got other bytes")
	case !conn.ConnectionState().GSO:
		return errors.New("segmentation is not used")
	case stats.PacketsLost != 0:
		return fmt.Errorf("%d of %d packets are lost", stats.PacketsLost, stats.PacketsSent)
	}
	return nil
}

func TestLoopback(t *testing.T) {
	l := listen("127.0.0.1:0")
	defer l.Close()
	go serve(l)
	if err := send(l.Addr().String()); err != nil {
		t.Error(err)
	}
}

// FuzzMachines is for runs without faults.
func FuzzMachines(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Machine("server", func() { serve(listen(":443")) })
		c.Finally("the payload is sent", func() error {
			for range 5 {
				if err := send("server:443"); err != nil {
					c.Violated("no packet is lost", "%v", err)
				}
			}
			return nil
		})
	})
}
