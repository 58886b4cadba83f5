//go:build linux

package kernel

import (
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// A port is what sockets are found by. A unix socket has a name or a file instead of a number.
type port struct {
	kind   int
	number uint16
	path   string
	file   uint64
}

func (a Addr) port(kind int) port {
	if a.file != 0 {
		return port{file: a.file}
	}
	return port{kind: kind, number: a.Port, path: a.Path}
}

func (s *socket) port() port { return s.local.port(s.kind) }

// ephemerals is how many ports Linux has for sockets that ask for none.
const ephemerals = 60999 - firstEphemeral + 1

// ephemeralPorts hands out ports in turn.
type ephemeralPorts struct {
	next int // less firstEphemeral

	// Linux picks a free port at random, so it may pick one that was just closed. That breaks
	// programs that find a free port by binding and closing it. With some seeds it happens often.
	recycles bool
	random   uint64
	last     uint16 // that bind picked and that is closed now, or 0
}

// newEphemeralPorts begins at a port that advances with the clock, as on Linux: a machine
// that restarts is unlikely to use the ports that it had before.
func newEphemeralPorts(n *Network, since instant) ephemeralPorts {
	const tick, step = instant(10 * time.Millisecond), 97
	return ephemeralPorts{next: int(since / tick * step % ephemerals), recycles: n.Wire == nil && n.seed%16 == 7, random: n.seed}
}

func (e *ephemeralPorts) take() uint16 {
	p := firstEphemeral + e.next
	e.next = (e.next + 1) % ephemerals
	return uint16(p)
}

// closed notes that s has given up its port. That of a connection would be in TIME_WAIT.
func (e *ephemeralPorts) closed(s *socket) {
	if s.inet() && !s.ownPort && !s.peer.IP.IsValid() {
		e.last = s.local.Port
	}
}

// recycled is a port that was closed a moment ago, or 0.
func (e *ephemeralPorts) recycled() (p uint16) {
	if e.recycles && e.last != 0 && draw(&e.random)%2 == 0 {
		p, e.last = e.last, 0
	}
	return p
}

// freePort picks an ephemeral port for s. It is 0 if none is left.
func (k *Kernel) freePort(s *socket) uint16 {
	holders := func(p uint16) []*socket { return k.bound[port{kind: s.kind, number: p}] }
	if !s.peer.IP.IsValid() { // Linux keeps the ports for connect apart
		if p := k.ports.recycled(); p != 0 && holders(p) == nil {
			return p
		}
	}
	var shared uint16
	for range ephemerals {
		switch p := k.ports.take(); {
		case p == s.peer.Port:
		case holders(p) == nil:
			return p
		case shared == 0 && s.mayShare(holders(p)):
			shared = p
		}
	}
	return shared
}

// mayShare reports whether s can connect from a port that others have: connections to
// different addresses can.
func (s *socket) mayShare(holders []*socket) bool {
	return !slices.ContainsFunc(holders, func(o *socket) bool {
		return !s.tcp() || !s.peer.IP.IsValid() || o.ownPort || !o.peer.IP.IsValid() || o.peer == s.peer
	})
}

// Bind gives a socket its address. Port 0 is a free one, and so is an empty name.
func (k *Kernel) Bind(fd int, a Addr) error {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	switch {
	case err != nil:
		return err
	case d.family == syscall.AF_NETLINK:
		return nil
	}
	if err := d.checkFamily(a); err != nil {
		return err
	}
	switch {
	case d.local.Path != "" && a.Path == "":
		return nil
	case d.inet() && !d.mayBind(a.IP):
		return syscall.EADDRNOTAVAIL
	case d.bound || d.local.Path != "" || d.tcp() && d.in != nil || a.IP.Is4() && d.v6only():
		return syscall.EINVAL
	}
	if err := d.bind(a); err != nil {
		return err
	}
	d.ownIP, d.ownPort = !a.IP.IsUnspecified(), a.Port != 0
	return nil
}

// checkFamily fails if an address is not for a socket like s.
func (s *socket) checkFamily(a Addr) error {
	switch {
	case s.unix() && a.IP.IsValid():
		return syscall.EINVAL
	case s.inet() && !a.IP.IsValid(), s.family == syscall.AF_INET && a.IP.Is6():
		return syscall.EAFNOSUPPORT
	}
	return nil
}

func (s *socket) mayBind(ip netip.Addr) bool {
	return s.k.has(ip) || s.k.reachesMany(ip) && (ip.Is4() || !s.stream())
}

// bind gives an address to a socket that has none.
func (s *socket) bind(a Addr) error {
	switch {
	case s.unix() && a.Path == "":
		a.Path = s.k.freeName(s.kind)
	case s.inet() && a.Port == 0:
		if a.Port = s.k.freePort(s); a.Port == 0 {
			return syscall.EADDRINUSE
		}
	case s.conflicts(a):
		return syscall.EADDRINUSE
	}
	s.local, s.bound = a, true
	s.k.bound[s.port()] = append(s.k.bound[s.port()], s)
	return nil
}

// freeName is an abstract name for a unix socket that asks for none: five hexadecimal digits.
func (k *Kernel) freeName(kind int) string {
	for {
		k.names++
		name := []byte{0}
		for shift := 16; shift >= 0; shift -= 4 {
			name = append(name, "0123456789abcdef"[k.names>>shift&15])
		}
		if k.bound[port{kind: kind, path: string(name)}] == nil {
			return string(name)
		}
	}
}

// conflicts reports whether another socket keeps s from having an address.
func (s *socket) conflicts(a Addr) bool {
	return slices.ContainsFunc(s.k.bound[a.port(s.kind)], func(o *socket) bool {
		return o != s && (s.unix() || s.collides(o, a))
	})
}

// collides reports whether s cannot have address a because o has the same port.
func (s *socket) collides(o *socket, a Addr) bool {
	both := func(opt option) bool { return s.options[opt] != 0 && o.options[opt] != 0 }
	if both(reusePort) || both(reuseAddr) && o.listener == nil {
		return false
	}
	if a.IP == netip.IPv4Unspecified() && !o.ownIP && !o.v6only() { // even if connect has given it an IPv6 address
		return true
	}
	return s.at(a.IP).overlaps(o.at(o.local.IP))
}

// at is the binding of s when it has an address.
func (s *socket) at(ip netip.Addr) binding { return binding{ip, s.v6only()} }

// release gives up the port of s.
func (k *Kernel) release(s *socket) {
	p := s.port()
	if k.bound[p] = without(k.bound[p], s); len(k.bound[p]) == 0 {
		delete(k.bound, p)
	}
}

// rebind changes the address of s, but not its port.
func (s *socket) rebind(ip netip.Addr) {
	s.k.release(s)
	s.local.IP = ip
	s.k.bound[s.port()] = append(s.k.bound[s.port()], s)
}

// receiver is the IP socket that gets what is sent to a: the one that matches best, and of
// those the latest. Sockets with SO_REUSEPORT share the senders.
func (k *Kernel) receiver(kind int, a, from Addr) *socket {
	var room [8]*socket
	best, top := room[:0], 1
	for _, s := range k.bound[a.port(kind)] {
		switch score := s.match(a, from); {
		case score > top:
			best, top = append(best[:0], s), score
		case score == top:
			best = append(best, s)
		}
	}
	switch last := len(best) - 1; {
	case last < 0:
		return nil
	case last == 0 || best[last].options[reusePort] == 0:
		return best[last]
	}
	return best[int(from.Port)%len(best)]
}

// match says how well s fits a packet to its port. Zero: it does not get it.
func (s *socket) match(a, from Addr) (score int) {
	connected := !s.stream() && s.peer.IP.IsValid()
	switch {
	case s.stream() && s.listener == nil, connected && s.peer != from:
		return 0
	case s.local.IP == a.IP:
		score = 5
	case s.at(s.local.IP).receives(a.IP):
		score = 1
	default:
		return 0
	}
	if connected {
		score += 2
	}
	if s.family == syscall.AF_INET {
		score++
	}
	return score
}

// localIP is the address of s, which may be the unspecified one.
func (s *socket) localIP() netip.Addr {
	if s.local.IP.IsValid() {
		return s.local.IP
	}
	return s.any().IP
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

// route returns the addresses that a packet of s to an address has, but for the source port
// if s is not bound, and the machine that gets it. That is nil if it is for many.
func (s *socket) route(to Addr) (source, destination Addr, k *Kernel, err error) {
	b := s.at(s.local.IP)
	if b.ip.IsValid() && s.k.reachesMany(b.ip) {
		b.ip = netip.Addr{} // that is no source
	}
	source.Port = s.local.Port
	source.IP, to.IP, err = b.route(s.k.ip, to.IP)
	switch k = s.k.net.to(s.k, to); {
	case err == syscall.ENETUNREACH:
	case s.k.reachesMany(to.IP) && !s.stream():
		if err = nil; !to.IP.IsMulticast() && s.options[broadcast] == 0 {
			err = syscall.EACCES
		}
	case k == nil:
		err = s.k.net.unreachable(to)
	}
	return source, to, k, err
}

// Names are the addresses of a socket and of what it is connected to.
func (k *Kernel) Names(fd int) (local, peer Addr, err error) {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return Addr{}, Addr{}, err
	}
	local = d.local
	local.IP = d.localIP()
	switch {
	case d.unix() && d.other != nil:
		return local, d.other.local, nil
	case d.peer.Port == 0, d.stream() && (d.in == nil || !d.established(k.net.now())):
		return local, Addr{}, syscall.ENOTCONN
	}
	return local, d.peer, nil
}
