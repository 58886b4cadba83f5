//go:build linux

package kernel

import (
	"cmp"
	"syscall"
)

// join connects two sockets. A stream gets its flows.
func (s *socket) join(o *socket) {
	s.joined, o.joined = true, true
	if s.other, o.other = o, s; !s.stream() {
		return
	}
	s.out, o.out = &flow{limit: s.room()}, &flow{limit: o.room()}
	s.in, o.in = o.out, s.out
	if n := s.k.net; s.inet() {
		s.out.line, o.out.line = n.line(s.local, s.peer), n.line(o.local, o.peer)
	}
}

// room is how much s can write before the other end reads.
func (s *socket) room() int {
	if s.unix() {
		return s.option(sendBuffer)
	}
	return cmp.Or(s.options[sendBuffer], tcpSend) + cmp.Or(s.other.options[receiveBuffer], tcpReceive)
}

// resize is called when the size of a buffer of s has changed.
func (s *socket) resize(now instant) {
	if s.in == nil {
		return
	}
	s.out.limit, s.in.limit = s.room(), s.other.room()
	s.wake(Write, now)
	s.other.wake(Write, now)
}

// The rest is about TCP. Its state follows from the flows.

// end returns what s knows of its connection by now. It has to be joined.
func (s *socket) end(now instant) tcpEnd {
	f := s.in
	return tcpEnd{sentFIN: s.shut[Write], gotFIN: f.finished(now), isBroken: f.reset.passed(now), timedOut: f.late, isTold: f.told}
}

// established reports whether s has a connection that is neither reset nor finished by both ends.
func (s *socket) established(now instant) bool {
	return s.in != nil && s.connected <= now && !s.end(now).isOver()
}

// over reports whether s has no connection, and is not waiting for one: Linux's TCP_CLOSE.
func (s *socket) over(now instant) bool {
	return s.listener == nil && s.connected <= now && !s.established(now)
}

// refuses reports whether data that arrives for s is answered by a reset.
func (s *socket) refuses() bool { return s.in.deaf || s.shut[Read] && s.shut[Write] }

func (s *socket) readTCP(p []byte, peek bool, now instant) (int, error) {
	switch {
	case s.connected > now:
		return 0, syscall.EAGAIN
	case s.in == nil && !s.connecting:
		return 0, syscall.ENOTCONN
	case s.in == nil:
		return 0, s.takeError(now)
	case s.in.unread(now):
		s.in.greeting = !s.passive && !s.out.used
		n, _ := s.in.read(p, now, peek)
		if s.in.roomy() {
			s.other.wake(Write, now)
		}
		return n, nil
	case s.in.finished(now):
		return 0, nil
	case s.in.reset.passed(now) || s.shut[Read]:
		return 0, s.takeError(now)
	}
	return 0, syscall.EAGAIN
}

func (s *socket) writeTCP(p []byte, now instant) (int, error) {
	if err := s.takeError(now); err != nil {
		return 0, err
	}
	switch o := s.other; {
	case s.connected > now:
		return 0, syscall.EAGAIN
	case s.in == nil || !s.end(now).mayWrite():
		return 0, syscall.EPIPE
	case len(p) == 0:
		return 0, nil
	case o.refuses():
		o.reject(s.out.line.arrival(now))
		return min(len(p), s.out.limit), nil
	}
	n := s.out.write(p, now)
	if n == 0 {
		return 0, syscall.EAGAIN
	}
	s.other.wake(Read, s.out.next())
	s.watchWindow()
	return n, nil
}

// reject resets the connection at both ends, as data has arrived that nobody will read.
func (s *socket) reject(at instant) {
	s.hangUp(at)
	if !s.in.deaf && s.in.reset == 0 {
		s.in.reset = at
	}
}

// finish tells the other end that no more data comes.
func (s *socket) finish(now instant) {
	if s.out.fin == 0 && s.out.reset == 0 {
		s.out.fin = s.out.line.arrival(now)
		s.other.wake(Read, s.out.next())
	}
}

// hangUp sends the other end a reset.
func (s *socket) hangUp(now instant) {
	if s.out.reset == 0 {
		s.out.abort(s.out.line.arrival(now), s.other)
		s.other.wake(Read, s.out.next())
		s.other.wake(Write, s.out.reset)
	}
}

// leaveTCP is what closing does to a connection. Closing without having read
// everything resets it, and so does SO_LINGER with a time of zero.
func (s *socket) leaveTCP(now instant) {
	seconds, set := s.options[linger]
	abort := !s.over(now) && (s.in.unread(now) || set && seconds == 0)
	inFlight := s.in.arriving(now)
	s.in.ignore()
	if s.other.wake(Write, now); abort {
		s.hangUp(now)
		return
	}
	if s.finish(now); inFlight != 0 {
		s.hangUp(inFlight)
	}
}

func (s *socket) shutdownTCP(read, write bool, now instant) error {
	switch {
	case s.over(now):
		return syscall.ENOTCONN
	case s.listener != nil:
		if read {
			s.stopListening(now)
			s.wake(Read, now)
		}
	case s.in == nil:
		s.stopConnecting()
		s.connected, s.err = now, syscall.ECONNRESET
		s.wake(Write, now)
	default:
		s.connecting = false
		if s.shutdown(read, write, now); write {
			s.finish(now)
		}
	}
	return nil
}
