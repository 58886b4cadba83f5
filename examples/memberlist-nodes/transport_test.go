package gossip

import (
	"fmt"
	"net"
	"net/netip"
	"os"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/ijongo/ijongo/runtime/nodes"
)

// A message is a packet or a segment.
type message any

// A packet is a datagram.
type packet []byte

func (p packet) String() string { return fmt.Sprintf("packet of %d bytes", len(p)) }

// backlog is the length of each queue. What does not fit is lost, as in a socket.
const backlog = 64

func enqueue[T any](queue chan<- T, v T) {
	select {
	case queue <- v:
	default:
	}
}

// addressOf returns the address that stands for a node. No socket is opened.
func addressOf(id int) *net.UDPAddr {
	return &net.UDPAddr{IP: net.IP{192, 0, 2, byte(id + 1)}, Port: 7946}
}

func idOf(address string) int { return int(netip.MustParseAddrPort(address).Addr().As4()[3]) - 1 }

// A transport implements memberlist.Transport with the messages of a node.
type transport struct {
	env      *nodes.Env[message]
	packets  chan *memberlist.Packet
	accepted chan net.Conn
	streams  map[port]*stream
}

func newTransport(env *nodes.Env[message]) *transport {
	return &transport{
		env:      env,
		packets:  make(chan *memberlist.Packet, backlog),
		accepted: make(chan net.Conn, backlog),
		streams:  map[port]*stream{},
	}
}

func (t *transport) PacketCh() <-chan *memberlist.Packet { return t.packets }
func (t *transport) StreamCh() <-chan net.Conn           { return t.accepted }
func (t *transport) Shutdown() error                     { return nil }

func (t *transport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	address := addressOf(t.env.ID)
	return address.IP, address.Port, nil
}

func (t *transport) WriteTo(data []byte, address string) (time.Time, error) {
	t.env.Send(idOf(address), packet(data))
	return time.Now(), nil
}

func (t *transport) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	s := t.open(idOf(address), listener)
	select {
	case reply := <-s.inbox:
		s.remote = reply.from
		return s.connect(), nil
	case <-time.After(timeout):
		return nil, os.ErrDeadlineExceeded
	}
}

func (t *transport) Receive(from int, m message) {
	switch m := m.(type) {
	case packet:
		enqueue(t.packets, &memberlist.Packet{Buf: m, From: addressOf(from), Timestamp: time.Now()})
	case segment:
		if m.to == listener {
			enqueue(t.accepted, t.open(from, m.from).connect())
		} else if s, ok := t.streams[m.to]; ok {
			enqueue(s.inbox, m)
		}
	}
}

// open makes one end of a stream, and sends its half of the handshake.
func (t *transport) open(peer int, remote port) *stream {
	s := &stream{env: t.env, peer: peer, local: newPort(), remote: remote, inbox: make(chan segment, backlog)}
	t.streams[s.local] = s
	s.send(0, nil)
	return s
}
