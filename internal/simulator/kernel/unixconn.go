//go:build linux

package kernel

import (
	"slices"
	"syscall"
)

// Unix sockets of all three kinds. They have no latency, and lose nothing: a sender waits for room.

// queuedDatagrams is how many may wait at a unix socket, and one more. That is
// net.unix.max_dgram_qlen as systemd sets it.
var queuedDatagrams = 512

// lookUp finds the unix socket with an address that s can talk to.
func (s *socket) lookUp(a Addr) (*socket, error) {
	switch found := s.k.bound[a.port(s.kind)]; {
	case a.Path == "":
		return nil, syscall.EINVAL
	case found == nil:
		return nil, syscall.ECONNREFUSED
	case found[0].kind != s.kind:
		return nil, syscall.EPROTOTYPE
	default:
		return found[0], nil
	}
}

// introduce gives s a name if it has none and SO_PASSCRED is set.
func (s *socket) introduce() error {
	if s.bound || s.local.Path != "" || s.options[passCredentials] == 0 {
		return nil
	}
	return s.bind(Addr{})
}

func (s *socket) connectUnix(to Addr, now instant) error {
	if err := s.introduce(); err != nil {
		return err
	}
	o, err := s.lookUp(to)
	switch {
	case err != nil:
		return err
	case !s.connects() && !o.hearsUnix(s):
		return syscall.EPERM
	case !s.connects():
		s.associate(o, now)
		return nil
	case o.listener == nil || o.shut[Read]:
		return syscall.ECONNREFUSED
	case !s.fits(o):
		return syscall.EAGAIN
	case s.other != nil:
		return syscall.EISCONN
	case s.listener != nil:
		return syscall.EINVAL
	}
	o.admit(s, now)
	return nil
}

// hearsUnix reports whether s takes datagrams from o: one that is connected takes only its peer's.
func (s *socket) hearsUnix(o *socket) bool { return s.other == nil || s.other == o }

// associate changes the peer of a datagram socket. What the old one has sent is dropped.
func (s *socket) associate(o *socket, now instant) {
	old := s.other
	if s.other = o; old == nil || old == o || s.mail.next() == 0 {
		return
	}
	if s.dropMail(now); !old.closed && old.other == s {
		old.err = syscall.ECONNRESET
		old.wake(Read, now)
	}
}

// fits reports whether o has room for a connection or a datagram of s. If not, s is woken when it has.
func (s *socket) fits(o *socket) bool {
	full := o.listener != nil && o.listener.full() || o.other != s && len(o.mail.letters) > queuedDatagrams
	if s.awaits = nil; !full || o.closed || o.shut[Read] {
		return true
	}
	if s.awaits = o; !slices.Contains(o.waiting, s) {
		o.waiting = append(o.waiting, s)
	}
	return false
}

func (s *socket) wakeWaiting(now instant) {
	for _, o := range s.waiting {
		o.wake(Write, now)
	}
	s.waiting = nil
}

func (s *socket) readUnix(p []byte, peek bool, now instant) (r received, err error) {
	switch {
	case s.in == nil:
		return r, syscall.EINVAL
	case s.in.unread(now):
		r.n, r.rights = s.in.read(p, now, peek)
		if r.whole, r.from = r.n, s.other.local; s.in.roomy() {
			s.other.wake(Write, now)
		}
		return r, nil
	case s.err != nil || s.shut[Read]:
		return r, s.takeError(now)
	}
	return r, syscall.EAGAIN
}

func (s *socket) writeUnix(p []byte, to Addr, files *rights, now instant) (int, error) {
	switch {
	case to.Path != "" && s.other != nil:
		return 0, syscall.EISCONN
	case to.Path != "":
		return 0, syscall.EOPNOTSUPP
	case s.other == nil:
		return 0, syscall.ENOTCONN
	case s.shut[Write] || s.other.shut[Read] && len(p) > 0:
		return 0, syscall.EPIPE
	case len(p) == 0:
		return 0, nil
	}
	first := len(s.out.segments)
	n := s.out.write(p, now)
	if n == 0 {
		return 0, syscall.EAGAIN
	}
	s.out.segments[first].rights = files.take()
	s.other.wake(Read, now)
	return n, nil
}

// sendUnix sends one message of a datagram or SOCK_SEQPACKET socket.
func (s *socket) sendUnix(p []byte, to Addr, files *rights, now instant) (int, error) {
	if err := s.introduce(); err != nil {
		return 0, err
	}
	const overhead = 32
	switch {
	case s.err != nil:
		return 0, s.takeError(now)
	case s.other == nil && (s.connects() || to.Path == ""):
		return 0, syscall.ENOTCONN
	case len(p) > s.option(sendBuffer)-overhead:
		return 0, syscall.EMSGSIZE
	case s.shut[Write]:
		return 0, syscall.EPIPE
	case s.charged >= s.option(sendBuffer):
		return 0, syscall.EAGAIN
	}
	o, err := s.other, error(nil)
	if to.Path != "" && !s.connects() {
		o, err = s.lookUp(to)
	}
	switch {
	case err != nil:
		return 0, err
	case o.closed:
		s.associate(nil, now)
		return 0, syscall.ECONNREFUSED
	case !o.hearsUnix(s):
		return 0, syscall.EPERM
	case o.shut[Read]:
		return 0, syscall.EPIPE
	case !s.fits(o):
		return 0, syscall.EAGAIN
	}
	l := letter{data: o.mail.keep(p), request: callerRequest(), at: now, sender: s, rights: files.take()}
	s.charged += l.cost()
	o.deliver(l)
	return len(p), nil
}

// dropMail discards the datagrams that wait at s.
func (s *socket) dropMail(now instant) {
	for len(s.mail.letters) > 0 {
		s.k.discard(s.takeLetter(now).rights)
	}
}

// leaveUnix is what closing does. The other end of a connection gets an error if something was not read.
func (s *socket) leaveUnix(now instant) {
	unread := s.mail.next() != 0
	if s.in != nil {
		unread = s.in.size > 0
		for _, g := range s.in.segments {
			s.k.discard(g.rights)
		}
		s.in.ignore()
	}
	s.dropMail(now)
	s.wakeWaiting(now)
	if o := s.other; o != nil && s.connects() {
		if o.shutdown(true, true, now); unread {
			o.err = syscall.ECONNRESET
		}
	}
	s.other = nil
}
