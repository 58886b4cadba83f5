//go:build linux

package kernel

import (
	"fmt"
	"hash/crc32"
	"math/rand"
	"net/netip"
	"slices"
	"strings"
	"syscall"
	"unsafe"
)

// A socketCall is one step of a random sequence.
type socketCall struct {
	name string
	slot int
	text string // its other arguments
	to   Addr   // if it has an address, as the simulation sees it
	do   func(*side) string
}

// socketDifferences are where the simulation deliberately differs from Linux. The random
// sequences leave these calls out. Beyond them:
//
//   - There is no TIME_WAIT, and an accepted connection does not hold its listener's port:
//     a test must not depend on what ran a minute before. All TCP sockets here have SO_REUSEADDR.
//   - Small writes are not held back (Nagle's algorithm), as Go sets TCP_NODELAY. So do the sequences.
//   - The sizes of buffers are those of Linux, but how much of them its own records take up
//     is estimated, and depends on its version. The sequences never fill one.
//   - MSG_PEEK does not duplicate the files in a message.
var socketDifferences = []struct {
	calls, reason string
	applies       func(s *socket, c socketCall, now instant) bool
}{
	{"bind listen connect", "a TCP socket whose connection has ended is not used again; package net never does",
		func(s *socket, _ socketCall, now instant) bool {
			return s.tcp() && s.over(now) && (s.in != nil || s.connecting)
		}},
	{"getsockname", "nor does it give up its address then",
		func(s *socket, _ socketCall, now instant) bool { return s.tcp() && s.over(now) && s.connecting }},
	{"shutdown", "a TCP socket that stops listening is as good as new, where Linux lets it neither connect nor keep an ephemeral port",
		func(s *socket, c socketCall, _ instant) bool {
			return s.tcp() && s.listener != nil && c.text != " how 1"
		}},
	{"connect", "a TCP socket does not connect to itself, which package net takes pains to avoid",
		func(s *socket, c socketCall, _ instant) bool { return s.tcp() && s.bound && s.local.Port == c.to.Port }},
	{"connect", "the addresses of a new connection are not compared with those of accepted ones, which only a chosen port could equal",
		func(s *socket, _ socketCall, _ instant) bool {
			return s.tcp() && s.ownPort && s.listener == nil && s.in == nil
		}},
	{"shutdown", "on a TCP socket without a connection it only fails, and leaves no mark on a later one",
		func(s *socket, _ socketCall, now instant) bool {
			return s.tcp() && s.in == nil && s.listener == nil
		}},
	{"bind connect sendto", "an address of the wrong IP version always gives ENETUNREACH; Linux has three errors for it",
		func(s *socket, c socketCall, _ instant) bool {
			return s.family == syscall.AF_INET6 && (s.v6only() && c.to.IP.Is4() ||
				c.name != "bind" && s.localIP() != netip.IPv6Unspecified() && s.localIP().Is4() != c.to.IP.Is4())
		}},
	{"disconnect", "an IPv6 socket forgets an IPv4 source address entirely, where Linux keeps a part of it",
		func(s *socket, _ socketCall, _ instant) bool { return s.family == syscall.AF_INET6 && s.local.IP.Is4() }},
	{"close", "an unread empty message resets the connection like any other; versions of Linux disagree",
		func(s *socket, _ socketCall, _ instant) bool {
			return s.connects() && len(s.mail.letters) == 1 && len(s.mail.letters[0].data) == 0
		}},
	{"write sendto", "which of two errors comes first has changed between versions of Linux",
		func(s *socket, c socketCall, _ instant) bool {
			return s.unix() && !s.stream() && (s.shut[Write] || s.err != nil) && (s.other == nil || c.to.Path != "")
		}},
}

// A generator draws calls. It looks at the simulation to know which make sense.
type generator struct {
	*rand.Rand
	socketMix
	sim *side
}

func pick[T any](g *generator, all ...T) T { return all[g.Intn(len(all))] }

