//go:build go1.26

package sockets

import (
	"bytes"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"syscall"
	"time"
)

// A stream is one end of a TCP connection. It is a [net.Conn].
type stream struct {
	endpoint
	remote        netip.AddrPort
	peer          *stream // nil until the SYN has arrived
	isEstablished bool
	hasHeard      bool  // a segment other than a reset has arrived
	err           error // why the connection is broken, or nil

	numbered  int       // the segments that it has sent in order
	latest    *Packet   // the last of them
	written   int       // bytes
	limit     int       // how many bytes the peer's window admits in all
	isWriting bool      // a Write is in progress, and others have to wait
	wroteEOF  bool      // it has sent a FIN
	lost      []*Packet // the segments to send again; a timer is set unless it is nil
	pause     time.Duration

	expected int       // the number of the next segment
	early    []*Packet // the segments that have overtaken it
	unread   bytes.Buffer
	read     int // bytes
	reported int // the value of read at the latest window update
	gotEOF   bool
}

func (h *Host) newStream(port uint16, remote netip.AddrPort) *stream {
	s := &stream{endpoint: h.newEndpoint(port), remote: remote, limit: h.Window}
	h.streams = append(h.streams, s)
	return s
}

func (s *stream) isOpen() bool { return !s.closed && s.err == nil }

func (s *stream) unlist() {
	s.host.streams = slices.DeleteFunc(s.host.streams, func(other *stream) bool { return other == s })
}

// abort breaks this end of the connection.
func (s *stream) abort(errno syscall.Errno) {
	if s.err == nil {
		s.err = errno
		s.unlist()
	}
}

func (s *stream) label(p *Packet) *Packet {
	p.from = s
	p.to = s.peer
	p.number = s.numbered
	return p
}

func (s *stream) send(p *Packet) {
	s.host.Machine.Transmit(nodeAt(s.remote), s.label(p))
	if p.kind == synAck || p.kind == data || p.kind == fin {
		s.numbered++
		s.latest = p
	}
}

// Lose tells the sender of a packet that the world has lost it.
func (p *Packet) Lose() {
	s := p.from
	if s == nil || p.arrived || s.host.hasEnded {
		return
	}
	if s.lost == nil {
		s.pause = min(max(2*s.pause, s.host.FirstPause), s.host.LongestPause)
		s.host.Machine.Schedule(s.pause, s.resend)
	}
	s.lost = append(s.lost, p)
}

// resend sends the lost segments again. It stops if one is lost at once, so that a partition costs little.
func (s *stream) resend() {
	lost := s.lost
	s.lost = nil
	for _, p := range lost {
		switch {
		case p.arrived, s.err != nil && p.kind != rst:
		case s.lost != nil:
			s.lost = append(s.lost, p)
		default:
			s.host.Machine.Transmit(nodeAt(s.remote), p)
		}
	}
}

func (s *stream) receive(p *Packet) {
	p.from.pause = 0 // as after an acknowledgment
	s.hasHeard = s.hasHeard || p.kind != rst
	switch p.kind {
	case rst:
		s.abort(syscall.ECONNRESET)
	case window:
		s.limit = max(s.limit, p.limit)
	default:
		s.early = append(s.early, p)
		s.assemble()
	}
	s.wake()
}

// assemble takes the segments that are next in order.
func (s *stream) assemble() {
	for {
		i := slices.IndexFunc(s.early, func(p *Packet) bool { return p.number == s.expected })
		if i < 0 {
			return
		}
		s.unread.Write(s.early[i].Data)
		s.gotEOF = s.early[i].kind == fin
		s.isEstablished = true
		s.expected++
		s.early = slices.Delete(s.early, i, i+1)
	}
}

// take returns up to so many bytes, which stay valid until the next segment arrives.
func (s *stream) take(most int) ([]byte, error) {
	err := s.await(&s.readDeadline, func() bool { return most == 0 || s.unread.Len() > 0 || s.gotEOF || s.err != nil })
	switch {
	case err != nil:
		return nil, s.opError("read", err)
	case most == 0:
		return nil, nil
	case s.unread.Len() > 0: // Linux keeps what has arrived before a reset
	case s.gotEOF:
		return nil, io.EOF
	default:
		return nil, s.opError("read", os.NewSyscallError("read", s.err))
	}
	data := s.unread.Next(most)
	s.read += len(data)
	if 2*(s.read-s.reported) >= s.host.Window && s.err == nil && !s.gotEOF {
		s.reported = s.read
		s.send(&Packet{kind: window, limit: s.read + s.host.Window})
	}
	return data, nil
}

func (s *stream) write(b []byte) (done int, err error) {
	if err := s.await(&s.writeDeadline, func() bool { return !s.isWriting }); err != nil {
		return 0, s.opError("write", err)
	}
	s.isWriting = true
	for done < len(b) && err == nil {
		err = s.await(&s.writeDeadline, func() bool { return s.written < s.limit || s.err != nil || s.wroteEOF })
		switch {
		case err != nil:
		case s.wroteEOF:
			err = os.NewSyscallError("write", syscall.EPIPE)
		case s.err != nil:
			err = os.NewSyscallError("write", s.err)
		default:
			n := min(len(b)-done, s.limit-s.written)
			if s.host.Splits && done == 0 {
				n = (n + 1) / 2
			}
			s.sendData(b[done : done+n])
			done += n
		}
	}
	s.isWriting = false
	s.wake()
	return done, s.opError("write", err)
}

// mostSegments is how many segments of a stream are under way before further writes join the last one.
const mostSegments = 16

func (s *stream) sendData(b []byte) {
	s.written += len(b)
	if s.numbered-s.peer.expected >= mostSegments && !s.latest.arrived {
		s.latest.Data = append(s.latest.Data, b...)
		return
	}
	s.send(&Packet{kind: data, Data: bytes.Clone(b)})
}

// closingSegment returns the segment that the closing of the stream sends, or nil. As on Linux, unread data makes it a reset.
func (s *stream) closingSegment() *Packet {
	switch {
	case s.err != nil || s.peer == nil:
		return nil
	case s.unread.Len() > 0:
		return &Packet{kind: rst}
	case s.wroteEOF:
		return nil
	}
	return &Packet{kind: fin}
}

func (s *stream) Close() error {
	if err := s.close(); err != nil {
		return s.opError("close", err)
	}
	if p := s.closingSegment(); p != nil {
		s.send(p)
	}
	s.unlist()
	return nil
}

// CloseWrite is like the method of a [net.TCPConn].
func (s *stream) CloseWrite() error {
	err := s.check()
	if err == nil && s.err == nil && !s.wroteEOF {
		s.send(&Packet{kind: fin})
		s.wroteEOF = true
		s.wake()
	}
	return s.opError("close", err)
}

func (s *stream) opError(op string, err error) error {
	if err == nil {
		return nil
	}
	return &net.OpError{Op: op, Net: "tcp", Source: s.LocalAddr(), Addr: s.RemoteAddr(), Err: err}
}

func (s *stream) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(s.local) }
func (s *stream) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(s.remote) }
