//go:build linux

package kernel

import "encoding/binary"

// A packet is what the kernels of two machines in different processes say to
// each other. The numbers lie in the first 24 bytes, and data follows:
//
//	kind 1, orphan 1, request 2, from 2, to 2, stream 8, n 8
type packet struct {
	kind     packetKind
	orphan   byte   // if it has not left yet and its program has ended: 1 + how often it was lost
	from, to uint16 // ports
	request  uint16 // for which the data was written
	stream   uint64 // its number, which both machines use
	n        uint64
	data     []byte
}

// A packetKind is what a packet says. "read" is how many bytes of the stream the
// sender has read so far, which makes room for more.
//
//	kind         says                                 n                    if nobody is there
//	connect      may I have a stream to this port?    sizes of buffers     refuse
//	accept       yes                                  sizes of buffers     reset
//	refuse       nobody listens
//	data         the next bytes of a stream           read                 reset
//	ack          only n                               read
//	finish       no data follows                      read                 reset
//	reset        the stream is broken
//	datagram     one datagram                         address, if many    unreachable
//	unreachable  nobody has got the datagram
//	up           the machine has started              when it started
//	down         its program has ended                when it ended
//	off          it has lost power                    when it did
//	probe        is the stream still known?                                reset
//	buffers      their sizes have changed             sizes of buffers
//	askWindow    is your receive buffer full?
//	window       the answer                           since when, or 0
//
// Up, down and off are bookkeeping, and no fault affects them: with their help a machine
// acts for the kernel of another one that has no process. So are askWindow and window, which
// make up for the acknowledgments that are not sent.
//
// A listener without room does not answer, and neither does a machine that is
// off: who wants to connect asks again.
type packetKind byte

const (
	packetConnect packetKind = 1 + iota
	packetAccept
	packetRefuse
	packetData
	packetAck
	packetFinish
	packetReset
	packetDatagram
	packetUnreachable
	packetUp
	packetDown
	packetOff
	packetProbe
	packetBuffers
	packetAskWindow
	packetWindow
)

// answers are what a kernel says if nobody is there for a packet.
var answers = [...]packetKind{
	packetConnect:  packetRefuse,
	packetAccept:   packetReset,
	packetData:     packetReset,
	packetFinish:   packetReset,
	packetDatagram: packetUnreachable,
	packetProbe:    packetReset,
	packetWindow:   0, // the last one
}

// answer is what a kernel says if nobody is there for p. Its kind may be 0.
func (p *packet) answer() packet {
	return packet{kind: answers[p.kind], from: p.to, to: p.from, stream: p.stream}
}

// packetHead is the size of a packet's numbers. At most slowBytes of data follow.
const packetHead = 24

func (p *packet) appendTo(b []byte) []byte {
	b = append(b, byte(p.kind), p.orphan)
	b = binary.LittleEndian.AppendUint16(b, p.request)
	b = binary.LittleEndian.AppendUint16(b, p.from)
	b = binary.LittleEndian.AppendUint16(b, p.to)
	b = binary.LittleEndian.AppendUint64(b, p.stream)
	b = binary.LittleEndian.AppendUint64(b, p.n)
	return append(b, p.data...)
}

func parsePacket(b []byte) packet {
	le := binary.LittleEndian
	return packet{
		kind: packetKind(b[0]), orphan: b[1], request: le.Uint16(b[2:]),
		from: le.Uint16(b[4:]), to: le.Uint16(b[6:]),
		stream: le.Uint64(b[8:]), n: le.Uint64(b[16:]),
		data: b[packetHead:],
	}
}
