//go:build linux

package kernel

import "syscall"

// join connects two ends of a stream.
func (s *socket) join(o *socket) {
	n := s.k.net
	s.other, o.other = o, s
	s.out = &flow{line: n.line(s.local, s.peer), limit: s.room(o)}
	o.out = &flow{line: n.line(o.local, o.peer), limit: o.room(s)}
	s.in, o.in = o.out, s.out
}

// room is how much can be written to o before somebody reads there.
func (s *socket) room(o *socket) int {
	if !s.inet() {
		return unixBuffers
	}
	send, receive := tcpSend, tcpReceive
	if v := s.options[sendBuffer]; v != 0 {
		send = v
	}
	if v := o.options[receiveBuffer]; v != 0 {
		receive = v
	}
	return send + receive
}

func (s *socket) readStream(p []byte, peek bool) (int, error) {
	now := s.k.net.now()
	if s.in == nil {
		return 0, syscall.ENOTCONN
	}
	if n := s.in.read(p, now, peek); n > 0 || len(p) == 0 {
		if s.in.roomy() {
			s.other.wake(Write, now)
		}
		return n, nil
	}
	switch {
	case s.in.fin.passed(now) || s.shut:
		return 0, nil
	case s.in.reset.passed(now):
		return 0, s.broken(nil)
	}
	return 0, syscall.EAGAIN
}

func (s *socket) writeStream(p []byte) (int, error) {
	now := s.k.net.now()
	switch {
	case s.out == nil:
		return 0, syscall.ENOTCONN
	case s.in != nil && s.in.reset.passed(now):
		return 0, s.broken(syscall.EPIPE)
	case s.out.fin != 0 || s.out.deaf && !s.inet():
		return 0, syscall.EPIPE
	case s.out.deaf: // what arrives there is answered by a reset
		s.other.hangUp(s.out.line.arrival(now))
		return len(p), nil
	}
	n := s.out.write(p, now)
	if n == 0 && len(p) > 0 {
		return 0, syscall.EAGAIN
	}
	s.other.wake(Read, s.out.next())
	return n, nil
}

// broken is how a call fails after a reset: the first is told, later ones get
// err, as all do who knew that the other end had finished.
func (s *socket) broken(err error) error {
	if s.in.fin != 0 || s.in.told {
		return err
	}
	s.in.told = true
	if s.in.late {
		return syscall.ETIMEDOUT
	}
	return syscall.ECONNRESET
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
		s.out.reset = s.out.line.arrival(now)
		s.other.wake(Read, s.out.next())
		s.other.wake(Write, s.out.reset)
	}
}

// leave is what closing does to a connection. Who closes without having read
// everything breaks it.
func (s *socket) leave(now instant) {
	rude, late := false, instant(0)
	if s.in != nil {
		if len(s.in.segments) > 0 {
			late = s.in.segments[0].at
		}
		rude = s.in.unread(now)
		s.in.ignore()
		s.other.wake(Write, now)
	}
	if s.out == nil {
		return
	}
	if linger, ok := s.options[option{syscall.SOL_SOCKET, syscall.SO_LINGER}]; ok && linger == 0 {
		rude = true
	}
	if rude {
		s.hangUp(now)
		return
	}
	s.finish(now)
	if late != 0 {
		s.hangUp(late)
	}
}

// Shutdown ends one direction of a connection, or both.
func (k *Kernel) Shutdown(fd, how int) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	now := k.net.now()
	switch {
	case d.listener != nil && how != syscall.SHUT_WR: // whoever accepts hears of it
		d.shut = true
		d.wake(Read, now)
		return nil
	case d.in == nil || d.out == nil:
		return syscall.ENOTCONN
	}
	if how != syscall.SHUT_WR {
		d.shut = true
		d.wake(Read, now)
	}
	if how != syscall.SHUT_RD {
		d.finish(now)
	}
	return nil
}