var socketCallers = []struct {
	name   string
	weight int
	fill   func(*generator, *socketCall, *socket)
}{
	{"socket", 4, (*generator).socket}, {"bind", 5, (*generator).bind}, {"listen", 4, (*generator).listen},
	{"connect", 8, (*generator).connect}, {"accept", 6, (*generator).accept},
	{"write", 8, (*generator).write}, {"sendto", 4, (*generator).sendto}, {"read", 3, (*generator).read}, {"recvmsg", 5, (*generator).recvmsg},
	{"shutdown", 2, (*generator).shutdown}, {"close", 3, (*generator).close}, {"fcntl", 1, (*generator).fcntl}, {"ioctl", 1, (*generator).ioctl},
	{"getsockname", 1, (*generator).names}, {"getpeername", 2, (*generator).names},
	{"getsockopt", 3, (*generator).getsockopt}, {"setsockopt", 2, (*generator).setsockopt},
}

func (g *generator) next() socketCall {
	for {
		caller := pick(g, socketCallers...)
		c, s := socketCall{name: caller.name, slot: g.Intn(len(g.sim.fds) + 1)}, new(socket)
		if c.name != "socket" {
			if s = g.at(c.slot); s == nil {
				continue
			}
		}
		if g.Intn(8) >= caller.weight || g.pointless(c.name, s) && g.Intn(12) > 0 {
			continue
		}
		if caller.fill(g, &c, s); c.do != nil && !g.differs(s, c) {
			return c
		}
	}
}

// at is the simulated socket in a slot, or nil.
func (g *generator) at(slot int) *socket {
	if slot >= len(g.sim.fds) || g.sim.fds[slot] < 0 {
		return nil
	}
	return g.sim.k.descriptor(g.sim.fds[slot]).socket
}

// count is how many descriptors are of sockets with a property.
func (g *generator) count(has func(*socket) bool) (n int) {
	for slot := range g.sim.fds {
		if s := g.at(slot); s != nil && has(s) {
			n++
		}
	}
	return n
}

func listens(s *socket) bool { return s.listener != nil }

// pointless reports whether a call is unlikely to lead anywhere. Such calls are made less often.
func (g *generator) pointless(name string, s *socket) bool {
	switch name {
	case "socket":
		return g.count(func(s *socket) bool { return !s.connects() || !s.bound && s.other == nil }) > 3
	case "close":
		return s.connects() && s.other == nil && g.count(func(s *socket) bool { return s.other != nil }) < 3
	case "bind":
		return s.bound || s.other != nil || g.count(listens) > 0
	case "listen":
		return !s.connects() || s.other != nil || !s.bound
	case "connect":
		return s.connects() && (s.other != nil || s.connecting || s.listener != nil || g.count(listens) == 0)
	case "accept":
		return s.listener == nil || len(s.listener.pending) == 0
	case "sendto":
		return s.connects()
	case "getsockopt", "setsockopt", "getsockname", "getpeername", "fcntl", "ioctl", "write", "read", "recvmsg", "shutdown":
		return s.connects() && s.other == nil
	}
	return false
}

func (g *generator) differs(s *socket, c socketCall) bool {
	for _, d := range socketDifferences {
		if slices.Contains(strings.Fields(d.calls), c.name) && d.applies(s, c, g.sim.k.net.now()) {
			return true
		}
	}
	return false
}

// simple is a call on the socket in the slot, of which only the result matters.
func (c *socketCall) simple(trap uintptr, args ...any) {
	c.do = func(s *side) string { return s.result(trap, append([]any{s.fds[c.slot]}, args...)...) }
}

