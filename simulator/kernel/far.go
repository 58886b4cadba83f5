//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// A far is what is known of a socket of a remote machine: the far end of a
// stream. Its flows are as if it were here, except that what we write does not
// stay in them.
type far struct {
	*remote
	stream         uint64
	sent, received uint64 // bytes, by us
	acked          uint64 // how many the other machine knows that we have read
	finished       bool   // it knows that no data follows
	hopeless       bool   // it will break, as nothing arrives there
	over           bool   // there is nothing more to say
}

// newFar makes the far end of a new stream.
func (r *remote) newFar(stream uint64, local, peer Addr) *socket {
	o := &socket{k: r.k, family: syscall.AF_INET, kind: syscall.SOCK_STREAM, local: local, peer: peer}
	o.far = &far{remote: r, stream: stream}
	r.k.net.wire.streams[stream] = o
	return o
}

// forget ends what is said of a stream.
func (o *socket) forget() {
	o.far.over = true
	delete(o.k.net.wire.streams, o.far.stream)
}

// ask asks for a connection, for the first time or once more.
func (r *remote) ask(s *socket, first bool) {
	n := r.k.net
	if first {
		if s.other != nil {
			s.other.forget()
		}
		n.wire.last++
		s.other = r.newFar(n.wire.last, s.peer, s.local)
		s.other.other = s
	}
	now := n.now()
	if !r.line.loses(now) {
		l, o := n.line(s.local, s.peer), s.other
		o.connected = now + l.takes(now)
		r.post(packet{packetConnect, s.local.Port, s.peer.Port, o.far.stream, s.buffers(), nil}, o.connected)
	}
}

// asked lets a far socket connect to one that listens here. O is its end if it asks once more.
func (r *remote) asked(o *socket, p packet, at instant) bool {
	if o == nil {
		k := r.k.net.machines[0]
		o = r.newFar(p.stream, Addr{IP: r.k.ip, Port: p.from}, Addr{IP: k.ip, Port: p.to})
		o.setBuffers(p.n)
		if err := k.admit(o, at); err != nil {
			o.forget()
			return err == syscall.EAGAIN
		}
	}
	r.post(packet{kind: packetAccept, stream: p.stream, n: o.other.buffers()}, o.in.line.arrival(at))
	return true
}

// accepted ends the wait of who has asked, unless it has given up.
func (o *socket) accepted(buffers uint64, at instant) bool {
	s := o.other
	switch {
	case s.in != nil: // we have asked twice
		return true
	case s.connected <= at:
		o.forget()
		return false
	}
	o.setBuffers(buffers)
	s.join(o)
	s.answered(nil, at)
	return true
}

func (o *socket) refused(at instant) {
	if o.in == nil {
		o.forget()
		o.other.answered(syscall.ECONNREFUSED, at)
	}
}

// answered is how a connect ends.
func (s *socket) answered(err error, at instant) {
	s.again.Stop()
	s.connected, s.err = at, err
	s.wake(Write, at)
}

// buffers are the sizes that were set, for sending and receiving: both machines
// need them for [socket.room].
func (s *socket) buffers() uint64 {
	return uint64(s.options[sendBuffer])<<32 | uint64(s.options[receiveBuffer])
}

func (s *socket) setBuffers(sizes uint64) {
	if sizes != 0 {
		s.setOption(sendBuffer, int(sizes>>32))
		s.setOption(receiveBuffer, int(uint32(sizes)))
	}
}

var (
	sendBuffer    = option{syscall.SOL_SOCKET, syscall.SO_SNDBUF}
	receiveBuffer = option{syscall.SOL_SOCKET, syscall.SO_RCVBUF}
)

// act does with a stream what its far end has done.
func (o *socket) act(p packet, at instant) bool {
	s := o.other
	if p.kind == packetReset {
		o.gone(at)
		return true
	}
	if o.in.size = int(o.far.sent - p.n); o.in.roomy() {
		s.wake(Write, at)
	}
	switch p.kind {
	case packetData:
		o.far.received += uint64(len(p.data))
		if s.in.deaf {
			s.hangUp(at)
			break
		}
		o.out.add(p.data, at)
		s.wake(Read, o.out.next())
	case packetFinish:
		o.finish(at)
		o.settle(at)
		if o.far.finished {
			o.forget()
		}
	}
	return true
}

