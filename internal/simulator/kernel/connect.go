//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"time"
)

// Connect begins to connect a TCP socket and answers EINPROGRESS; after a Wait for
// Write, the option SO_ERROR says how it went. A unix socket connects at once. A datagram
// socket, which needs nobody's consent, gets the address for its writes.
func (k *Kernel) Connect(fd int, to Addr) error {
	d, err := k.getSocket(fd)
	defer k.unlock()
	if err != nil {
		return err
	}
	if err := d.checkFamily(to); err != nil {
		return err
	}
	now := k.net.now()
	switch {
	case d.family == syscall.AF_NETLINK:
		return nil
	case d.unix():
		for err = d.connectUnix(to, now); d.block(Write, err); {
			err = d.connectUnix(to, k.net.now())
		}
		return err
	case !d.stream():
		return d.aim(to)
	case d.connecting:
		return d.outcome(now, syscall.EALREADY)
	case d.in != nil || d.listener != nil:
		return syscall.EISCONN
	}
	if err := d.aim(to); err != nil {
		return err
	}
	d.connecting, d.err = true, nil
	if d.knock(0); d.nonblock {
		return syscall.EINPROGRESS
	}
	return d.outcome(k.net.now(), syscall.EINPROGRESS)
}

// outcome is how a connect has ended, or busy if it has not.
func (d *descriptor) outcome(now instant, busy error) error {
	for ; d.connected > now; now = d.k.net.now() {
		if !d.block(Write, syscall.EAGAIN) {
			return busy
		}
	}
	d.connecting = false
	if d.established(now) {
		return nil
	}
	err := d.takeError(now)
	if d.in == nil { // it may try again
		d.stopConnecting()
		d.other, d.connected = nil, 0
		d.dissolve()
	}
	if err == nil {
		return syscall.ECONNABORTED
	}
	return err
}

// aim sets the address of the other end of an IP socket, and its own if it has none.
func (s *socket) aim(to Addr) error {
	from, to, _, err := s.route(to)
	if err != nil {
		return err
	}
	before := s.peer
	switch s.peer = to; {
	case !s.bound && s.bind(from) != nil:
		if s.peer = before; s.stream() {
			return syscall.EADDRNOTAVAIL
		}
		return syscall.EAGAIN
	case s.stream() && s.duplicates(from):
		s.peer = before
		return syscall.EADDRNOTAVAIL
	case s.local.IP.IsUnspecified():
		s.rebind(from.IP)
	}
	return nil
}

// duplicates reports whether another connection has the addresses and ports that s is to have.
func (s *socket) duplicates(from Addr) bool {
	return slices.ContainsFunc(s.k.bound[s.port()], func(o *socket) bool {
		return o != s && o.peer == s.peer && o.local.IP == from.IP && !o.over(s.k.net.present())
	})
}

// disconnect is connect with AF_UNSPEC: a datagram socket has no peer any more.
func (k *Kernel) disconnect(fd int) error {
	d, err := k.getSocket(fd)
	defer k.unlock()
	switch {
	case err != nil:
		return err
	case d.tcp():
		k.net.refuse("connect with AF_UNSPEC on a TCP socket" + caller())
		return syscall.EOPNOTSUPP
	case d.connects():
		return syscall.EINVAL
	case d.unix():
		d.associate(nil, k.net.now())
	default:
		d.dissolve()
	}
	return nil
}

// dissolve takes back what aim has done.
func (s *socket) dissolve() {
	if s.peer = (Addr{}); !s.bound {
		return
	}
	if !s.ownIP {
		s.rebind(s.any().IP)
	}
	if !s.ownPort {
		s.k.release(s)
		s.bound, s.local.Port = false, 0
	}
}

// How often Linux sends a SYN, and how long it waits after the first one. Then it
// waits twice as long.
const (
	knocks   = 7
	patience = time.Second
)

// unanswered is when the outcome of a connect is known that nobody has answered.
const unanswered = 1<<63 - 1

// knock sends a SYN, after so many before. A listener that is full does not answer.
func (s *socket) knock(times int) {
	n := s.k.net
	now := n.now()
	to := n.to(s.k, s.peer)
	if to.remote != nil {
		s.wait(times)
		to.remote.ask(s, times == 0)
	} else {
		there, back := n.line(s.local, s.peer), n.line(s.peer, s.local)
		arrives := there.arrival(now)
		s.connected = arrives + back.takes()
		if s.err = to.admit(s, arrives); s.err == syscall.EAGAIN {
			s.wait(times)
		}
	}
	if s.connected != unanswered {
		s.wake(Write, s.connected)
	}
}

// admit gives the connection that s asks for to a listener. EAGAIN: it is full.
func (k *Kernel) admit(s *socket, at instant) error {
	l := k.receiver(syscall.SOCK_STREAM, s.peer, s.local)
	switch {
	case l == nil:
		return syscall.ECONNREFUSED
	case l.listener.full():
		return syscall.EAGAIN
	}
	l.admit(s, at)
	return nil
}

// wait knocks again later.
func (s *socket) wait(times int) {
	n := s.k.net
	d := patience << uint(times)
	if times+1 == knocks {
		s.connected, s.err = n.now()+instant(d), syscall.ETIMEDOUT
		return
	}
	s.connected, s.err = unanswered, nil
	s.again = time.AfterFunc(d, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		if !s.closed && s.connected == unanswered {
			n.resend(true) // a selective fault has lost the first SYN only if its call was selected
			s.knock(times + 1)
			n.resend(false)
		}
	})
}

// stopConnecting gives up a connect that has no answer yet.
func (s *socket) stopConnecting() {
	if s.again != nil {
		s.again.Stop()
	}
	if s.other != nil {
		s.other.forget()
	}
}
