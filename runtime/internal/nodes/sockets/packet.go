//go:build go1.27

package sockets

import (
	"fmt"
	"net/netip"
)

// A Packet is a datagram, the news that nobody has got one, or a segment of a stream. The world may deliver one twice,
// without a copy.
type Packet struct {
	Data []byte

	source, target netip.AddrPort
	kind           kind
	isConnected    bool    // the socket that has sent the datagram; no other would hear of a refusal
	arrived        bool    // of a segment
	starts         int     // of the sender's host
	from, to       *stream // to is nil in a SYN, and from in a refusal
	refuses        *Packet // the segment that an RST answers, or nil
	number         int     // counts the segments that have to arrive in order
	limit          int     // of a window update: how many bytes the receiver may send in all
}

type kind uint8

const (
	datagram kind = iota
	unreachable
	syn
	synAck
	data
	fin
	rst
	window
)

// Kind returns the name by which a step selects the packet, as in "lose every SYN".
func (p *Packet) Kind() string {
	return [...]string{"datagram", "unreachable", "SYN", "SYN-ACK", "data", "FIN", "RST", "window"}[p.kind]
}

// IsDatagram reports whether the packet is one that a library has written to a UDP socket.
func (p *Packet) IsDatagram() bool { return p.kind == datagram }

// IsSegment reports whether the packet belongs to a stream.
func (p *Packet) IsSegment() bool { return p.kind >= syn }

// HasData reports whether the packet carries what a library has written.
func (p *Packet) HasData() bool { return p.kind == datagram || p.kind == data }

// AwaitsConnect reports whether the packet is for a call of [Host.Connect] that may still come, so that nobody refuses
// it. A SYN always is, because its sender would only dial again.
func (p *Packet) AwaitsConnect(mayConnectUDP bool) bool {
	sender := nodeAt(p.source)
	isForPair := int(p.target.Port()) == firstPairPort+sender && sender != nodeAt(p.target)
	return isForPair && (p.kind == syn || p.kind == datagram && mayConnectUDP)
}

// Refuse lets the packet arrive at a machine that has no socket for it, and returns the answer, or nil.
func (p *Packet) Refuse() *Packet {
	isDuplicate := p.arrived
	p.arrived = p.IsSegment()
	answer := &Packet{kind: unreachable, source: p.target, target: p.source, starts: p.starts}
	switch {
	case p.isConnected:
	case !isDuplicate && (p.kind == syn || p.kind == synAck || p.kind == data):
		answer.kind, answer.to, answer.refuses = rst, p.from, p
	default:
		return nil
	}
	return answer
}

func (p *Packet) String() string {
	if !p.HasData() {
		return p.Kind()
	}
	if len(p.Data) == 1 {
		return fmt.Sprintf("%s of 1 byte %x", p.Kind(), p.Data)
	}
	const shown = 8
	return fmt.Sprintf("%s of %d bytes %x", p.Kind(), len(p.Data), p.Data[:min(len(p.Data), shown)])
}
