//go:build linux

package kernel

import (
	"net/netip"
	"syscall"
	"time"
)

// The ports that Linux gives to sockets that ask for none.
const (
	firstEphemeral = 32768
	lastEphemeral  = 60999
)

// A port is what sockets are found by. A unix socket has a path instead of a number.
type port struct {
	kind   int
	number uint16
	path   string
	file   identity
}

func (a Addr) port(kind int) port {
	if (a.file != identity{}) {
		return port{kind: kind, file: a.file}
	}
	return port{kind: kind, number: a.Port, path: a.Path}
}

func (s *socket) port() port { return s.local.port(s.kind) }

// A listener holds connections until somebody accepts them, in the order in
// which they arrive.
type listener struct {
	backlog int
	pending []*socket
}

func (l *listener) next() instant {
	if len(l.pending) == 0 {
		return 0
	}
	return l.pending[0].connected
}

// Bind gives a socket its address. Port 0 is the next free one.
func (k *Kernel) Bind(fd int, a Addr) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	return d.bind(a)
}

func (s *socket) bind(a Addr) error {
	switch {
	case s.family == syscall.AF_NETLINK:
		return nil
	case s.bound:
		return syscall.EINVAL
	case s.inet() && !s.k.has(a.IP):
		return syscall.EADDRNOTAVAIL
	case s.inet() && a.Port == 0:
		s.local = s.k.free(s, a)
	default:
		for _, o := range s.k.bound[a.port(s.kind)] {
			if s.collides(o, a) {
				return syscall.EADDRINUSE
			}
		}
		s.local = a
	}
	s.bound = true
	s.k.bound[s.port()] = append(s.k.bound[s.port()], s)
	return nil
}

// free is a with the next port that nobody uses.
func (k *Kernel) free(s *socket, a Addr) Addr {
	for {
		a.Port = k.nextPort
		if k.nextPort++; k.nextPort > lastEphemeral {
			k.nextPort = firstEphemeral
		}
		if len(k.bound[a.port(s.kind)]) == 0 && a.Port != s.peer.Port {
			return a
		}
	}
}

// collides reports whether s cannot have address a because o is there.
func (s *socket) collides(o *socket, a Addr) bool {
	both := func(name int) bool {
		opt := option{syscall.SOL_SOCKET, name}
		return s.options[opt] != 0 && o.options[opt] != 0
	}
	if both(soReusePort) || s.kind == syscall.SOCK_STREAM && o.listener == nil && both(syscall.SO_REUSEADDR) {
		return false
	}
	for _, v4 := range []bool{true, false} {
		if s.hears(a, v4) && o.hears(o.local, v4) {
			return a.IP == o.local.IP || a.IP.IsUnspecified() || o.local.IP.IsUnspecified()
		}
	}
	return false
}

// soReusePort is not in package syscall on every architecture.
const soReusePort = 15

// hears reports whether s gets what comes by a version of IP when its address is a.
func (s *socket) hears(a Addr, v4 bool) bool {
	if a.IP.Is4() {
		return v4
	}
	return !v4 || a.IP.IsUnspecified() && s.options[option{syscall.IPPROTO_IPV6, syscall.IPV6_V6ONLY}] == 0
}

func (k *Kernel) release(s *socket) {
	var left []*socket
	for _, o := range k.bound[s.port()] {
		if o != s {
			left = append(left, o)
		}
	}
	if k.bound[s.port()] = left; left == nil {
		delete(k.bound, s.port())
	}
}

// receiver is the socket that gets what is sent to a: the one with that very
// address, or else one that listens on all. Sockets that share a port share the
// senders.
func (k *Kernel) receiver(kind int, a, from Addr) *socket {
	var exact, any []*socket
	for _, s := range k.bound[a.port(kind)] {
		switch {
		case kind == syscall.SOCK_STREAM && s.listener == nil:
		case s.local.IP == a.IP:
			exact = append(exact, s)
		case s.local.IP.IsUnspecified() && s.hears(s.local, a.IP.Is4()):
			any = append(any, s)
		}
	}
	if exact == nil {
		exact = any
	}
	if exact == nil {
		return nil
	}
	return exact[int(from.Port)%len(exact)]
}

// Listen makes a socket one that others can connect to. It holds backlog
// connections that nobody has accepted, and one more.
func (k *Kernel) Listen(fd, backlog int) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return err
	case d.kind != syscall.SOCK_STREAM:
		return syscall.EOPNOTSUPP
	case d.in != nil || d.connected != 0:
		return syscall.EINVAL
	case d.listener != nil:
		d.listener.backlog = backlog
		return nil
	case !d.bound:
		if err := d.bind(d.any()); err != nil {
			return err
		}
	}
	d.listener = &listener{backlog: backlog}
	return nil
}

// any is the address of a socket that nobody has bound.
func (s *socket) any() Addr {
	switch s.family {
	case syscall.AF_INET:
		return Addr{IP: netip.IPv4Unspecified()}
	case syscall.AF_INET6:
		return Addr{IP: netip.IPv6Unspecified()}
	}
	return Addr{}
}