func (g *generator) socket(c *socketCall, _ *socket) {
	family, kind := pick(g, g.families...), pick(g, g.kinds...)
	flags := syscall.SOCK_NONBLOCK | pick(g, 0, syscall.SOCK_CLOEXEC)
	c.text = fmt.Sprint(" family ", family, " type ", kind)
	if family == syscall.AF_UNIX && g.Intn(4) == 0 {
		c.do = func(s *side) string {
			fds := make([]int32, 2)
			outcome := s.result(syscall.SYS_SOCKETPAIR, family, kind|flags, 0, bytesOf(fds))
			s.fds = append(s.fds, int(fds[0]), int(fds[1]))
			return fmt.Sprint(outcome, " pair ", len(s.fds)-2, len(s.fds)-1)
		}
		return
	}
	var on []option
	if family != syscall.AF_UNIX && (kind == syscall.SOCK_STREAM || g.Intn(2) == 0) {
		on = append(on, reuseAddr, option{syscall.IPPROTO_TCP, syscall.TCP_NODELAY})
	}
	if family == syscall.AF_INET6 && g.Intn(3) == 0 {
		on = append(on, v6only)
	}
	c.text += fmt.Sprint(" ", on)
	c.do = func(s *side) string {
		outcome := s.open(syscall.SYS_SOCKET, family, kind|flags, 0)
		for _, o := range on {
			outcome += ", " + s.result(syscall.SYS_SETSOCKOPT, s.fds[len(s.fds)-1], o.level, o.name, bytesOf([]int32{1}), 4)
		}
		return outcome
	}
}

// address draws one for a call on s: of a few that sequences share, or for another
// call than bind also that of some socket.
func (g *generator) address(c *socketCall, s *socket) func(*side) []byte {
	var of func(*side) Addr
	slot, n := g.Intn(len(g.sim.fds)), uint16(g.Intn(2))
	reachable := func(o *socket) bool {
		return o != nil && o.bound && (o.family == s.family || o.local.IP.Is4()) && (o.listener != nil || !o.connects())
	}
	for tries := 0; tries < len(g.sim.fds) && !reachable(g.at(slot)); tries++ {
		slot = g.Intn(len(g.sim.fds))
	}
	switch {
	case c.name != "bind" && reachable(g.at(slot)):
		c.text += fmt.Sprint(" to ", slot)
		of = func(s *side) Addr {
			name := newNameBuffer()
			s.call(syscall.SYS_GETSOCKNAME, s.fds[slot], name.b, bytesOf(name.size))
			a, _ := parseAddr(name.b[:name.size[0]])
			return a
		}
	case s.unix():
		form := g.Intn(5)
		of = func(s *side) Addr {
			return Unix([]string{"", fmt.Sprint("\x00socket", s.port+n), fmt.Sprint(s.dir, "/", n)}[(form+1)/2])
		}
	default:
		ips := []string{"0.0.0.0", "127.0.0.1", "127.0.0.1", "127.0.0.2"}
		if s.family == syscall.AF_INET6 {
			ips = []string{"::", "::", "::1", "::1", "127.0.0.1"}
		}
		ip, free := netip.MustParseAddr(pick(g, ips...)), c.name == "bind" && g.Intn(4) == 0
		of = func(s *side) Addr {
			if free {
				return Addr{IP: ip}
			}
			return Addr{IP: ip, Port: s.port + n}
		}
	}
	c.to = of(g.sim)
	c.text += fmt.Sprintf(" %q", strings.TrimPrefix(c.to.String(), g.sim.dir))
	return func(side *side) []byte { return of(side).appendSockaddr(nil, s.family) }
}

func (g *generator) bind(c *socketCall, s *socket) {
	name := g.address(c, s)
	c.do = func(s *side) string { return s.result(syscall.SYS_BIND, s.fds[c.slot], name(s), len(name(s))) }
}

func (g *generator) connect(c *socketCall, s *socket) {
	if !s.connects() && g.Intn(8) == 0 {
		c.name = "disconnect"
		c.simple(syscall.SYS_CONNECT, make([]byte, 16), 16)
		return
	}
	name := g.address(c, s)
	c.do = func(s *side) string { return s.result(syscall.SYS_CONNECT, s.fds[c.slot], name(s), len(name(s))) }
}

