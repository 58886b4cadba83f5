//go:build linux

package kernel

import (
	"cmp"
	"net/netip"
	"slices"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A mailbox holds the datagrams that are for a socket, in the order in which
// they arrive: from another machine a later one may be faster.
type mailbox struct {
	letters []letter
	size    int
	spare   []byte  // the memory of one that was read
	last    instant // when the latest one from this machine arrives
}

type letter struct {
	data    []byte
	from    netip.AddrPort // unless it is of a unix socket
	request uint16         // for which it was sent
	at      instant
	sender  *socket // if it is a unix socket, whose send buffer it takes up
	rights  rights

	// The size of a letter decides when the collector runs, and so the hashes of stored runs.
	_ [16]byte
}

// cost is how much of a buffer a datagram takes up. Linux counts its own records too.
func (l *letter) cost() int { return len(l.data) + 768 }

func (m *mailbox) next() instant {
	if len(m.letters) == 0 {
		return 0
	}
	return m.letters[0].at
}

// keep returns a copy of p.
func (m *mailbox) keep(p []byte) []byte {
	p, m.spare = append(m.spare[:0], p...), nil
	return p
}

// deliver puts a datagram in the mailbox of s.
func (s *socket) deliver(l letter) {
	m := &s.mail
	i := len(m.letters)
	for i > 0 && m.letters[i-1].at > l.at {
		i--
	}
	m.letters, m.size = slices.Insert(m.letters, i, l), m.size+l.cost()
	s.wake(Read, m.next())
}

// offer delivers a copy of a UDP datagram, if s has room for it.
func (s *socket) offer(p []byte, from Addr, at instant, request uint16) {
	if s.mail.size <= s.option(receiveBuffer) {
		s.deliver(letter{data: s.mail.keep(p), from: netip.AddrPortFrom(from.IP, from.Port), request: request, at: at})
	}
}

// takeLetter removes the first datagram. Its data is valid until the next one comes.
func (s *socket) takeLetter(now instant) letter {
	m := &s.mail
	l := m.letters[0]
	m.letters[0], m.size, m.spare = letter{}, m.size-l.cost(), l.data
	if len(m.letters) == 1 {
		m.letters = m.letters[:0] // the next ones use the same memory
	} else {
		m.letters = m.letters[1:]
	}
	if l.sender != nil {
		l.sender.charged -= l.cost()
		l.sender.wake(Write, now)
		s.wakeWaiting(now)
	}
	return l
}

// receiveMail takes one datagram, of which p gets what fits.
func (s *socket) receiveMail(p []byte, flags int, now instant) (r received, err error) {
	waits := !s.nonblock && flags&syscall.MSG_DONTWAIT == 0
	switch {
	case s.connects() && s.other == nil:
		return r, syscall.ENOTCONN
	case s.err != nil:
		return r, s.takeError(now)
	case s.mail.next().passed(now):
	case s.shut[Read] && (waits || s.connects()):
		return r, nil
	default:
		return r, syscall.EAGAIN
	}
	l := s.mail.letters[0]
	if flags&syscall.MSG_PEEK == 0 {
		workFor(l.request)
		if r.rights = s.takeLetter(now).rights; s.k.Journal != nil && s.inet() {
			s.k.net.remote(l.from.Addr()).journalDatagram(abi.EntryReceive, l.data)
		}
	}
	r.n, r.whole, r.from = copy(p, l.data), len(l.data), Addr{IP: l.from.Addr(), Port: l.from.Port()}
	if l.sender != nil { // it may have got its name since
		r.from = l.sender.local
	}
	return r, nil
}

// maxSegments is into how many datagrams one call may be split: UDP_MAX_SEGMENTS of Linux.
const maxSegments = 128

// sendUDP sends one datagram, or with a segment size as many of that size as p fills. Who has no room
// for one, or does not exist, does not get it.
func (s *socket) sendUDP(p []byte, to Addr, segment int, now instant) (int, error) {
	if !s.bound && s.bind(Addr{IP: s.localIP()}) != nil {
		return 0, syscall.EAGAIN
	}
	switch {
	case to.IP.IsValid() && to.Port == 0:
		return 0, syscall.EINVAL
	case to.IP.IsValid():
	case s.peer.IP.IsValid():
		to = s.peer
	default:
		return 0, syscall.EDESTADDRREQ
	}
	from, to, k, err := s.route(to)
	switch {
	case err != nil:
		return 0, err
	case len(p) > longestDatagram(to.IP):
		return 0, syscall.EMSGSIZE
	case s.err != nil:
		return 0, s.takeError(now)
	case s.shut[Write]:
		return 0, syscall.EPIPE
	case segment > 0 && len(p) > segment*maxSegments:
		return 0, syscall.EINVAL
	}
	s.k.net.wire.addressee = k
	for rest := p; ; {
		datagram := rest[:min(len(rest), cmp.Or(segment, len(p)))]
		switch {
		case k == nil:
			s.sendToMany(datagram, from, to, now)
		case k.remote != nil:
			s.transfer(k.remote.mailbox(to), datagram, from, to, now)
		default:
			s.sendWithin(k, datagram, from, to, now)
		}
		if rest = rest[len(datagram):]; len(rest) == 0 {
			return len(p), nil
		}
	}
}

// sendWithin sends a datagram to a machine of this process.
func (s *socket) sendWithin(k *Kernel, p []byte, from, to Addr, now instant) {
	if o := k.receiver(syscall.SOCK_DGRAM, to, from); o != nil {
		s.transfer(o, p, from, to, now)
	} else if to == nameServer {
		s.askNameServer(p, now)
	} else {
		s.k.bounce(from, to, now)
	}
}

// transfer draws when a datagram of s arrives at o. Within a machine none overtakes another.
func (s *socket) transfer(o *socket, p []byte, from, to Addr, now instant) {
	l := s.k.net.line(from, to)
	s.sent++
	l.state += s.sent * s.sent
	at := now + l.takes()
	if o.k == s.k {
		at = max(at, o.mail.last)
		o.mail.last = at
	}
	o.offer(p, from, at, callerRequest())
}

// bounce is the ICMP message that nobody has got a datagram. Only a socket that is
// connected hears of it, by its next call.
func (k *Kernel) bounce(from, to Addr, at instant) {
	if s := k.receiver(syscall.SOCK_DGRAM, from, to); s != nil && s.peer == to {
		s.err = syscall.ECONNREFUSED
		s.wake(Read, at)
	}
}
