//go:build linux

package kernel

import "syscall"

// A far is what is known of a socket of a remote machine: the far end of a
// stream. Its flows are as if it were here, except that what we write does not
// stay in them.
type far struct {
	*remote
	stream         uint64
	sent, received uint64 // bytes, by us
	acked          uint64 // how many the other machine knows that we have read
	finished       bool   // it knows that no data follows
	over           bool   // there is nothing more to say

	outbound, inbound sender

	heard     instant // when a packet of the stream last got through
	probes    int     // unanswered since then
	probeAt   instant
	stopProbe func() // nil if there is no keep-alive timer
}

// newFar makes the far end of a new stream.
func (r *remote) newFar(stream uint64, local, peer Addr) *socket {
	o := &socket{k: r.k, family: syscall.AF_INET, kind: syscall.SOCK_STREAM, local: local, peer: peer}
	o.far = &far{remote: r, stream: stream}
	o.far.inbound = sender{line: &r.line, owner: o, inbound: true}
	r.k.net.wire.streams[stream] = o
	r.open = append(r.open, o)
	return o
}

// forget ends what is said of a stream.
func (o *socket) forget() {
	o.far.over = true
	o.far.unwatch()
	o.far.open = without(o.far.open, o)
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
	late := r.jitter()
	if !r.line.loses() {
		l, o := n.line(s.local, s.peer), s.other
		o.connected = now + l.takes() + late
		r.post(packet{kind: packetConnect, from: s.local.Port, to: s.peer.Port, stream: o.far.stream, n: s.buffers()}, o.connected)
	}
}

// asked lets a far socket connect to one that listens here. O is its end if it asks once more.
func (r *remote) asked(o *socket, p packet, at instant) bool {
	if started(p.stream) > r.since { // it has overtaken the news
		r.down, r.off = false, false
	}
	if o == nil {
		r.supersede(p, at)
		k := r.k.net.machines[0]
		o = r.newFar(p.stream, Addr{IP: r.k.ip, Port: p.from}, Addr{IP: k.ip, Port: p.to})
		o.setBuffers(p.n)
		if err := k.admit(o, at); err != nil {
			o.forget()
			return err == syscall.EAGAIN
		}
		o.establish()
	}
	o.far.outbound.send(packet{kind: packetAccept, stream: p.stream, n: o.other.buffers()}, at)
	return true
}

// supersede resets the stream that has the same ports as a new one: the other machine has
// forgotten it, and says so when our kernel challenges its SYN (RFC 5961, section 4).
func (r *remote) supersede(p packet, at instant) {
	for _, o := range r.open {
		if o.in != nil && o.local.Port == p.from && o.peer.Port == p.to {
			o.gone(at)
			return
		}
	}
}

// establish is called when a far end has been joined with our socket.
func (o *socket) establish() {
	o.far.outbound = sender{line: &o.in.line, owner: o}
	o.other.watch()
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
	o.establish()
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

// act does with a stream what its far end has done.
func (o *socket) act(p packet, at instant) bool {
	s := o.other
	switch p.kind {
	case packetReset:
		o.gone(at)
		return true
	case packetAskWindow:
		o.far.tell(packetWindow, s.fullSince(), at)
		return true
	case packetWindow:
		s.windowClosed(instant(p.n), at)
		return true
	}
	if o.far.heard = max(o.far.heard, at); p.kind == packetProbe {
		return true
	}
	if p.kind == packetBuffers {
		o.setBuffers(p.n)
		o.resize(at)
		return true
	}
	if o.in.size = int(o.far.sent - p.n); o.in.roomy() {
		s.wake(Write, at)
	}
	switch p.kind {
	case packetData:
		o.far.received += uint64(len(p.data))
		if s.refuses() {
			s.reject(at)
			break
		}
		o.journalArrival(len(p.data), at)
		o.out.add(p.data, o.out.line.arrival(at), p.request)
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
		if !c.over {
			c.sent += uint64(len(g.data))
			o.post(packet{kind: packetData, request: g.request, data: g.data}, g.at)
		}
		f.drop(g)
	}
	f.segments = f.segments[:0]
	switch {
	case c.over:
	case f.reset != 0:
		c.outbound.discard() // it does not wait for what has not left, or was lost
		o.post(packet{kind: packetReset}, f.reset)
		o.forget()
	case f.fin != 0 && !c.finished:
		c.finished = true
		o.post(packet{kind: packetFinish}, f.fin)
		if o.out.fin != 0 {
			o.forget()
		}
	case o.read()-c.acked > uint64(o.out.limit/8), c.finished && o.out.deaf && o.read() != c.acked:
		o.post(packet{kind: packetAck}, o.k.net.now())
	}
}

// post sends a packet of the stream that leaves at an instant.
func (o *socket) post(p packet, leaves instant) {
	o.far.acked = o.read()
	p.stream, p.n = o.far.stream, o.far.acked
	o.far.outbound.send(p, leaves)
}

// read is how many bytes we have read of what came from o.
func (o *socket) read() uint64 { return o.far.received - uint64(o.out.size) }

// breaks is how we learn that the other machine does not know the stream any more.
func (o *socket) breaks(at instant) {
	ended := o.out.finished(at) && o.other.shut[Write] // by both ends
	if !ended && (o.out.reset == 0 || at < o.out.reset) {
		o.out.abort(at, o.other)
		o.other.wake(Read, o.out.next())
		o.other.wake(Write, at)
	}
}

// gone breaks the stream, of which nothing more is said.
func (o *socket) gone(at instant) {
	o.far.outbound.discard()
	o.far.inbound.discard()
	o.breaks(at)
	o.forget()
}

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
				r.reset(o.far.stream, now)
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
