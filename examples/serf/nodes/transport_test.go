package nodes

import (
	"bytes"
	"errors"
	"net"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/ijongo/ijongo/runtime/nodes"
)

// A transport is a memberlist.Transport. It hands memberlist what arrives at the node's sockets.
type transport struct {
	env      *nodes.Env[any]
	udp      net.PacketConn
	tcp      net.Listener
	packets  chan *memberlist.Packet
	accepted chan net.Conn
}

func newTransport(env *nodes.Env[any]) *transport {
	const backlog = 64 // also holds what arrives while memberlist shuts down
	t := &transport{env: env, packets: make(chan *memberlist.Packet, backlog), accepted: make(chan net.Conn, backlog)}
	t.udp = must(env.ListenPacket("udp", ""))
	t.tcp = must(env.Listen("tcp", ""))
	go t.readPackets()
	go t.accept()
	return t
}

func (t *transport) readPackets() {
	buffer := make([]byte, 2048)
	for {
		n, from, err := t.udp.ReadFrom(buffer)
		if err != nil {
			return
		}
		t.packets <- &memberlist.Packet{Buf: bytes.Clone(buffer[:n]), From: from, Timestamp: time.Now()}
	}
}

func (t *transport) accept() {
	for {
		conn, err := t.tcp.Accept()
		if err != nil {
			return
		}
		t.accepted <- conn
	}
}

func (t *transport) PacketCh() <-chan *memberlist.Packet { return t.packets }
func (t *transport) StreamCh() <-chan net.Conn           { return t.accepted }
func (t *transport) Shutdown() error                     { return errors.Join(t.udp.Close(), t.tcp.Close()) }

func (t *transport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return t.env.Addr().Addr().AsSlice(), int(t.env.Addr().Port()), nil
}

func (t *transport) WriteTo(data []byte, address string) (time.Time, error) {
	_, err := t.udp.WriteTo(data, net.UDPAddrFromAddrPort(nodes.Addr(nodes.ID(address))))
	return time.Now(), err
}

func (t *transport) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	return t.env.DialTimeout("tcp", address, timeout)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