// forward tells the other machine what has happened to one of its sockets.
func (o *socket) forward() {
	if o.kind == syscall.SOCK_DGRAM {
		o.forwardMail()
		return
	}
	f, c := o.in, o.far
	for i := range f.segments {
		g := &f.segments[i]
		for data := g.data; len(data) > 0 && !c.over; {
			n := len(data)
			if most := packetSize - packetHead; n > most {
				n = most
			}
			c.sent += uint64(n)
			o.post(packetData, data[:n], g.at)
			data = data[n:]
		}
		f.drop(g)
	}
	f.segments = f.segments[:0]
	switch {
	case c.over:
	case f.reset != 0:
		o.post(packetReset, nil, f.reset)
		o.forget()
	case f.fin != 0 && !c.finished:
		c.finished = true
		o.post(packetFinish, nil, f.fin)
		if o.out.fin != 0 {
			o.forget()
		}
	case o.read()-c.acked > uint64(o.out.limit/8), c.finished && o.out.deaf && o.read() != c.acked:
		o.post(packetAck, nil, f.line.arrival(o.k.net.now()))
	}
}

// post sends a packet of the stream.
func (o *socket) post(kind packetKind, data []byte, at instant) {
	o.far.acked = o.read()
	o.far.remote.post(packet{kind: kind, stream: o.far.stream, n: o.far.acked, data: data}, at)
}

// read is how many bytes we have read of what came from o.
func (o *socket) read() uint64 { return o.far.received - uint64(o.out.size) }

// breaks is how we learn that the other machine does not know the stream any more.
func (o *socket) breaks(at instant) {
	if at < never && (o.out.reset == 0 || at < o.out.reset) {
		o.out.reset = at
		o.other.wake(Read, o.out.next())
		o.other.wake(Write, at)
	}
}

// gone breaks the stream, of which nothing more is said.
func (o *socket) gone(at instant) {
	o.breaks(at)
	o.forget()
}

// expect gives up a stream if what has just been written arrives too late.
func (s *socket) expect(now instant) {
	longest := unacknowledged
	if v := s.options[option{syscall.IPPROTO_TCP, tcpUserTimeout}]; v != 0 {
		longest = time.Duration(v) * time.Millisecond
	}
	o, lost := s.other, false
	for i := range s.out.segments {
		if g := &s.out.segments[i]; g.at > now+instant(longest) {
			g.at, lost = never, true
		}
	}
	if !lost || o.far.hopeless {
		return
	}
	o.far.hopeless = true
	n := s.k.net
	time.AfterFunc(longest, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		if !o.far.over {
			s.in.late = true
			o.gone(n.now())
		}
	})
}

const (
	unacknowledged = 924600 * time.Millisecond // after so long, and 15 attempts, Linux gives up
	tcpUserTimeout = 18                        // is not in package syscall
)

// Disconnect breaks the streams with a set of machines. Both ends are told.
func (n *Network) Disconnect(machines uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	now := n.now()
	for _, k := range n.machines {
		r := k.remote
		if r == nil || machines>>uint(r.number)&1 == 0 {
			continue
		}
		for _, o := range r.streams() {
			if o.in != nil {
				o.post(packetReset, nil, r.arrival(now))
				o.gone(now)
			}
		}
	}
}

// settle breaks a stream whose far end has closed, if the last of what we have
// written came too late.
func (o *socket) settle(at instant) {
	if o.far.down && o.out.fin != 0 && o.in.size > 0 {
		o.breaks(at)
	}
}

// probes is when s notices that the other machine has forgotten the stream: when
// the last data arrives there, at once if it waits for room, or else when it asks
// whether anybody is there.
func (s *socket) probes(at instant) instant {
	next := s.out.line.last
	switch {
	case next > at:
		return next
	case !s.out.roomy():
		return at
	case s.options[option{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}] == 0:
		return never
	case next < s.connected:
		next = s.connected
	}
	idle := 2 * time.Hour
	if v := s.options[option{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}]; v != 0 {
		idle = time.Duration(v) * time.Second
	}
	for next < at {
		next += instant(idle)
	}
	return next
}
