package gossip

import (
	"fmt"
	"math/rand/v2"
	"net"

	"github.com/ijongo/ijongo/runtime/nodes"
)

// A port names one end of a stream.
type port uint64

const listener port = 0

// newPort returns a random port, so that a restarted node does not continue a stream of its earlier life.
func newPort() port { return port(rand.Uint64() | 1) }

// A segment is a part of a stream. Number 0 is the handshake, and any later segment without data ends the stream.
type segment struct {
	from, to port
	number   int
	data     []byte
}

func (s segment) String() string { return fmt.Sprintf("segment %d of %d bytes", s.number, len(s.data)) }

// A stream is one end of a connection. Like TCP, it delivers a prefix of what the other end has written. Nothing is
// sent again, so after a lost segment the reader waits until its deadline.
type stream struct {
	env           *nodes.Env[message]
	peer          int
	local, remote port
	inbox         chan segment
}

func (s *stream) send(number int, data []byte) {
	s.env.Send(s.peer, segment{from: s.local, to: s.remote, number: number, data: data})
}

// connect returns the library's side of the stream. It is a pipe, which implements deadlines.
func (s *stream) connect() net.Conn {
	conn, pipe := net.Pipe()
	go s.sendFrom(pipe)
	go s.deliverTo(pipe)
	return conn
}

func (s *stream) sendFrom(pipe net.Conn) {
	buf := make([]byte, 1400)
	for number := 1; ; number++ {
		n, err := pipe.Read(buf)
		s.send(number, buf[:n])
		if err != nil {
			return
		}
	}
}

func (s *stream) deliverTo(pipe net.Conn) {
	defer pipe.Close()
	next := 1
	for m := range s.inbox {
		if m.from != s.remote || m.number != next {
			continue
		}
		if len(m.data) == 0 {
			return
		}
		if _, err := pipe.Write(m.data); err != nil { // the library has closed its side
			return
		}
		next++
	}
}