func (g *generator) listen(c *socketCall, _ *socket) {
	backlog := pick(g, 0, 1, 5, -1)
	c.text = fmt.Sprint(" backlog ", backlog)
	c.simple(syscall.SYS_LISTEN, backlog)
}

func (g *generator) accept(c *socketCall, _ *socket) {
	c.do = func(s *side) string {
		from := newNameBuffer()
		return s.open(syscall.SYS_ACCEPT4, s.fds[c.slot], from.b, bytesOf(from.size), syscall.SOCK_NONBLOCK) + s.show(from)
	}
}

// data draws what is sent. The buffer is one byte longer, so that it has an address.
func (g *generator) data(c *socketCall) (p []byte, n int) {
	n = pick(g, 0, 1, 10, 10, 100, 2000)
	p = make([]byte, n+1)
	g.Read(p)
	c.text += fmt.Sprint(" ", n, " bytes")
	return p, n
}

func (g *generator) write(c *socketCall, s *socket) {
	p, n := g.data(c)
	if !s.unix() || g.Intn(5) > 0 {
		c.simple(syscall.SYS_SENDTO, p, n, syscall.MSG_NOSIGNAL, 0, 0)
		return
	}
	c.text += " and a file"
	c.do = func(s *side) string {
		fd, _, _ := s.call(syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_DGRAM, 0)
		defer s.call(syscall.SYS_CLOSE, fd)
		return s.result(syscall.SYS_SENDMSG, s.fds[c.slot], bytesOf(header(p[:n], nil, syscall.UnixRights(fd))), syscall.MSG_NOSIGNAL)
	}
}

// header is a struct msghdr, in a slice so that it has a place.
func header(p, name, control []byte) []syscall.Msghdr {
	return []syscall.Msghdr{{
		Iov: &syscall.Iovec{Base: unsafe.SliceData(p), Len: uint64(len(p))}, Iovlen: 1,
		Name: unsafe.SliceData(name), Namelen: uint32(len(name)),
		Control: unsafe.SliceData(control), Controllen: uint64(len(control)),
	}}
}

func (g *generator) sendto(c *socketCall, s *socket) {
	p, n := g.data(c)
	if name := g.address(c, s); c.to != (Addr{}) && (c.to.Path == "" || !s.connects()) {
		c.do = func(s *side) string {
			return s.result(syscall.SYS_SENDTO, s.fds[c.slot], p, n, syscall.MSG_NOSIGNAL, name(s), len(name(s)))
		}
	}
}

func (g *generator) read(c *socketCall, _ *socket) {
	size := pick(g, 0, 5, 100, 10000)
	c.text = fmt.Sprint(" ", size, " bytes")
	c.do = func(s *side) string {
		p := make([]byte, size+1)
		return fmt.Sprintf("%s %x", s.result(syscall.SYS_READ, s.fds[c.slot], p, size), crc32.ChecksumIEEE(p))
	}
}

func (g *generator) recvmsg(c *socketCall, s *socket) {
	size, flags, room := pick(g, 5, 100, 10000), pick(g, 0, 0, syscall.MSG_CMSG_CLOEXEC, syscall.MSG_PEEK), pick(g, 0, 64, 64)
	if !s.stream() {
		flags |= pick(g, 0, syscall.MSG_TRUNC)
	}
	peek := flags&syscall.MSG_PEEK != 0
	if peek {
		room = 0
	}
	c.text = fmt.Sprintf(" %d bytes, flags %#x, %d for control", size, flags, room)
	c.do = func(s *side) string {
		p, from, control := make([]byte, size), newNameBuffer(), make([]byte, room)
		m := header(p, from.b, control)
		_, outcome, ok := s.call(syscall.SYS_RECVMSG, s.fds[c.slot], bytesOf(m), flags)
		if !ok {
			return outcome
		}
		if from.size[0] = m[0].Namelen; peek {
			m[0].Flags &^= syscall.MSG_CTRUNC
		}
		outcome += fmt.Sprintf(" %x flags %#x%s", crc32.ChecksumIEEE(p), m[0].Flags&^syscall.MSG_CMSG_CLOEXEC, s.show(from))
		messages, err := syscall.ParseSocketControlMessage(control[:m[0].Controllen])
		for _, message := range messages {
			fds, _ := syscall.ParseUnixRights(&message)
			for _, fd := range fds {
				outcome += ", a file with flags " + s.result(syscall.SYS_FCNTL, fd, syscall.F_GETFD) + " " + s.result(syscall.SYS_CLOSE, fd)
			}
		}
		return fmt.Sprint(outcome, " ", err)
	}
}

