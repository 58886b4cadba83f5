//go:build linux

package kernel

import "syscall"

// A mailbox holds the datagrams that are for a socket, in the order in which
// they arrive: on different lines a later one may be faster.
type mailbox struct {
	letters []letter
	size    int
}

type letter struct {
	data []byte
	from Addr
	at   instant
}

// What the receive buffer of Linux holds, with the least that a datagram takes there.
const (
	mailLimit  = 212992
	letterCost = 768
)

func (m *mailbox) next() instant {
	if len(m.letters) == 0 {
		return 0
	}
	return m.letters[0].at
}

func (m *mailbox) add(l letter) {
	m.size += len(l.data) + letterCost
	i := len(m.letters)
	for i > 0 && m.letters[i-1].at > l.at {
		i--
	}
	m.letters = append(m.letters, letter{})
	copy(m.letters[i+1:], m.letters[i:])
	m.letters[i] = l
}

// take moves the first datagram to p, which may be too short for it. With peek it stays.
func (m *mailbox) take(p []byte, peek bool) (n, whole int, from Addr) {
	l := m.letters[0]
	if !peek {
		m.letters = m.letters[1:]
		m.size -= len(l.data) + letterCost
	}
	return copy(p, l.data), len(l.data), l.from
}

// send sends one datagram. Who has no room for it, or does not exist, does not get it.
func (s *socket) send(p []byte, to Addr) (int, error) {
	if len(p) > 65507 && s.inet() {
		return 0, syscall.EMSGSIZE
	}
	if s.family == syscall.AF_NETLINK {
		return s.answer(p)
	}
	n := s.k.net
	now := n.now()
	if err := s.takeError(now); err != nil {
		return 0, err
	}
	o := s.other
	if o == nil {
		var err error
		if o, err = s.addressee(to); o == nil || err != nil {
			return len(p), err
		}
	}
	from := s.local
	if s.inet() && from.IP.IsUnspecified() {
		if from.IP = s.k.ip; to.IP.IsLoopback() || to.IP.IsUnspecified() {
			from.IP = loopback(to.IP)
		}
	}
	if o.mail.size <= o.mailLimit() {
		l := n.line(from, to)
		s.sent++
		l.state += s.sent * s.sent
		o.mail.add(letter{append([]byte(nil), p...), from, now + l.takes()})
		o.wake(Read, o.mail.next())
	}
	return len(p), nil
}

func (s *socket) mailLimit() int {
	if v := s.options[receiveBuffer]; v != 0 {
		return v
	}
	return mailLimit
}

// addressee finds who gets a datagram, or nil.
func (s *socket) addressee(to Addr) (*socket, error) {
	if (to == Addr{}) {
		return nil, syscall.EDESTADDRREQ
	}
	if s.inet() && !s.bound {
		if err := s.bind(s.any()); err != nil {
			return nil, err
		}
	}
	k := s.k.net.to(s.k, to)
	if k == nil {
		return nil, s.k.net.unreachable(to)
	}
	if k.remote != nil {
		return k.remote.mailbox(to), nil
	}
	if to.IP.IsUnspecified() {
		to.IP = loopback(to.IP)
	}
	o := k.receiver(syscall.SOCK_DGRAM, to, s.local)
	switch {
	case o == nil && !s.inet():
		return nil, syscall.ECONNREFUSED
	case o == nil && s.peer == to:
		s.err = syscall.ECONNREFUSED // a message of ICMP says so: the next call will fail
		s.wake(Read, s.k.net.now())
	case o != nil && (o.peer != Addr{}) && o.peer != s.local && !s.local.IP.IsUnspecified():
		return nil, nil // it hears only whom it is connected to
	}
	return o, nil
}

// receive takes one datagram.
func (s *socket) receive(p []byte, peek bool) (n, whole int, from Addr, err error) {
	now := s.k.net.now()
	if err := s.takeError(now); err != nil {
		return 0, 0, Addr{}, err
	}
	if !s.mail.next().passed(now) {
		if s.shut {
			return 0, 0, Addr{}, nil
		}
		return 0, 0, Addr{}, syscall.EAGAIN
	}
	n, whole, from = s.mail.take(p, peek)
	return n, whole, from, nil
}