// Accept takes the connection that has waited longest.
func (k *Kernel) Accept(fd int) (conn int, from Addr, err error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return -1, Addr{}, err
	}
	for {
		l := d.listener
		switch {
		case l == nil || d.shut:
			return -1, Addr{}, syscall.EINVAL
		case l.next().passed(k.net.now()):
			s := l.pending[0]
			l.pending = l.pending[1:]
			return k.add(s), s.peer, nil
		case !d.block(Read, syscall.EAGAIN):
			return -1, Addr{}, syscall.EAGAIN
		}
	}
}

// Connect begins to connect a stream and answers EINPROGRESS; after a Wait for
// Write, the option SO_ERROR says how it went. A datagram socket, which needs
// nobody's consent, gets the address for its writes.
func (k *Kernel) Connect(fd int, to Addr) error {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return err
	case d.in != nil || d.listener != nil:
		return syscall.EISCONN
	case d.connected > k.net.now():
		return syscall.EALREADY
	}
	if k.net.to(k, to) == nil {
		return k.net.unreachable(to)
	}
	if err := d.aim(to); err != nil {
		return err
	}
	if d.kind == syscall.SOCK_DGRAM {
		return nil
	}
	d.knock(0)
	if !d.inet() {
		return d.takeError(k.net.now())
	}
	for d.block(Write, syscall.EAGAIN) {
		if ready, _ := d.ready(Write, k.net.now()); ready {
			return d.takeError(k.net.now())
		}
	}
	return syscall.EINPROGRESS
}

// aim sets the address of the other end, and the socket's own if it has none.
func (s *socket) aim(to Addr) error {
	if s.peer = to; !s.inet() {
		return nil
	}
	if to.IP.IsUnspecified() {
		s.peer.IP = loopback(to.IP)
	}
	from := s.k.ip
	if s.peer.IP.IsLoopback() {
		from = loopback(s.peer.IP)
	}
	if !s.bound {
		return s.bind(Addr{IP: from})
	}
	if s.local.IP.IsUnspecified() {
		s.k.release(s)
		s.local.IP = from
		s.k.bound[s.port()] = append(s.k.bound[s.port()], s)
	}
	return nil
}

func loopback(like netip.Addr) netip.Addr {
	if like.Is4() {
		return netip.AddrFrom4([4]byte{127, 0, 0, 1})
	}
	return netip.IPv6Loopback()
}

// How often Linux knocks, and how long it waits after the first time. Then it
// waits twice as long.
const (
	knocks   = 7
	patience = time.Second
)

// knock asks the other end for a connection, once more after so many times. A
// listener that is busy does not answer.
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

// admit gives the connection that s asks for to a listener. EAGAIN: it is busy.
func (k *Kernel) admit(s *socket, at instant) error {
	l := k.receiver(syscall.SOCK_STREAM, s.peer, s.local)
	switch {
	case l == nil:
		return syscall.ECONNREFUSED
	case len(l.listener.pending) > l.listener.backlog:
		return syscall.EAGAIN
	}
	o := &socket{k: k, family: l.family, kind: l.kind, nonblock: true, local: s.peer, peer: s.local, connected: at}
	for name, value := range l.options {
		o.setOption(name, value)
	}
	s.join(o)
	l.listener.add(o)
	l.wake(Read, l.listener.next())
	return nil
}

// unanswered is when the outcome of a connect is known that nobody has answered.
const unanswered = 1<<63 - 1

// wait knocks again later.
func (s *socket) wait(times int) {
	n := s.k.net
	s.err = nil
	d := patience << uint(times)
	switch {
	case !s.inet():
		s.err = syscall.EAGAIN
		return
	case times+1 == knocks:
		s.connected = n.now() + instant(d)
		s.err = syscall.ETIMEDOUT
		return
	}
	s.connected = unanswered
	s.again = time.AfterFunc(d, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		if s.refs > 0 && s.connected == unanswered {
			s.knock(times + 1)
		}
	})
}

// add keeps the connections in the order in which they arrive.
func (l *listener) add(s *socket) {
	i := len(l.pending)
	for i > 0 && l.pending[i-1].connected > s.connected {
		i--
	}
	l.pending = append(l.pending, nil)
	copy(l.pending[i+1:], l.pending[i:])
	l.pending[i] = s
}

// Names are the addresses of a socket and of what it is connected to.
func (k *Kernel) Names(fd int) (local, peer Addr, err error) {
	d, err := k.get(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return Addr{}, Addr{}, err
	}
	if local = d.local; !d.bound && d.in == nil {
		local = d.any()
	}
	strange := d.other == nil && d.peer == Addr{}
	if d.kind == syscall.SOCK_STREAM {
		strange = d.in == nil || d.connected > k.net.now()
	}
	if strange {
		return local, Addr{}, syscall.ENOTCONN
	}
	return local, d.peer, nil
}