func (g *generator) shutdown(c *socketCall, _ *socket) {
	how := g.Intn(3)
	c.text = fmt.Sprint(" how ", how)
	c.simple(syscall.SYS_SHUTDOWN, how)
}

func (g *generator) close(c *socketCall, _ *socket) {
	c.do = func(s *side) string {
		fd := s.fds[c.slot]
		s.fds[c.slot] = -1
		return s.result(syscall.SYS_CLOSE, fd)
	}
}

func (g *generator) fcntl(c *socketCall, _ *socket) {
	command, arg := pick(g, syscall.F_GETFL, syscall.F_GETFD, syscall.F_SETFD, syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC), g.Intn(2)
	c.text = fmt.Sprint(" command ", command, arg)
	if c.simple(syscall.SYS_FCNTL, command, arg); command == syscall.F_DUPFD || command == syscall.F_DUPFD_CLOEXEC {
		c.do = func(s *side) string { return s.open(syscall.SYS_FCNTL, s.fds[c.slot], command, 3) }
	}
}

func (g *generator) ioctl(c *socketCall, _ *socket) {
	c.do = func(s *side) string {
		n := []int32{0}
		return fmt.Sprint(s.result(syscall.SYS_IOCTL, s.fds[c.slot], syscall.TIOCINQ, bytesOf(n)), n)
	}
}

func (g *generator) names(c *socketCall, _ *socket) {
	trap := uintptr(syscall.SYS_GETSOCKNAME)
	if c.name == "getpeername" {
		trap = syscall.SYS_GETPEERNAME
	}
	c.do = func(s *side) string {
		name := newNameBuffer()
		return s.result(trap, s.fds[c.slot], name.b, bytesOf(name.size)) + s.show(name)
	}
}

func (g *generator) getsockopt(c *socketCall, s *socket) {
	o := option{syscall.SOL_SOCKET, syscall.SO_ERROR}
	if g.Intn(2) == 0 {
		o = pick(g, keepAlive, keepIdle, keepInterval, keepCount, userTimeout, linger, reuseAddr, timeouts[Read], peerCredentials, receiveBuffer,
			option{o.level, syscall.SO_TYPE}, option{o.level, syscall.SO_DOMAIN}, option{o.level, syscall.SO_PROTOCOL}, option{o.level, syscall.SO_ACCEPTCONN})
	}
	if _, set := s.options[o]; o == receiveBuffer && !set { // the default is a setting of the host
		return
	}
	c.text = fmt.Sprint(" ", o)
	c.do = func(s *side) string {
		value, size := make([]int32, 4), []uint32{16}
		return fmt.Sprint(s.result(syscall.SYS_GETSOCKOPT, s.fds[c.slot], o.level, o.name, bytesOf(value), bytesOf(size)), value, size)
	}
}

func (g *generator) setsockopt(c *socketCall, _ *socket) {
	o, value := pick(g, linger, linger, linger, keepAlive, keepIdle, keepCount, receiveBuffer, timeouts[Read]), []int32{pick[int32](g, 0, 100, 1000), 0, 0, 0}
	switch o {
	case linger:
		value[0] = pick[int32](g, 0, 1, 1)
	case receiveBuffer:
		value[0] += 100_000
	}
	c.text = fmt.Sprint(" ", o, value)
	c.simple(syscall.SYS_SETSOCKOPT, o.level, o.name, bytesOf(value), 16)
}
